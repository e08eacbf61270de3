package org.systole.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.osgi.framework.Bundle;
import org.systole.launcher.deploy.Deployer;

class ClassPathBundlesTest {
    @TempDir
    private Path directory;

    private Path bundle(String name, String header, String packages) throws IOException {
        Manifest manifest = new Manifest();
        Attributes headers = manifest.getMainAttributes();
        headers.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        headers.putValue("Bundle-ManifestVersion", "2");
        headers.putValue("Bundle-SymbolicName", name);
        headers.putValue(header, packages);
        Path file = directory.resolve(name + " of 100%.jar");
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(file), manifest)) {
            jar.putNextEntry(new ZipEntry("OSGI-INF/name"));
            jar.write(name.getBytes(StandardCharsets.UTF_8));
        }
        return file;
    }

    @Test
    void aPlugInGetsTheClassesOfTheClassPathThatAreExportedAndNoOthers() throws Exception {
        String exported = Deployer.class.getPackageName();
        Path core = bundle("core", "Export-Package", exported);
        Path other = bundle("plug-in", "Import-Package", exported);
        ClassPathBundles classPath =
                new ClassPathBundles("classes:" + core, getClass().getClassLoader());

        try (Platform platform = Platform.start(directory.resolve("cache"), "", Map.of(), classPath)) {
            platform.startBundles(new TreeMap<>(Map.of(20, List.of(core, other))));

            Bundle plugIn = platform.context().getBundle(ClassPathBundles.location(other));
            assertThat(plugIn.loadClass(Deployer.class.getName())).isSameAs(Deployer.class);
            assertThatThrownBy(() -> plugIn.loadClass(Levels.class.getName()))
                    .isInstanceOf(ClassNotFoundException.class);
            Bundle connected = platform.context().getBundle(ClassPathBundles.location(core));
            try (InputStream entry = connected.getEntry("OSGI-INF/name").openStream()) {
                assertThat(entry).hasContent("core");
            }
        }
    }
}
