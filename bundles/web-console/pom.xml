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
  <artifactId>web-console</artifactId>
  <name>Systole: web console</name>

  <properties>
    <lit-html.version>3.3.3</lit-html.version>
    <!-- As in the start script of a node. -->
    <test.module.options>-Djdk.httpserver.maxConnections=200</test.module.options>
  </properties>

  <dependencies>
    <dependency><groupId>org.systole</groupId><artifactId>ha-admin</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.systole</groupId><artifactId>ha-management</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.systole</groupId><artifactId>launcher</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.service.component.annotations</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.systole</groupId><artifactId>ha-commands</artifactId><scope>test</scope></dependency>
    <dependency>
      <groupId>org.mvnpm</groupId>
      <artifactId>lit-html</artifactId>
      <version>${lit-html.version}</version>
      <scope>provided</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
  </dependencies>
</project>
