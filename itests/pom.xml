<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.systole</groupId>
    <artifactId>systole</artifactId>
    <version>${revision}</version>
    <relativePath>../pom.xml</relativePath>
  </parent>
  <artifactId>itests</artifactId>
  <name>Systole: integration tests</name>

  <dependencies>
    <!-- Built first; its parts are taken from its directory, not from the class path. -->
    <dependency>
      <groupId>org.systole</groupId>
      <artifactId>distribution</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <!-- Before all that brings an older org.osgi.framework along. -->
    <dependency><groupId>org.apache.felix</groupId><artifactId>org.apache.felix.framework</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.systole</groupId><artifactId>launcher</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.service.component.annotations</artifactId><scope>test</scope></dependency>
    <dependency><groupId>biz.aQute.bnd</groupId><artifactId>biz.aQute.bndlib</artifactId><version>${bnd.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.systole</groupId><artifactId>testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.systole</groupId><artifactId>ha-policy</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.systole</groupId><artifactId>ha-cib</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.systole</groupId><artifactId>ha-cib</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <!-- Only for the declarations of the subcommands. -->
    <dependency><groupId>org.systole</groupId><artifactId>ha-commands</artifactId><scope>test</scope></dependency>
    <!-- Only for its comparison of plans. -->
    <dependency><groupId>org.systole</groupId><artifactId>ha-cli</artifactId><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.systole</groupId><artifactId>testbed</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.systole</groupId><artifactId>simulator</artifactId><version>${project.version}</version><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.systole</groupId><artifactId>stonith-apc</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.systole</groupId><artifactId>stonith-baytech</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.systole</groupId><artifactId>stonith-external</artifactId><scope>test</scope></dependency>

    <!-- The file axe.min.js of it, which looks at the console with the eyes of people who cannot see, or not well. -->
    <dependency>
      <groupId>com.deque.html.axe-core</groupId>
      <artifactId>selenium</artifactId>
      <version>4.14.1</version>
      <scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>

    <!-- Pax Exam has a driver for JUnit 4 only, which the vintage engine runs beside Jupiter. -->
    <dependency><groupId>org.ops4j.pax.exam</groupId><artifactId>pax-exam-junit4</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.ops4j.pax.exam</groupId><artifactId>pax-exam-container-native</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.vintage</groupId><artifactId>junit-vintage-engine</artifactId><scope>test</scope></dependency>
    <dependency><groupId>junit</groupId><artifactId>junit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>javax.inject</groupId><artifactId>javax.inject</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.ops4j.pax.exam</groupId><artifactId>pax-exam-link-mvn</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.ops4j.pax.url</groupId><artifactId>pax-url-aether</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.systole</groupId><artifactId>pdu-simulator</artifactId><scope>test</scope>
      <exclusions><exclusion><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId></exclusion></exclusions>
    </dependency>
    <!-- The example of docs/reference/plugin-api.md is built from the local repository. -->
    <dependency><groupId>com.google.code.gson</groupId><artifactId>gson</artifactId><version>2.15.0</version><scope>test</scope></dependency>
    <!-- So is the plug-in of PluginLibrariesIT, with a JDBC driver and a provider for ServiceLoader. -->
    <dependency><groupId>com.h2database</groupId><artifactId>h2</artifactId><version>2.6.260</version><scope>test</scope></dependency>
    <dependency><groupId>jakarta.json</groupId><artifactId>jakarta.json-api</artifactId><version>2.1.3</version><scope>test</scope></dependency>
    <dependency><groupId>org.apache.johnzon</groupId><artifactId>johnzon-core</artifactId><version>2.2.0</version><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- Some forty clusters begin here; with the archive of classes each of their nodes does so with less work. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <version>3.8.1</version>
        <executions>
          <execution>
            <id>archive</id>
            <phase>pre-integration-test</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>${project.basedir}/../distribution/target/systole-${project.version}/bin/systole</executable>
              <arguments><argument>archive</argument></arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- The third-party bundles that StandardBundlesIT deploys. -->
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <!-- The tests of the project in docs/how-to/plugins.md run from the local repository. -->
          <execution>
            <id>surefire-provider</id>
            <phase>pre-integration-test</phase>
            <goals><goal>get</goal></goals>
            <configuration><artifact>org.apache.maven.surefire:surefire-junit-platform:3.7.0</artifact></configuration>
          </execution>
          <execution>
            <id>third-party-bundles</id>
            <phase>pre-integration-test</phase>
            <goals><goal>copy</goal></goals>
            <configuration>
              <artifactItems>
                <artifactItem><groupId>org.apache.felix</groupId><artifactId>org.apache.felix.gogo.runtime</artifactId><version>1.1.6</version></artifactItem>
                <artifactItem><groupId>org.apache.felix</groupId><artifactId>org.apache.felix.gogo.command</artifactId><version>1.1.2</version></artifactItem>
                <artifactItem><groupId>org.apache.felix</groupId><artifactId>org.apache.felix.gogo.shell</artifactId><version>1.1.4</version></artifactItem>
                <artifactItem><groupId>org.apache.felix</groupId><artifactId>org.apache.felix.eventadmin</artifactId><version>1.6.4</version></artifactItem>
                <artifactItem><groupId>org.apache.aries.jmx</groupId><artifactId>org.apache.aries.jmx.core</artifactId><version>1.1.8</version></artifactItem>
                <artifactItem><groupId>org.apache.aries.jmx</groupId><artifactId>org.apache.aries.jmx.api</artifactId><version>1.1.5</version></artifactItem>
                <artifactItem><groupId>org.apache.aries.jmx</groupId><artifactId>org.apache.aries.jmx.whiteboard</artifactId><version>1.2.0</version></artifactItem>
                <artifactItem><groupId>org.apache.aries</groupId><artifactId>org.apache.aries.util</artifactId><version>1.1.3</version></artifactItem>
                <artifactItem><groupId>com.google.code.gson</groupId><artifactId>gson</artifactId><version>2.15.0</version></artifactItem>
              </artifactItems>
              <outputDirectory>${project.build.directory}/third-party</outputDirectory>
              <stripVersion>true</stripVersion>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Failsafe adds to an existing summary, so an earlier failure would fail every later run. -->
      <plugin>
        <artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <id>failsafe-summary</id>
            <phase>pre-integration-test</phase>
            <goals><goal>clean</goal></goals>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets>
                <fileset>
                  <directory>${project.build.directory}/failsafe-reports</directory>
                  <includes><include>failsafe-summary.xml</include></includes>
                </fileset>
              </filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- *IT: tests of the built distribution; those with the tag cluster only when ./test asks for them. -->
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <argLine>${test.jvm.options}</argLine>
          <!-- The package cluster comes last. -->
          <runOrder>reversealphabetical</runOrder>
          <trimStackTrace>false</trimStackTrace>
        </configuration>
        <executions>
          <!-- One at a time: these use the host's ports, or need the processors to themselves. -->
          <execution>
            <id>default</id>
            <configuration>
              <excludedGroups>${excluded.groups},cluster &amp; !exclusive</excludedGroups>
            </configuration>
          </execution>
          <execution>
            <id>clusters</id>
            <goals><goal>integration-test</goal></goals>
            <configuration>
              <groups>cluster &amp; !exclusive</groups>
              <excludedGroups>${excluded.groups}</excludedGroups>
              <forkCount>${concurrent.clusters}</forkCount>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- The web application that WatchersIT runs. -->
    <profile>
      <id>hawtio</id>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-dependency-plugin</artifactId>
            <executions>
              <execution>
                <id>hawtio</id>
                <phase>pre-integration-test</phase>
                <goals><goal>copy</goal></goals>
                <configuration>
                  <artifactItems>
                    <artifactItem><groupId>io.hawt</groupId><artifactId>hawtio-war</artifactId><version>4.2.0</version><type>war</type></artifactItem>
                  </artifactItems>
                  <outputDirectory>${project.build.directory}</outputDirectory>
                  <stripVersion>true</stripVersion>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
