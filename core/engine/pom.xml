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
  <artifactId>quorate-engine</artifactId>
  <name>Quorate engine</name>
  <description>Combines knet, totem and the services into one deterministic node.</description>
  <dependencies>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-base</artifactId></dependency>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-config</artifactId></dependency>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-knet</artifactId></dependency>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-totem</artifactId></dependency>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-services</artifactId></dependency>
  </dependencies>
</project>
