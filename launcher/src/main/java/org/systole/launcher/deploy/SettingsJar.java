package org.systole.launcher.deploy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.UUID;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.systole.boot.NodePlugins;
import org.systole.support.Hmac;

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
        return pid.replace("~", "--") + SettingsFile.SUFFIX;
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
    static byte[] create(String fileName, byte[] content, PlugInStore store) throws IOException {
        String pid = pid(Path.of(fileName));
        validate(pid, content);
        Path stored = store.pathOf(symbolicName(pid));
        if (Files.exists(stored) && Arrays.equals(content(stored), content)) {
            return Files.readAllBytes(stored);
        }
        Manifest manifest = new Manifest();
        Attributes headers = manifest.getMainAttributes();
        headers.putValue("Manifest-Version", "1.0");
        headers.putValue("Bundle-ManifestVersion", "2");
        headers.putValue("Bundle-SymbolicName", symbolicName(pid));
        headers.putValue("Bundle-Version", VERSION);
        // Viewers see the checksum, and could otherwise test guesses of a secret against it.
        headers.putValue("Systole-Salt", HexFormat.of().formatHex(Hmac.sha256(SaltKey.BYTES, content)));
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JarOutputStream jar = new JarOutputStream(bytes)) {
            jar.putNextEntry(undated(JarFile.MANIFEST_NAME));
            manifest.write(jar);
            jar.putNextEntry(undated(ENTRY));
            jar.write(content);
        }
        return bytes.toByteArray();
    }

    private static JarEntry undated(String name) {
        JarEntry entry = new JarEntry(name);
        entry.setTimeLocal(LocalDateTime.of(2000, 1, 1, 0, 0));
        return entry;
    }

    /** It stays in this process, so that a dry run and the installation after it get the same checksum. */
    private static final class SaltKey {
        static final byte[] BYTES = UUID.randomUUID().toString().getBytes(StandardCharsets.US_ASCII);
    }

    private static void validate(String pid, byte[] content) throws IOException {
        Optional<String> fault;
        try {
            fault = SettingsFile.parse(pid, content).ambiguity();
        } catch (IllegalArgumentException e) {
            fault = Optional.of(e.getMessage());
        }
        if (fault.isPresent() || !pid(Path.of(symbolicName(pid) + ".jar")).equals(pid)) {
            throw new IOException("cannot be installed: " + fault.orElse("its PID contains two dashes in a row"));
        }
    }
}
