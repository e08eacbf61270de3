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
  <artifactId>ha-cli</artifactId>
  <name>Systole: command-line tools</name>

  <dependencies>
    <dependency><groupId>org.systole</groupId><artifactId>ha-commands</artifactId></dependency>
    <dependency><groupId>org.systole</groupId><artifactId>pvfs2-commands</artifactId><scope>runtime</scope></dependency>
    <!-- For calling agents and writing a report without a running node, which needs no JGroups. -->
    <dependency>
      <groupId>org.systole</groupId>
      <artifactId>ha-core</artifactId>
      <exclusions>
        <exclusion><groupId>org.jgroups</groupId><artifactId>*</artifactId></exclusion>
      </exclusions>
    </dependency>
    <!-- Where an agent is called by hand, a framework without a node finds it. -->
    <dependency><groupId>org.systole</groupId><artifactId>launcher</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.systole</groupId><artifactId>ha-state</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>org.systole</groupId><artifactId>ha-commands</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
