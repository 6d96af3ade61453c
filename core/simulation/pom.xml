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
  <artifactId>quorate-simulation</artifactId>
  <name>Quorate simulation</name>
  <description>Simulates a cluster with a virtual network and clock, injects faults, and checks invariants.</description>
  <properties>
    <surefire.compiler>${surefire.optimizing}</surefire.compiler>
  </properties>
  <dependencies>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-engine</artifactId></dependency>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-qdevice</artifactId></dependency>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-clusterfs</artifactId></dependency>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-ha</artifactId></dependency>
    <dependency><groupId>io.airlift</groupId><artifactId>aircompressor</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
