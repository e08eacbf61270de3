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
  <artifactId>pvfs2-support</artifactId>
  <name>Systole: shared library for PVFS2</name>
  <description>A plain library; the agent and the commands each embed a private copy.</description>

  <build>
    <plugins>
      <!-- Here the classes are the originals. -->
      <plugin>
        <artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution><id>embedded-support</id><phase>none</phase></execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
