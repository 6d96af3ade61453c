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
  <artifactId>quorate-testkit</artifactId>
  <name>Quorate test kit</name>
  <description>A simulated cluster for tests of applications, as a JUnit extension.</description>
  <properties>
    <maven.javadoc.skip>false</maven.javadoc.skip>
  </properties>
  <dependencies>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-client</artifactId></dependency>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-runtime</artifactId></dependency>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-simulation</artifactId></dependency>
    <!-- The application's tests provide JUnit themselves. -->
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter-api</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-core</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
