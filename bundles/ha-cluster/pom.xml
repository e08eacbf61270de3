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
  <artifactId>ha-cluster</artifactId>
  <name>Systole: transport, membership and Raft</name>

  <properties>
    <!-- Many of these tests wait for timeouts of real nodes. -->
    <forkCount>3</forkCount>
  </properties>

  <dependencies>
    <dependency><groupId>org.systole</groupId><artifactId>ha-state</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.jgroups</groupId><artifactId>jgroups</artifactId></dependency>
    <dependency><groupId>org.jgroups</groupId><artifactId>jgroups-raft</artifactId></dependency>
    <dependency><groupId>org.systole</groupId><artifactId>ha-state</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution><id>test-fixtures</id><phase>package</phase></execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
