<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.systole</groupId>
    <artifactId>systole</artifactId>
    <version>0.1.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>simulator</artifactId>
  <name>Systole: the cluster simulator</name>

  <properties>
    <!-- These tests run long enough to gain from the optimizing compiler; less inlining shortens its work. -->
    <test.jvm.options>-XX:+UseSerialGC -Xmn256m -XX:FreqInlineSize=50 -XX:InlineSmallCode=500 -XX:MaxInlineLevel=6</test.jvm.options>
  </properties>

  <dependencies>
    <dependency><groupId>org.systole</groupId><artifactId>ha-controller</artifactId></dependency>
    <dependency><groupId>org.systole</groupId><artifactId>ha-cluster</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <jvm>${project.basedir}/src/test/bin/java</jvm>
          <environmentVariables><TEST_JAVA_HOME>${java.home}</TEST_JAVA_HOME></environmentVariables>
          <!-- At low priority a short test can wait long for a processor. -->
          <systemPropertyVariables>
            <junit.jupiter.execution.timeout.default>30 m</junit.jupiter.execution.timeout.default>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
