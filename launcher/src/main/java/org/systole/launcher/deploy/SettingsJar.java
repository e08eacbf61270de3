package org.systole.launcher.deploy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.systole.boot.NodePlugins;

/** A {@code .cfg} file as a bundle without code, so that it is distributed and rolled back like any plug-in. */
final class SettingsJar {
    static final String VERSION = "0.0.0.settings";
    private static final String ENTRY = "settings.cfg";

    private SettingsJar() {}

    static boolean is(PlugInFile file) {
        return file.origin() == NodePlugins.Origin.CLUSTER
                && file.version().toString().equals(VERSION);
    }

    /** A symbolic name cannot contain the tilde of a factory configuration. */
    static String symbolicName(String pid) {
        return pid.replace("~", "--") + ConfigurationFiles.SUFFIX;
    }

    /** The PID of a settings file or of such a jar. */
    static String pid(Path file) {
        String name = file.getFileName().toString();
        return (name.endsWith(".jar") ? name.replaceFirst("--", "~") : name).replaceFirst("\\.cfg(\\.jar)?$", "");
    }

    static byte[] content(Path jar) throws IOException {
        try (JarFile archive = new JarFile(jar.toFile(), false)) {
            JarEntry entry = archive.getJarEntry(ENTRY);
            if (entry == null) {
                throw new IOException("it has no " + ENTRY);
            }
            return archive.getInputStream(entry).readNBytes(SettingsText.MAX_BYTES + 1);
        }
    }

    /** Returns the stored jar if that has the same content, so that repeating an installation changes nothing. */
    static byte[] create(String fileName, byte[] content, ClusterStore store) throws IOException {
        String pid = pid(Path.of(fileName));
        validate(pid, content);
        Path stored = store.pathOf(symbolicName(pid));
        if (Files.exists(stored) && Arrays.equals(content(stored), content)) {
            return Files.readAllBytes(stored);
        }
        Manifest manifest = new Manifest();
        Map.of(
                        "Manifest-Version",
                        "1.0",
                        "Bundle-ManifestVersion",
                        "2",
                        "Bundle-SymbolicName",
                        symbolicName(pid),
                        "Bundle-Version",
                        VERSION)
                .forEach(manifest.getMainAttributes()::putValue);
        // Viewers see the checksum, and could otherwise test guesses of a secret against it.
        manifest.getMainAttributes().putValue("Systole-Salt", UUID.randomUUID().toString());
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JarOutputStream jar = new JarOutputStream(bytes, manifest)) {
            jar.putNextEntry(new JarEntry(ENTRY));
            jar.write(content);
        }
        return bytes.toByteArray();
    }

    private static void validate(String pid, byte[] content) throws IOException {
        Optional<String> fault;
        try {
            fault = SettingsText.parse(pid, content).ambiguity();
        } catch (IllegalArgumentException e) {
            fault = Optional.of(e.getMessage());
        }
        if (fault.isPresent() || !pid(Path.of(symbolicName(pid) + ".jar")).equals(pid)) {
            throw new IOException("cannot be installed: " + fault.orElse("its PID contains two dashes in a row"));
        }
    }
}
