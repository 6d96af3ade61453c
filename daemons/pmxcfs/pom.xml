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
  <artifactId>quorate-pmxcfs</artifactId>
  <name>Quorate pmxcfs</name>
  <description>The cluster file system daemon: the mount, the owner thread and the CPG groups.</description>
  <properties>
    <maven.javadoc.skip>false</maven.javadoc.skip>
  </properties>
  <dependencies>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-host</artifactId></dependency>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-base</artifactId></dependency>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-clusterfs</artifactId></dependency>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-posix</artifactId></dependency>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-config</artifactId></dependency>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-client</artifactId></dependency>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-ipc</artifactId></dependency>
    <dependency><groupId>org.xerial</groupId><artifactId>sqlite-jdbc</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <!-- The tests replay the recordings of pmxcfs's mount and databases. -->
    <testResources>
      <testResource><directory>src/test/resources</directory></testResource>
      <testResource>
        <directory>${project.basedir}/../../core/clusterfs/src/test/resources</directory>
        <includes><include>org/quorate/clusterfs/behaviour/**</include><include>org/quorate/clusterfs/db/**</include><include>org/quorate/clusterfs/files/**</include></includes>
      </testResource>
    </testResources>
  </build>
</project>
