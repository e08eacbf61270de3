package org.systole.agent.ocf;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.systole.support.AtomicFile;
import org.systole.support.AtomicFile.Durability;

/**
 * Has systemd leave a unit to the cluster while the cluster runs it. A file below systemd's runtime directory orders
 * the unit before the node's own, so that at the machine's shutdown the node ends first and stops it, and keeps systemd
 * from starting again what has failed. It is gone with the next boot.
 */
final class DropIn {
    private static final String TEXT = """
            # Made by Systole while the cluster runs this unit; gone when the cluster has stopped it.
            [Unit]
            Before=systole.service
            """;

    private static final String FOR_SERVICES = "[Service]\nRestart=no\n";

    private final Path runtime;
    private final Path directory;
    private final Path file;
    private final String text;

    /**
     * @param runtime systemd's directory for units that end with the boot; where there is none, no systemd runs
     * @param unit its name with the ending
     */
    DropIn(Path runtime, String unit) {
        this.runtime = runtime;
        this.directory = runtime.resolve(unit + ".d");
        this.file = directory.resolve("50-systole.conf");
        this.text = unit.endsWith(UnitNames.SERVICE) ? TEXT + FOR_SERVICES : TEXT;
    }

    /** @return whether systemd has to read its units again */
    boolean put() throws IOException {
        if (!Files.isDirectory(runtime)
                || Files.exists(file) && Files.readString(file).equals(text)) {
            return false;
        }
        Files.createDirectories(directory);
        AtomicFile.write(
                file, directory.resolve(".50-systole.new"), text.getBytes(StandardCharsets.UTF_8), Durability.NONE);
        return true;
    }

    /** @return whether systemd has to read its units again */
    boolean remove() throws IOException {
        if (!Files.deleteIfExists(file)) {
            return false;
        }
        try (var others = Files.list(directory)) {
            if (others.findAny().isPresent()) {
                return true; // somebody else's
            }
        }
        Files.delete(directory);
        return true;
    }

    /** Whether the cluster runs the unit as a resource. */
    boolean exists() {
        return Files.exists(file);
    }
}
