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
  <artifactId>quorate-system</artifactId>
  <name>Quorate system</name>
  <description>Tests against the real programs. This module is not shipped.</description>
  <dependencies>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-cli</artifactId></dependency>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-daemon</artifactId></dependency>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-client</artifactId></dependency>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-embedded</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-simulation</artifactId></dependency>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-clusterfs</artifactId></dependency>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-pmxcfs</artifactId></dependency>
  </dependencies>
  <build>
    <resources>
      <resource><directory>src/main/c</directory><targetPath>org/quorate/system/c</targetPath></resource>
    </resources>
  </build>
</project>
