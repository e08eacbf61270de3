<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>org.systole</groupId>
  <artifactId>systole</artifactId>
  <version>${revision}</version>
  <packaging>pom</packaging>
  <name>Systole</name>
  <description>A high-availability cluster platform on OSGi.</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <modules>
    <module>testing/architecture-tests</module>
    <module>launcher</module>
    <module>bundles/ha-support</module>
    <module>bundles/ha-api</module>
    <module>bundles/ha-cib</module>
    <module>bundles/ha-policy</module>
    <module>bundles/ha-state</module>
    <module>bundles/ha-controller</module>
    <module>bundles/ha-cluster</module>
    <module>bundles/ha-admin</module>
    <module>bundles/ha-commands</module>
    <module>bundles/ha-core</module>
    <module>bundles/pvfs2-support</module>
    <module>bundles/pvfs2-commands</module>
    <module>bundles/ha-management</module>
    <module>bundles/web-console</module>
    <module>bundles/metrics</module>
    <module>bundles/ha-cli</module>
    <module>bundles/agent-ipaddr</module>
    <module>bundles/agent-filesystem</module>
    <module>bundles/agent-podman</module>
    <module>bundles/agent-pvfs2</module>
    <module>bundles/agent-ocf</module>
    <module>bundles/pdu-support</module>
    <module>bundles/stonith-apc</module>
    <module>bundles/stonith-baytech</module>
    <module>bundles/stonith-external</module>
    <module>bundles/stonith-sbd</module>
    <module>bundles/notify-email</module>
    <module>bundles/notify-webhook</module>
    <module>bundles/notify-snmp</module>
    <module>bundles/notify-command</module>
    <module>bundles/login-pam</module>
    <module>testing/testkit</module>
    <module>testing/simulator</module>
    <module>testing/pdu-simulator</module>
    <module>packaging</module>
    <module>distribution</module>
    <module>testing/testbed</module>
    <module>itests</module>
  </modules>

  <properties>
    <!-- The version of Systole. -->
    <revision>0.4.0</revision>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2027-01-05T00:00:00Z</project.build.outputTimestamp>

    <asm.version>9.11.1</asm.version>
    <bnd.version>7.5.0</bnd.version>
    <felix.framework.version>8.1.0</felix.framework.version>
    <felix.scr.version>2.3.0</felix.scr.version>
    <jgroups.version>5.5.9.Final</jgroups.version>
    <snakeyaml.version>2.7</snakeyaml.version>
    <jgroups-raft.version>1.1.6.Final</jgroups-raft.version>
    <snmp4j.version>3.13.2</snmp4j.version>
    <snmp4j-agent.version>3.10.1</snmp4j-agent.version>
    <sshj.version>0.41.2</sshj.version>
    <prometheus.version>1.10.0</prometheus.version>
    <jolokia.version>2.6.5</jolokia.version>
    <slf4j.version>2.0.20</slf4j.version>
    <!-- A plain "mvn verify" leaves out the tests with these tags. -->
    <excluded.groups>soak,slow,extended,cluster</excluded.groups>
    <concurrent.clusters>2</concurrent.clusters>
    <!-- ./test runs the tests of a module with the value "background" at a low priority; they must only compute. -->
    <test.lane>foreground</test.lane>
    <!-- JVM options that the tests of one module need. -->
    <test.module.options></test.module.options>
    <!-- Most test JVMs end before the optimizing compiler has saved the processor time that it takes. -->
    <test.jvm.options>-XX:TieredStopAtLevel=1 -XX:+UseSerialGC</test.jvm.options>
    <!-- For modules whose tests gain from the optimizing compiler; less inlining shortens its work. -->
    <long.test.jvm.options>-XX:+UseSerialGC -Xmn256m -XX:FreqInlineSize=50 -XX:InlineSmallCode=500 -XX:MaxInlineLevel=6</long.test.jvm.options>
    <!-- The default is the order of the file system, which differs between clones. -->
    <surefire.runOrder>alphabetical</surefire.runOrder>
    <!-- Error Prone, and the dataflow library that it is built with. -->
    <error-prone.version>2.54.0</error-prone.version>
    <error-prone-dataflow.version>3.41.0-eisop1</error-prone-dataflow.version>
    <jacoco.version>0.8.16</jacoco.version>
    <pax-exam.version>4.14.0</pax-exam.version>
    <assertj.version>3.27.7</assertj.version>
    <awaitility.version>4.4.1</awaitility.version>
    <junit.version>6.1.3</junit.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>${junit.version}</version><type>pom</type><scope>import</scope></dependency>

      <dependency><groupId>org.systole</groupId><artifactId>launcher</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.systole</groupId><artifactId>ha-api</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.systole</groupId><artifactId>ha-support</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.systole</groupId><artifactId>ha-cib</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.systole</groupId><artifactId>ha-policy</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.systole</groupId><artifactId>ha-state</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.systole</groupId><artifactId>ha-controller</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.systole</groupId><artifactId>ha-cluster</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.systole</groupId><artifactId>ha-admin</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.systole</groupId><artifactId>ha-commands</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.systole</groupId><artifactId>ha-core</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.systole</groupId><artifactId>ha-management</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.systole</groupId><artifactId>web-console</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.systole</groupId><artifactId>metrics</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.systole</groupId><artifactId>ha-cli</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.systole</groupId><artifactId>agent-ipaddr</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.systole</groupId><artifactId>agent-filesystem</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.systole</groupId><artifactId>agent-podman</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.systole</groupId><artifactId>agent-pvfs2</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.systole</groupId><artifactId>agent-ocf</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.systole</groupId><artifactId>pdu-support</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.systole</groupId><artifactId>pvfs2-support</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.systole</groupId><artifactId>pvfs2-commands</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.systole</groupId><artifactId>stonith-apc</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.systole</groupId><artifactId>stonith-baytech</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.systole</groupId><artifactId>stonith-external</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.systole</groupId><artifactId>stonith-sbd</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.systole</groupId><artifactId>notify-email</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.systole</groupId><artifactId>notify-webhook</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.systole</groupId><artifactId>notify-snmp</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.systole</groupId><artifactId>notify-command</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.systole</groupId><artifactId>login-pam</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.systole</groupId><artifactId>testkit</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.systole</groupId><artifactId>testbed</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.systole</groupId><artifactId>pdu-simulator</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>org.systole</groupId><artifactId>packaging</artifactId><version>${project.version}</version></dependency>

      <dependency><groupId>org.apache.felix</groupId><artifactId>org.apache.felix.framework</artifactId><version>${felix.framework.version}</version></dependency>
      <dependency><groupId>org.apache.felix</groupId><artifactId>org.apache.felix.scr</artifactId><version>${felix.scr.version}</version></dependency>
      <dependency><groupId>org.osgi</groupId><artifactId>osgi.core</artifactId><version>8.0.0</version></dependency>
      <dependency><groupId>org.osgi</groupId><artifactId>osgi.annotation</artifactId><version>8.1.0</version></dependency>
      <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.service.component</artifactId><version>1.5.1</version></dependency>
      <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.service.component.annotations</artifactId><version>1.5.1</version></dependency>
      <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.util.promise</artifactId><version>1.3.0</version></dependency>
      <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.util.function</artifactId><version>1.2.0</version></dependency>

      <dependency><groupId>org.jgroups</groupId><artifactId>jgroups</artifactId><version>${jgroups.version}</version></dependency>
      <dependency><groupId>org.yaml</groupId><artifactId>snakeyaml</artifactId><version>${snakeyaml.version}</version></dependency>
      <dependency><groupId>org.jgroups</groupId><artifactId>jgroups-raft</artifactId><version>${jgroups-raft.version}</version></dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-model</artifactId><version>${prometheus.version}</version></dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-exposition-textformats</artifactId><version>${prometheus.version}</version></dependency>
      <dependency><groupId>org.snmp4j</groupId><artifactId>snmp4j</artifactId><version>${snmp4j.version}</version></dependency>
      <dependency><groupId>org.snmp4j</groupId><artifactId>snmp4j-agent</artifactId><version>${snmp4j-agent.version}</version></dependency>
      <dependency><groupId>com.hierynomus</groupId><artifactId>asn-one</artifactId><version>0.8.0</version></dependency>
      <dependency><groupId>com.hierynomus</groupId><artifactId>sshj</artifactId><version>${sshj.version}</version>
        <!-- Only for kinds of keys that no power strip has; the Java platform knows the rest. -->
        <exclusions>
          <exclusion><groupId>org.bouncycastle</groupId><artifactId>*</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency><groupId>org.jolokia</groupId><artifactId>jolokia-agent-jvm</artifactId><version>${jolokia.version}</version><classifier>javaagent</classifier>
        <!-- This jar already contains all of Jolokia's modules. -->
        <exclusions>
          <exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-jdk14</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>org.eclipse.angus</groupId><artifactId>angus-mail</artifactId><version>2.0.5</version></dependency>
      <dependency><groupId>jakarta.mail</groupId><artifactId>jakarta.mail-api</artifactId><version>2.1.5</version></dependency>
      <dependency><groupId>org.eclipse.angus</groupId><artifactId>angus-activation</artifactId><version>2.0.3</version></dependency>

      <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><version>${awaitility.version}</version></dependency>
      <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>${assertj.version}</version></dependency>
      <dependency><groupId>org.apache.sshd</groupId><artifactId>sshd-core</artifactId><version>2.21.0</version></dependency>
      <dependency><groupId>com.icegreen</groupId><artifactId>greenmail</artifactId><version>2.1.19</version></dependency>
      <dependency><groupId>org.ops4j.pax.exam</groupId><artifactId>pax-exam-container-native</artifactId><version>${pax-exam.version}</version></dependency>
      <dependency><groupId>org.ops4j.pax.exam</groupId><artifactId>pax-exam-junit4</artifactId><version>${pax-exam.version}</version></dependency>
      <dependency><groupId>org.ops4j.pax.exam</groupId><artifactId>pax-exam-link-mvn</artifactId><version>${pax-exam.version}</version></dependency>
      <dependency><groupId>org.ops4j.pax.url</groupId><artifactId>pax-url-aether</artifactId><version>3.0.3</version></dependency>
      <dependency><groupId>junit</groupId><artifactId>junit</artifactId><version>4.13.2</version></dependency>
      <dependency><groupId>javax.inject</groupId><artifactId>javax.inject</artifactId><version>1</version></dependency>
    </dependencies>
  </dependencyManagement>

  <!-- Every module: OSGi annotations to compile with, Jupiter, AssertJ and Awaitility to test with. -->
  <dependencies>
    <dependency><groupId>org.osgi</groupId><artifactId>osgi.annotation</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <!-- Writes the reports that ./test reads. -->
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-reporting</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><artifactId>maven-install-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><artifactId>maven-deploy-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><artifactId>maven-assembly-plugin</artifactId><version>3.8.0</version></plugin>
        <plugin><artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version></plugin>
        <plugin>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>3.7.0</version>
          <configuration>
            <environmentVariables><LC_ALL>C.UTF-8</LC_ALL></environmentVariables>
          </configuration>
          <executions>
            <execution><goals><goal>integration-test</goal><goal>verify</goal></goals></execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
        <!-- Every jar is a bundle; exports are the packages annotated @Export; what differs stands in the module's bnd.bnd. -->
        <plugin>
          <groupId>biz.aQute.bnd</groupId>
          <artifactId>bnd-maven-plugin</artifactId>
          <version>${bnd.version}</version>
          <executions>
            <execution>
              <id>bundle</id>
              <goals><goal>bnd-process</goal></goals>
              <configuration>
                <bnd><![CDATA[
Bundle-SymbolicName: org.systole.$(project.artifactId)
Bundle-Vendor: Systole
Bundle-License: Apache-2.0
-noextraheaders: true
-reproducible: true
-removeheaders: Private-Package
]]></bnd>
              </configuration>
            </execution>
          </executions>
        </plugin>
      <!-- bnd copies embedded libraries and component descriptions into target/classes, and never removes them.
           A stale copy would hide the current one, or stay in a bundle that no longer embeds it. -->
      <plugin>
        <artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <id>embedded-support</id>
            <phase>initialize</phase>
            <goals><goal>clean</goal></goals>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets>
                <fileset><directory>${project.build.outputDirectory}/org/systole/support</directory></fileset>
                <fileset><directory>${project.build.outputDirectory}/org/systole/pvfs2/support</directory></fileset>
                <fileset>
                  <directory>${project.build.outputDirectory}</directory>
                  <excludes><exclude>org/systole/**/*.class</exclude></excludes>
                </fileset>
                <!-- Scripts find the build's files by pattern, so those of another version must not stay. -->
                <fileset>
                  <directory>${project.build.directory}</directory>
                  <includes>
                    <include>${project.artifactId}-*.jar</include>
                    <include>lib/ha-*.jar</include>
                    <include>systole?*.*.*/**</include>
                  </includes>
                  <excludes><exclude>**/*${project.version}*/**</exclude></excludes>
                </fileset>
              </filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
        <configuration>
          <showWarnings>true</showWarnings>
          <parameters>true</parameters>
          <compilerArgs>
            <arg>-Xlint:all,-processing,-options</arg>
            <arg>-XDstringConcat=inline</arg>
            <arg>-Werror</arg>
          </compilerArgs>
        </configuration>
      </plugin>
      <!-- ./test and the benchmarks start their JVMs with this class path. -->
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>test-classpath</id>
            <phase>process-test-classes</phase>
            <goals><goal>build-classpath</goal></goals>
            <configuration><outputFile>${project.build.directory}/test-classpath</outputFile></configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.7.0</version>
        <configuration>
          <argLine>${test.jvm.options} ${test.module.options}</argLine>
          <excludedGroups>${excluded.groups}</excludedGroups>
          <trimStackTrace>false</trimStackTrace>
          <!-- In the POSIX locale, Java cannot encode the non-ASCII file names that tests use. -->
          <environmentVariables><LC_ALL>C.UTF-8</LC_ALL></environmentVariables>
          <systemPropertyVariables>
            <junit.jupiter.execution.timeout.default>300 s</junit.jupiter.execution.timeout.default>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <version>3.5.1</version>
        <configuration>
          <skipIfEmpty>false</skipIfEmpty>
          <archive>
            <addMavenDescriptor>false</addMavenDescriptor>
            <!-- A node reads each class it loads out of its bundle: five of a hundred parts of its start are spared. -->
            <compress>false</compress>
            <manifestFile>${project.build.outputDirectory}/META-INF/MANIFEST.MF</manifestFile>
          </archive>
        </configuration>
        <executions>
          <!-- A module whose test fixtures other modules use binds this to a phase. -->
          <execution>
            <id>test-fixtures</id>
            <phase>none</phase>
            <goals><goal>test-jar</goal></goals>
            <configuration><skip>false</skip></configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.8.0</version>
        <executions>
          <execution>
            <goals><goal>enforce</goal></goals>
            <configuration>
              <rules>
                <requireJavaVersion><version>[25,)</version></requireJavaVersion>
                <requireMavenVersion><version>[3.10,)</version></requireMavenVersion>
                <banDuplicatePomDependencyVersions/>
                <requireReleaseDeps/>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Writes the version into the poms that "mvn install" stores. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId><artifactId>flatten-maven-plugin</artifactId><version>1.10.2</version>
        <configuration>
          <flattenMode>resolveCiFriendliesOnly</flattenMode>
          <updatePomFile>true</updatePomFile>
          <outputDirectory>${project.build.directory}</outputDirectory>
        </configuration>
        <executions><execution><phase>verify</phase><goals><goal>flatten</goal></goals></execution></executions>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <version>3.12.0</version>
        <configuration>
          <java>
            <palantirJavaFormat><version>2.103.0</version></palantirJavaFormat>
          </java>
        </configuration>
        <executions>
          <execution>
            <id>format</id>
            <phase>verify</phase>
            <goals><goal>check</goal></goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- The jars of Error Prone, which ./test runs on the files that are not exempt. -->
    <profile>
      <id>lint</id>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-dependency-plugin</artifactId>
            <executions>
              <execution>
                <id>error-prone</id>
                <inherited>false</inherited>
                <phase>validate</phase>
                <goals><goal>copy</goal></goals>
                <configuration>
                  <artifactItems>
                    <artifactItem><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>${error-prone.version}</version><classifier>with-dependencies</classifier></artifactItem>
                    <artifactItem><groupId>io.github.eisop</groupId><artifactId>dataflow-errorprone</artifactId><version>${error-prone-dataflow.version}</version></artifactItem>
                  </artifactItems>
                  <outputDirectory>${project.build.directory}/error-prone</outputDirectory>
                  <stripVersion>true</stripVersion>
                  <overWriteReleases>true</overWriteReleases>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- The agent with which ./test records coverage, and the program that merges the records into one report. -->
    <profile>
      <id>coverage</id>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-dependency-plugin</artifactId>
            <executions>
              <execution>
                <id>jacoco-cli</id>
                <inherited>false</inherited>
                <phase>validate</phase>
                <goals><goal>copy</goal></goals>
                <configuration>
                  <artifactItems>
                    <artifactItem><groupId>org.jacoco</groupId><artifactId>org.jacoco.agent</artifactId><version>${jacoco.version}</version><classifier>runtime</classifier></artifactItem>
                    <artifactItem><groupId>org.jacoco</groupId><artifactId>org.jacoco.cli</artifactId><version>${jacoco.version}</version><classifier>nodeps</classifier></artifactItem>
                  </artifactItems>
                  <outputDirectory>${project.build.directory}/jacoco</outputDirectory>
                  <stripVersion>true</stripVersion>
                  <overWriteReleases>true</overWriteReleases>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- Writes the SBOM. It includes the scope "provided", because bundles embed libraries of that scope. -->
    <profile>
      <id>release</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.cyclonedx</groupId>
            <artifactId>cyclonedx-maven-plugin</artifactId>
            <version>2.9.3</version>
            <inherited>false</inherited>
            <executions>
              <execution>
                <phase>package</phase>
                <goals><goal>makeAggregateBom</goal></goals>
                <configuration>
                  <projectType>application</projectType>
                  <outputFormat>json</outputFormat>
                  <outputName>systole-${project.version}.cdx</outputName>
                  <outputReactorProjects>false</outputReactorProjects>
                  <excludeArtifactId>packaging,testkit,testbed,simulator,pdu-simulator,architecture-tests,itests</excludeArtifactId>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
