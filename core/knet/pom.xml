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
  <artifactId>quorate-knet</artifactId>
  <name>Quorate knet</name>
  <description>kronosnet links: packets, crypto, heartbeat, path MTU, fragmentation.</description>
  <dependencies>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-base</artifactId></dependency>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-config</artifactId></dependency>
    <!-- Every compression model except zlib needs these libraries. A program whose node may use such a model must provide them. -->
    <dependency><groupId>io.airlift</groupId><artifactId>aircompressor</artifactId><optional>true</optional></dependency>
    <dependency><groupId>org.tukaani</groupId><artifactId>xz</artifactId><optional>true</optional></dependency>
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-compress</artifactId><optional>true</optional></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
