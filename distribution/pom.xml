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
  <artifactId>distribution</artifactId>
  <packaging>pom</packaging>
  <name>Systole: distribution</name>

  <!-- What is shipped; where each goes stands in src/assembly/directory.xml. -->
  <dependencies>
    <dependency><groupId>org.systole</groupId><artifactId>launcher</artifactId></dependency>
    <dependency><groupId>org.systole</groupId><artifactId>ha-cli</artifactId></dependency>

    <dependency><groupId>org.apache.felix</groupId><artifactId>org.apache.felix.scr</artifactId></dependency>
    <dependency>
      <groupId>org.apache.felix</groupId><artifactId>org.apache.felix.configadmin</artifactId><version>1.9.26</version>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.service.component</artifactId></dependency>
    <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.util.promise</artifactId></dependency>
    <dependency><groupId>org.osgi</groupId><artifactId>org.osgi.util.function</artifactId></dependency>

    <dependency><groupId>org.systole</groupId><artifactId>ha-api</artifactId></dependency>
    <dependency><groupId>org.systole</groupId><artifactId>ha-support</artifactId></dependency>
    <dependency><groupId>org.systole</groupId><artifactId>ha-cib</artifactId></dependency>
    <dependency><groupId>org.systole</groupId><artifactId>ha-policy</artifactId></dependency>
    <dependency><groupId>org.systole</groupId><artifactId>ha-state</artifactId></dependency>
    <dependency><groupId>org.systole</groupId><artifactId>ha-controller</artifactId></dependency>
    <dependency><groupId>org.systole</groupId><artifactId>ha-cluster</artifactId></dependency>
    <dependency><groupId>org.systole</groupId><artifactId>ha-admin</artifactId></dependency>
    <dependency><groupId>org.systole</groupId><artifactId>ha-commands</artifactId></dependency>
    <dependency><groupId>org.systole</groupId><artifactId>ha-core</artifactId></dependency>
    <dependency><groupId>org.systole</groupId><artifactId>ha-management</artifactId></dependency>
    <dependency><groupId>org.systole</groupId><artifactId>web-console</artifactId></dependency>
    <dependency><groupId>org.systole</groupId><artifactId>metrics</artifactId></dependency>

    <dependency><groupId>org.systole</groupId><artifactId>agent-ipaddr</artifactId></dependency>
    <dependency><groupId>org.systole</groupId><artifactId>agent-filesystem</artifactId></dependency>
    <dependency><groupId>org.systole</groupId><artifactId>agent-podman</artifactId></dependency>
    <dependency><groupId>org.systole</groupId><artifactId>agent-pvfs2</artifactId></dependency>
    <dependency><groupId>org.systole</groupId><artifactId>agent-ocf</artifactId></dependency>
    <dependency><groupId>org.systole</groupId><artifactId>stonith-apc</artifactId></dependency>
    <dependency><groupId>org.systole</groupId><artifactId>stonith-baytech</artifactId></dependency>
    <dependency><groupId>org.systole</groupId><artifactId>stonith-external</artifactId></dependency>
    <dependency><groupId>org.systole</groupId><artifactId>stonith-sbd</artifactId></dependency>
    <dependency><groupId>org.systole</groupId><artifactId>notify-email</artifactId></dependency>
    <dependency><groupId>org.systole</groupId><artifactId>notify-webhook</artifactId></dependency>
    <dependency><groupId>org.systole</groupId><artifactId>notify-snmp</artifactId></dependency>
    <dependency><groupId>org.systole</groupId><artifactId>notify-command</artifactId></dependency>
    <dependency><groupId>org.systole</groupId><artifactId>login-pam</artifactId></dependency>

    <!-- Not shipped: it makes what packages have besides. -->
    <dependency><groupId>org.systole</groupId><artifactId>packaging</artifactId></dependency>

    <!-- For authors of plug-ins; not part of a node. -->
    <dependency><groupId>org.systole</groupId><artifactId>testkit</artifactId></dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- The assembly never removes what it no longer contains, and two versions of a bundle do not start. -->
      <plugin>
        <artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <id>no-stale-files</id>
            <phase>prepare-package</phase>
            <goals><goal>clean</goal></goals>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets>
                <fileset><directory>${project.build.directory}/systole-${project.version}</directory></fileset>
                <fileset><directory>${project.build.directory}/made</directory></fileset>
              </filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-assembly-plugin</artifactId>
        <configuration>
          <finalName>systole-${project.version}</finalName>
          <appendAssemblyId>false</appendAssemblyId>
          <attach>false</attach>
              <skipPOMs>false</skipPOMs>
        </configuration>
        <executions>
          <execution>
            <id>directory</id>
            <phase>package</phase>
            <goals><goal>single</goal></goals>
            <configuration><descriptors><descriptor>src/assembly/directory.xml</descriptor></descriptors></configuration>
          </execution>
          <execution>
            <id>archive</id>
            <phase>package</phase>
            <goals><goal>single</goal></goals>
            <configuration><descriptors><descriptor>src/assembly/archive.xml</descriptor></descriptors></configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Manual pages, the completion of shells, and the texts that packages have, made from what the commands say. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <version>3.5.0</version>
        <executions>
          <execution>
            <id>manual</id>
            <phase>prepare-package</phase>
            <goals><goal>java</goal></goals>
            <configuration>
              <mainClass>org.systole.packaging.Main</mainClass>
              <arguments>
                <argument>${project.version}</argument>
                <argument>${project.build.outputTimestamp}</argument>
                <argument>${project.basedir}/..</argument>
                <argument>${project.build.directory}/made</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- target/systole_VERSION_all.deb: the same files in /usr/share/systole, and what the system looks for elsewhere. -->
      <plugin>
        <groupId>org.vafer</groupId>
        <artifactId>jdeb</artifactId>
        <version>1.14</version>
        <executions>
          <execution>
            <id>debian</id>
            <phase>package</phase>
            <goals><goal>jdeb</goal></goals>
            <configuration>
              <controlDir>${project.basedir}/src/deb/control</controlDir>
              <deb>${project.build.directory}/systole_${project.version}_all.deb</deb>
              <attach>false</attach>
              <skipPOMs>false</skipPOMs>
              <installDir>/usr/share/systole</installDir>
              <dataSet>
                <data>
                  <type>directory</type>
                  <src>${project.build.directory}/systole-${project.version}</src>
                  <excludes>bin/**,lib/*.sh,lib/node.jsa</excludes>
                  <mapper><type>perm</type><prefix>/usr/share/systole</prefix><filemode>644</filemode><user>root</user><group>root</group></mapper>
                </data>
                <data>
                  <type>directory</type>
                  <src>${project.build.directory}/systole-${project.version}</src>
                  <includes>bin/**,lib/*.sh</includes>
                  <mapper><type>perm</type><prefix>/usr/share/systole</prefix><filemode>755</filemode><user>root</user><group>root</group></mapper>
                </data>
                <data>
                  <type>directory</type>
                  <src>${project.build.directory}/made/system</src>
                  <mapper><type>perm</type><prefix>/</prefix><filemode>644</filemode><user>root</user><group>root</group></mapper>
                </data>
                <data>
                  <type>file</type>
                  <src>${project.build.directory}/made/systole.service</src>
                  <dst>/lib/systemd/system/systole.service</dst>
                </data>
                <data>
                  <type>file</type>
                  <src>${project.basedir}/src/package/default</src>
                  <dst>/etc/default/systole</dst>
                  <conffile>true</conffile>
                </data>
                <data>
                  <type>link</type>
                  <linkName>/usr/bin/systole</linkName>
                  <linkTarget>../share/systole/bin/systole</linkTarget>
                  <symlink>true</symlink>
                </data>
                <data>
                  <type>link</type>
                  <linkName>/usr/share/doc/systole/manual</linkName>
                  <linkTarget>../../systole/docs</linkTarget>
                  <symlink>true</symlink>
                </data>
              </dataSet>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- target/systole-VERSION-1.noarch.rpm: the same again. -->
      <plugin>
        <groupId>de.dentrassi.maven</groupId>
        <artifactId>rpm</artifactId>
        <version>1.11.0</version>
        <executions>
          <execution>
            <id>rpm</id>
            <phase>package</phase>
            <goals><goal>rpm</goal></goals>
            <configuration>
              <packageName>systole</packageName>
              <release>1</release>
              <attach>false</attach>
              <generateDefaultSourcePackage>false</generateDefaultSourcePackage>
              <skipSigning>true</skipSigning>
              <summary>High-availability cluster platform</summary>
              <description>Systole keeps groups of resources running on a cluster. The nodes monitor each other, fence a failed node and restart its resources on other nodes, so that no resource ever runs twice.</description>
              <group>System Environment/Daemons</group>
              <license>Apache-2.0</license>
              <vendor>Systole</vendor>
              <requires>
                <!-- RHEL 8 and SUSE do not provide the first. Without its epoch, Java 8 would satisfy it. -->
                <require>
                  <name>(java-headless &gt;= 1:17 or java-17-openjdk-headless or java-21-openjdk-headless or java-25-openjdk-headless)</name>
                </require>
                <require>/usr/bin/perl</require>
                <!-- Red Hat packages Perl's standard modules separately. -->
                <require><name>perl(Cwd)</name></require>
                <require><name>perl(POSIX)</name></require>
                <require><name>perl(strict)</name></require>
                <!-- Announces IPv6 service addresses. -->
                <require>/usr/bin/python3</require>
                <require><name>(procps-ng or procps)</name></require>
                <require><name>(iproute or iproute2)</name></require>
                <require>iputils</require>
                <require>util-linux</require>
              </requires>
              <rulesets>
                <ruleset>
                  <id>files</id>
                  <rules>
                    <rule><mode>0644</mode><user>root</user><group>root</group></rule>
                    <rule><when><type>directory</type></when><mode>0755</mode></rule>
                    <rule><when><prefix>/usr/share/systole/bin/</prefix></when><mode>0755</mode></rule>
                    <rule><when><prefix>/usr/share/systole/lib/</prefix><suffix>.sh</suffix></when><mode>0755</mode></rule>
                  </rules>
                </ruleset>
              </rulesets>
              <defaultRuleset>files</defaultRuleset>
              <entries>
                <entry><name>/usr/share/systole</name><directory>true</directory></entry>
                <entry>
                  <name>/usr/share/systole</name>
                  <collect><from>${project.build.directory}/systole-${project.version}</from><directories>true</directories></collect>
                </entry>
                <entry>
                  <name>/</name>
                  <collect><from>${project.build.directory}/made/system</from><directories>false</directories></collect>
                </entry>
                <entry>
                  <name>/usr/lib/systemd/system/systole.service</name>
                  <file>${project.build.directory}/made/systole.service</file>
                </entry>
                <entry>
                  <name>/etc/default/systole</name>
                  <file>${project.basedir}/src/package/default</file>
                  <configuration>true</configuration>
                  <noreplace>true</noreplace>
                </entry>
                <entry><name>/opt/systole</name><linkTo>../usr/share/systole</linkTo></entry>
                <entry><name>/usr/bin/systole</name><linkTo>../share/systole/bin/systole</linkTo></entry>
              </entries>
              <afterInstallation><file>${project.basedir}/src/rpm/after-installation.sh</file></afterInstallation>
              <beforeRemoval><file>${project.basedir}/src/rpm/before-removal.sh</file></beforeRemoval>
              <afterRemoval><file>${project.basedir}/src/rpm/after-removal.sh</file></afterRemoval>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
