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
  <artifactId>ha-cib</artifactId>
  <name>Systole: the cluster information base</name>

  <properties>
    <!-- Most other modules wait for this one's tests. -->
    <forkCount>2</forkCount>
  </properties>

  <dependencies>
    <dependency><groupId>org.systole</groupId><artifactId>ha-api</artifactId></dependency>
    <dependency><groupId>org.systole</groupId><artifactId>ha-support</artifactId></dependency>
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
