package org.systole.launcher.deploy;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.osgi.framework.Version;
import org.systole.boot.NodePlugins;
import org.systole.boot.NodePlugins.Origin;

/** The valid content of a {@code .cfg} file in {@code deploy}, or of a {@link SettingsJar} of the cluster. */
record SettingsFile(PlugInFile file, String pid, SettingsText text) {
    static final String SUFFIX = ".cfg";

    /** The settings that the launcher reads itself. */
    static final String OWN_PID = "systole.plugins";

    /** As the value of a bundle's header, or as the key of a list of symbolic names in {@link #OWN_PID}. */
    static final String STOP_FIRST = "stop-first";

    /** Describes a local file without parsing it. */
    static PlugInFile describe(Path path, Stamp stamp) {
        return new PlugInFile(
                path,
                stamp,
                Origin.LOCAL,
                SettingsJar.symbolicName(SettingsJar.pid(path)),
                Version.parseVersion(SettingsJar.VERSION),
                stamp.size() > SettingsText.MAX_BYTES ? "" : Checksums.orEmpty(path));
    }

    static boolean is(PlugInFile file) {
        return isLocal(file) || SettingsJar.is(file);
    }

    static boolean isLocal(PlugInFile file) {
        return file.origin() == Origin.LOCAL && file.path().toString().endsWith(SUFFIX);
    }

    /** Throws {@link IllegalArgumentException} with the reason if the file is invalid. */
    static SettingsFile read(Source source) throws IOException {
        String pid = SettingsJar.pid(source.file().path());
        if (!Files.isRegularFile(source.content())) {
            throw new IllegalArgumentException("it is not a regular file");
        }
        if (!isLocal(source.file())) {
            return new SettingsFile(source.file(), pid, parse(pid, SettingsJar.content(source.content())));
        }
        try (InputStream in = Files.newInputStream(source.content())) {
            return new SettingsFile(source.file(), pid, parse(pid, in.readNBytes(SettingsText.MAX_BYTES + 1)));
        }
    }

    static SettingsText parse(String pid, byte[] content) throws IOException {
        SettingsText text = SettingsText.parse(pid, content);
        if (pid.equals(OWN_PID) && !Set.of(STOP_FIRST).containsAll(text.values().keySet())) {
            throw new IllegalArgumentException("it has an unknown key; the only one is " + STOP_FIRST);
        }
        return text;
    }

    /** The symbolic names of the bundles that the operator wants stopped before their next version starts. */
    Stream<String> stoppedFirst() {
        return pid.equals(OWN_PID)
                ? Stream.of(text.values().getOrDefault(STOP_FIRST, "").split("[,\\s]+"))
                : Stream.empty();
    }

    Optional<String> problem() {
        return text.ambiguity().map(cause -> file.shortName() + ": " + cause);
    }

    /** Its checksum is that of the values, so that comments make no difference between nodes. */
    NodePlugins.Plugin asLocalPlugin() {
        return new NodePlugins.Plugin(
                file.symbolicName(),
                SettingsJar.VERSION,
                UUID.nameUUIDFromBytes(text.values().toString().getBytes(UTF_8)).toString(),
                file.path(),
                Origin.LOCAL,
                NodePlugins.State.ACTIVE,
                List.of(),
                Optional.empty());
    }
}
