package org.systole.core.secret;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import org.systole.support.AtomicFile;
import org.systole.support.AtomicFile.Durability;
import org.systole.support.DiskSpace;

/**
 * {@code var/secret-names}, with one name on each line. It lets a node that is starting or stopped mask them too. The
 * command line uses this class, and has no logger.
 */
public final class SecretNamesFile {
    private final Path file;

    public SecretNamesFile(Path base) {
        this.file = base.resolve("var/secret-names");
    }

    static boolean isValidName(String name) {
        return name.matches("[\\w.-]{1,80}");
    }

    /** Returns no names if the file is missing or unreadable. A running node then gets them from the cluster state. */
    public List<String> read() {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
                    .lines()
                    .filter(SecretNamesFile::isValidName)
                    .toList();
        } catch (IOException e) {
            return List.of();
        }
    }

    boolean lacksSpace(IOException failure) {
        return DiskSpace.explains(failure, file);
    }

    void write(Collection<String> names) throws IOException {
        Files.createDirectories(file.getParent());
        byte[] text = (String.join("\n", names) + "\n").getBytes(StandardCharsets.UTF_8);
        AtomicFile.write(file, file.resolveSibling("secret-names.new"), text, Durability.DATA);
    }
}
