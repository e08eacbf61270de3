package org.systole.launcher.deploy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.osgi.framework.Version;
import org.systole.boot.NodePlugins.Origin;

/** Bundles that consist of a manifest, and descriptions of files that do not exist. */
final class TestJars {
    private TestJars() {}

    /** @param headers such as {@code Import-Package: a} */
    static Path write(Path file, String name, String version, String... headers) throws IOException {
        Manifest manifest = new Manifest();
        Attributes attributes = manifest.getMainAttributes();
        attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        attributes.putValue("Bundle-ManifestVersion", "2");
        attributes.putValue("Bundle-SymbolicName", name);
        attributes.putValue("Bundle-Version", version);
        for (String header : headers) {
            String[] parts = header.split(": ", 2);
            attributes.putValue(parts[0], parts[1]);
        }
        Path temporary = Files.createDirectories(file.getParent()).resolve(".new");
        new JarOutputStream(Files.newOutputStream(temporary), manifest).close();
        return Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
    }

    static PlugInFile file(String path, Origin origin, String version) {
        Stamp stamp = new Stamp(1, FileTime.fromMillis(0), path + version);
        return new PlugInFile(
                Path.of("/base").resolve(path), stamp, origin, "a", Version.parseVersion(version), "sum" + version);
    }
}
