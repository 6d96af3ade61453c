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
  <artifactId>quorate-daemon</artifactId>
  <name>Quorate daemon</name>
  <description>The cluster daemon, which runs a Node on a real machine.</description>
  <dependencies>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-host</artifactId></dependency>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-engine</artifactId></dependency>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-runtime</artifactId></dependency>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-ipc</artifactId></dependency>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-posix</artifactId></dependency>
    <!-- These libraries let the daemon support all of knet's compression models. -->
    <dependency><groupId>io.airlift</groupId><artifactId>aircompressor</artifactId></dependency>
    <dependency><groupId>org.tukaani</groupId><artifactId>xz</artifactId></dependency>
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-compress</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
  </dependencies>
</project>
