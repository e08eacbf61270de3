package org.systole.launcher.deploy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.boot.NodePlugins.Origin;

class PlainJarIdentityTest {
    private static final String POM = "META-INF/maven/org.example/lib/pom.properties";
    private static final String COORDINATES = "groupId=org.example\nartifactId=lib\nversion=2.1-SNAPSHOT\n";

    @TempDir
    Path work;

    /** @param files names and contents in turn */
    private String identity(String... files) throws Exception {
        Path jar = work.resolve("any-9.9.jar");
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
            for (int i = 0; i < files.length; i += 2) {
                out.putNextEntry(new ZipEntry(files[i]));
                out.write(files[i + 1].getBytes(UTF_8));
            }
        }
        return PlugInFile.read(jar, Stamp.of(jar), Origin.LOCAL).nameAndVersion();
    }

    @Test
    void theModuleNameComesBeforeTheMavenCoordinates() throws Exception {
        assertThat(identity("org/example/x/A.class", "", POM, COORDINATES)).isEqualTo("org.example.lib 2.1.0.SNAPSHOT");
        assertThat(identity("META-INF/MANIFEST.MF", "Automatic-Module-Name: a.b\n", POM, COORDINATES))
                .isEqualTo("a.b 2.1.0.SNAPSHOT");
    }

    @Test
    void theCoordinatesOfARelocatedLibraryDoNotCount() throws Exception {
        assertThat(identity("com/acme/mq/a/A.class", "", "com/acme/mq/shaded/B.class", "", POM, COORDINATES))
                .isEqualTo("com.acme.mq 0.0.0");
    }

    @Test
    void aPrefixThatOtherLibrariesShareIsNoName() throws Exception {
        assertThat(identity("okio/A.class", "", "okio/internal/B.class", "")).isEqualTo("okio 0.0.0");
        assertThatThrownBy(() -> identity("org/apache/a/A.class", "", "org/apache/b/B.class", ""))
                .hasMessageContaining("no module name, Maven coordinates or common package");
    }

    @ParameterizedTest
    @CsvSource({"5.7,5.7.0", "4.1.9.Final,4.1.9.Final", "33.4.0-jre,33.4.0.jre", "1.2.3.4+b,1.2.3.4_b", "main,0.0.0"})
    void aVersionGetsTheSyntaxOfOsgi(String given, String expected) {
        assertThat(PlainJarIdentity.version(given)).hasToString(expected);
    }
}
