<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.quorate</groupId>
    <artifactId>quorate</artifactId>
    <version>1.2.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>quorate-client</artifactId>
  <name>Quorate client</name>
  <description>The cluster API for applications.</description>
  <properties>
    <maven.javadoc.skip>false</maven.javadoc.skip>
  </properties>
  <dependencies>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-base</artifactId></dependency>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-config</artifactId></dependency>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-ipc</artifactId></dependency>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-posix</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <!-- An application that uses the binder provides Micrometer itself. -->
    <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-core</artifactId><optional>true</optional></dependency>
  </dependencies>
</project>
