<?xml version="1.0" encoding="UTF-8"?>
<!-- Another build, outside of Quorate's tree, with a clone of Quorate in it: see ApplicationBuildTest. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>org.example</groupId>
  <artifactId>applications</artifactId>
  <version>1</version>
  <packaging>pom</packaging>
  <modules>
    <module>quorate</module>
    <module>modular</module>
    <module>plain</module>
  </modules>
</project>
