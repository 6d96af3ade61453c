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
  <artifactId>quorate-cli</artifactId>
  <name>Quorate cli</name>
  <description>The quorate and pvecm command lines.</description>
  <dependencies>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-host</artifactId></dependency>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-daemon</artifactId></dependency>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-qdevice-daemons</artifactId></dependency>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-ha</artifactId></dependency>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-ha-daemons</artifactId></dependency>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-engine</artifactId></dependency>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-simulation</artifactId></dependency>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-config</artifactId></dependency>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-clusterfs</artifactId></dependency>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-ipc</artifactId></dependency>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-pmxcfs</artifactId></dependency>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-posix</artifactId></dependency>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-runtime</artifactId></dependency>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-client</artifactId></dependency>
    <!-- The commands do not use this. It is listed so that applications find it next to the other jars. -->
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-embedded</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-diagnosis</artifactId></dependency>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-management</artifactId></dependency>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-agent</artifactId></dependency>
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-tools</artifactId></dependency>
    <!-- The launcher starts it from the same directory of jars. -->
    <dependency><groupId>org.quorate</groupId><artifactId>quorate-combined</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>io.github.java-diff-utils</groupId><artifactId>java-diff-utils</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- All jars are copied into target/dist/lib, which is the launcher's module path. -->
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>dist-dependencies</id>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <excludeGroupIds>org.bouncycastle</excludeGroupIds>
              <outputDirectory>${project.build.directory}/dist/lib</outputDirectory>
            </configuration>
          </execution>
          <!-- Bouncy Castle is kept apart, because service binding would load its security provider into every process. -->
          <execution>
            <id>dist-x509</id>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <includeGroupIds>org.bouncycastle</includeGroupIds>
              <outputDirectory>${project.build.directory}/dist/lib/x509</outputDirectory>
            </configuration>
          </execution>
          <execution>
            <id>dist-cli</id>
            <phase>package</phase>
            <goals><goal>copy</goal></goals>
            <configuration>
              <artifactItems>
                <artifactItem>
                  <groupId>${project.groupId}</groupId>
                  <artifactId>${project.artifactId}</artifactId>
                  <version>${project.version}</version>
                </artifactItem>
              </artifactItems>
              <outputDirectory>${project.build.directory}/dist/lib</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
