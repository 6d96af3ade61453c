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
  <artifactId>quorate-diagnosis</artifactId>
  <name>Quorate diagnosis</name>
  <description>Diagnoses a cluster: collects facts, runs checks, and builds the event log.</description>
  <dependencies>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-base</artifactId></dependency>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-ha</artifactId></dependency>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-qdevice</artifactId></dependency>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-host</artifactId></dependency>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-posix</artifactId></dependency>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-config</artifactId></dependency>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-client</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
  </dependencies>
</project>
