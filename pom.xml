<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>org.quorate</groupId>
  <artifactId>quorate</artifactId>
  <version>1.2.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>Quorate</name>
  <description>Cluster engine and cluster file system, wire-compatible with corosync and pmxcfs.</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <!-- A module uses only modules above it in this list; docs/internals/architecture.md has the table. -->
  <modules>
    <module>core/base</module>
    <module>core/config</module>
    <module>core/knet</module>
    <module>core/totem</module>
    <module>core/services</module>
    <module>core/engine</module>
    <module>core/clusterfs</module>
    <module>core/qdevice</module>
    <module>core/ha</module>
    <module>core/simulation</module>
    <module>platform/posix</module>
    <module>platform/ipc</module>
    <module>platform/host</module>
    <module>platform/runtime</module>
    <module>api/client</module>
    <module>api/embedded</module>
    <module>api/testkit</module>
    <module>daemons/pmxcfs</module>
    <module>daemons/daemon</module>
    <module>daemons/combined</module>
    <module>daemons/qdevice-daemons</module>
    <module>daemons/ha-daemons</module>
    <module>ops/diagnosis</module>
    <module>ops/management</module>
    <module>ops/agent</module>
    <module>ops/tools</module>
    <module>ops/cli</module>
    <module>tests/system</module>
    <module>tests/bench</module>
    <module>tests/architecture</module>
  </modules>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>

    <jspecify.version>1.0.1</jspecify.version>
    <errorprone.version>2.52.0</errorprone.version>
    <nullaway.version>0.14.3</nullaway.version>
    <palantir.version>2.103.0</palantir.version>
    <junit.version>5.14.4</junit.version>
    <jqwik.version>1.9.3</jqwik.version>
    <assertj.version>3.27.7</assertj.version>
    <archunit.version>1.5.0</archunit.version>
    <japicmp.version>0.27.0</japicmp.version>
    <jackson.version>2.22.2</jackson.version>
    <json-schema-validator.version>2.0.8</json-schema-validator.version>
    <jetty.version>12.1.15</jetty.version>
    <picocli.version>4.7.7</picocli.version>
    <java-diff-utils.version>4.18</java-diff-utils.version>
    <slf4j.version>2.0.20</slf4j.version>
    <aircompressor.version>2.0.3</aircompressor.version>
    <xz.version>1.12</xz.version>
    <commons-compress.version>1.28.0</commons-compress.version>
    <sqlite-jdbc.version>3.53.4.0</sqlite-jdbc.version>
    <bouncycastle.version>1.87</bouncycastle.version>
    <micrometer.version>1.18.0</micrometer.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <jgroups.version>5.5.7.Final</jgroups.version>
    <jmh.version>1.37</jmh.version>

    <!-- The long tests run only if this property is empty. ./check clears it, and selects tests by their tags itself. -->
    <excludedTestGroups>soak</excludedTestGroups>
    <spotless.goal>check</spotless.goal>
    <!-- Modules whose packages are used by applications set this to false. -->
    <maven.javadoc.skip>true</maven.javadoc.skip>
    <!-- The JVM of most modules' tests lives for seconds, in which the optimizing compiler costs more than it saves. -->
    <surefire.compiler>-XX:TieredStopAtLevel=1</surefire.compiler>
    <!-- Modules with long CPU-bound tests use that compiler, but later and with less inlining, which saves a quarter of their CPU time. -->
    <surefire.optimizing>-XX:Tier4InvocationThreshold=15000 -XX:Tier4MinInvocationThreshold=2000 -XX:Tier4CompileThreshold=40000
      -XX:MaxInlineLevel=4 -XX:FreqInlineSize=100 -XX:InlineSmallCode=1000 -XX:LoopOptsCount=5</surefire.optimizing>
    <surefire.argLine>-Xms300m -Xmx1g -XX:+UseSerialGC -XX:+UseTransparentHugePages ${surefire.compiler}
      --enable-native-access=ALL-UNNAMED</surefire.argLine>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>org.quorate</groupId><artifactId>quorate-base</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.quorate</groupId><artifactId>quorate-config</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.quorate</groupId><artifactId>quorate-knet</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.quorate</groupId><artifactId>quorate-totem</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.quorate</groupId><artifactId>quorate-services</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.quorate</groupId><artifactId>quorate-engine</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.quorate</groupId><artifactId>quorate-qdevice</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.quorate</groupId><artifactId>quorate-ha</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.quorate</groupId><artifactId>quorate-simulation</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.quorate</groupId><artifactId>quorate-clusterfs</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.quorate</groupId><artifactId>quorate-posix</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.quorate</groupId><artifactId>quorate-ipc</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.quorate</groupId><artifactId>quorate-diagnosis</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.quorate</groupId><artifactId>quorate-management</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.quorate</groupId><artifactId>quorate-agent</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.quorate</groupId><artifactId>quorate-client</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.quorate</groupId><artifactId>quorate-runtime</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.quorate</groupId><artifactId>quorate-embedded</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.quorate</groupId><artifactId>quorate-testkit</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.quorate</groupId><artifactId>quorate-pmxcfs</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.quorate</groupId><artifactId>quorate-daemon</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.quorate</groupId><artifactId>quorate-qdevice-daemons</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.quorate</groupId><artifactId>quorate-ha-daemons</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.quorate</groupId><artifactId>quorate-host</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.quorate</groupId><artifactId>quorate-combined</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.quorate</groupId><artifactId>quorate-tools</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.quorate</groupId><artifactId>quorate-cli</artifactId><version>${project.version}</version></dependency>

      <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>${jspecify.version}</version></dependency>
      <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>${picocli.version}</version></dependency>
      <dependency><groupId>io.github.java-diff-utils</groupId><artifactId>java-diff-utils</artifactId><version>${java-diff-utils.version}</version></dependency>
      <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId><version>${jackson.version}</version></dependency>
      <dependency><groupId>org.eclipse.jetty</groupId><artifactId>jetty-server</artifactId><version>${jetty.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>io.airlift</groupId><artifactId>aircompressor</artifactId><version>${aircompressor.version}</version></dependency>
      <dependency><groupId>org.tukaani</groupId><artifactId>xz</artifactId><version>${xz.version}</version></dependency>
      <dependency><groupId>org.apache.commons</groupId><artifactId>commons-compress</artifactId><version>${commons-compress.version}</version></dependency>
      <dependency><groupId>org.xerial</groupId><artifactId>sqlite-jdbc</artifactId><version>${sqlite-jdbc.version}</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId><version>${bouncycastle.version}</version></dependency>
      <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-core</artifactId><version>${micrometer.version}</version></dependency>
      <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId><version>${hdrhistogram.version}</version></dependency>

      <dependency><groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>${junit.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><version>${jqwik.version}</version></dependency>
      <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>${assertj.version}</version></dependency>
      <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><version>${json-schema-validator.version}</version></dependency>
      <dependency><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>${errorprone.version}</version></dependency>
      <dependency><groupId>com.uber.nullaway</groupId><artifactId>nullaway</artifactId><version>${nullaway.version}</version></dependency>
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><version>${archunit.version}</version></dependency>
      <dependency>
        <groupId>com.github.siom79.japicmp</groupId><artifactId>japicmp</artifactId><version>${japicmp.version}</version>
        <!-- Only japicmp's XML reports need this. -->
        <exclusions><exclusion><groupId>org.glassfish.jaxb</groupId><artifactId>jaxb-runtime</artifactId></exclusion></exclusions>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><artifactId>maven-jar-plugin</artifactId><version>3.5.1</version></plugin>
        <plugin><artifactId>maven-install-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version></plugin>
        <plugin><artifactId>maven-source-plugin</artifactId><version>3.4.0</version></plugin>
        <plugin><artifactId>maven-javadoc-plugin</artifactId><version>3.12.0</version></plugin>
        <plugin><groupId>org.cyclonedx</groupId><artifactId>cyclonedx-maven-plugin</artifactId><version>2.9.3</version></plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.7.0</version>
        <executions>
          <execution>
            <id>jdk</id>
            <goals><goal>enforce</goal></goals>
            <configuration>
              <rules>
                <requireJavaVersion>
                  <version>[25,)</version>
                  <message>Quorate needs JDK 25 or newer: set JAVA_HOME to one, or build with ./quorate build, which finds it.</message>
                </requireJavaVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
        <configuration>
          <fork>false</fork>
          <showWarnings>true</showWarnings>
          <parameters>true</parameters>
          <compilerArgs>
            <arg>-Xlint:all,-processing,-requires-automatic,-requires-transitive-automatic,-exports,-missing-explicit-ctor,-serial,-restricted</arg>
            <arg>-Werror</arg>
          </compilerArgs>
          <!-- Error Prone and NullAway run once for all modules, in ErrorProneTest of tests/architecture. -->
          <proc>none</proc>
        </configuration>
        <executions>
          <execution>
            <id>default-testCompile</id>
            <configuration>
              <useModulePath>false</useModulePath>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.6.1</version>
        <configuration>
          <useModulePath>false</useModulePath>
          <argLine>${surefire.argLine}</argLine>
          <trimStackTrace>true</trimStackTrace>
          <excludedGroups>${excludedTestGroups}</excludedGroups>
        </configuration>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <version>3.11.0</version>
        <configuration>
          <java>
            <palantirJavaFormat><version>${palantir.version}</version></palantirJavaFormat>
            <removeUnusedImports/>
            <endWithNewline/>
            <trimTrailingWhitespace/>
          </java>
        </configuration>
        <executions>
          <execution>
            <phase>process-sources</phase>
            <goals><goal>${spotless.goal}</goal></goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- This profile is for a first build, and for users who only want the artifacts. It skips the tests, the formatter and lint, and
         adds jars of sources and Javadoc. It builds in separate directories, so that a checked build compiles everything itself.
         .mvn/jvm.config turns the profile off, and opens the compiler's packages to the formatter. A build inside another project does
         not read that file, and so is unchecked. -->
    <profile>
      <id>unchecked</id>
      <activation><property><name>unchecked</name><value>!false</value></property></activation>
      <properties>
        <spotless.check.skip>true</spotless.check.skip>
        <maven.test.skip>true</maven.test.skip>
      </properties>
      <build>
        <directory>${project.basedir}/target/unchecked</directory>
        <plugins>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <compilerArgs combine.self="override"/>
            </configuration>
          </plugin>
          <plugin>
            <artifactId>maven-source-plugin</artifactId>
            <executions>
              <execution><phase>verify</phase><goals><goal>jar-no-fork</goal></goals></execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-javadoc-plugin</artifactId>
            <configuration>
              <doclint>none</doclint>
              <quiet>true</quiet>
            </configuration>
            <executions>
              <execution><phase>verify</phase><goals><goal>jar</goal></goals></execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
