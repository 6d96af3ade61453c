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
  <artifactId>quorate-management</artifactId>
  <name>Quorate management</name>
  <description>Cluster lifecycle: creation, joining and removing nodes, certificates and addresses.</description>
  <properties>
    <!-- RSA is ten times slower without the optimizing compiler. -->
    <surefire.compiler>${surefire.optimizing}</surefire.compiler>
  </properties>
  <dependencies>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-host</artifactId></dependency>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-posix</artifactId></dependency>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-knet</artifactId></dependency>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-clusterfs</artifactId></dependency>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-ha</artifactId></dependency>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-ipc</artifactId></dependency>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-client</artifactId></dependency>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-ha-daemons</artifactId></dependency>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-qdevice-daemons</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId></dependency>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-services</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
