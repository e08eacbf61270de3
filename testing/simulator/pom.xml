<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.systole</groupId>
    <artifactId>systole</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>simulator</artifactId>
  <name>Systole: the cluster simulator</name>

  <properties>
    <test.jvm.options>${long.test.jvm.options}</test.jvm.options>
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

  <profiles>
    <!-- By default, only the start of each range of seeds is simulated. -->
    <profile>
      <id>short-seed-ranges</id>
      <activation><property><name>!simulation.long</name></property></activation>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration>
              <systemPropertyVariables>
                <simulation.seeds>60</simulation.seeds>
                <simulation.watchdogs>12</simulation.watchdogs>
                <simulation.fabrics>4</simulation.fabrics>
                <simulation.pairs>8</simulation.pairs>
                <simulation.sites>25</simulation.sites>
                <simulation.forecasts>25</simulation.forecasts>
                <simulation.workers>6</simulation.workers>
              </systemPropertyVariables>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
