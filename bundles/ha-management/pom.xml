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
  <artifactId>ha-management</artifactId>
  <name>Systole: JMX and Jolokia</name>

  <properties>
    <!-- A test connects with the class behind JConsole's window. -->
    <test.module.options>--add-opens jdk.jconsole/sun.tools.jconsole=ALL-UNNAMED</test.module.options>
  </properties>

  <dependencies>
    <dependency><groupId>org.systole</groupId><artifactId>ha-admin</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.systole</groupId><artifactId>launcher</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.osgi</groupId><artifactId>osgi.core</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.service.component.annotations</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><scope>provided</scope></dependency>
    <!-- No bundle: bnd.bnd embeds it. -->
    <dependency><groupId>org.jolokia</groupId><artifactId>jolokia-agent-jvm</artifactId><classifier>javaagent</classifier></dependency>
    <!-- A test checks that remote JMX does not deserialize its classes. -->
    <dependency><groupId>org.jgroups</groupId><artifactId>jgroups</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
