package org.systole.core.secret;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.support.AtomicFile;
import org.systole.support.AtomicFile.Durability;

/** {@code var/secret-names}, with one name on each line. It lets a node that is starting or stopped mask them too. */
public final class SecretNamesFile {
    private static final Logger log = LoggerFactory.getLogger(SecretNamesFile.class);

    private final Path file;

    public SecretNamesFile(Path base) {
        this.file = base.resolve("var/secret-names");
    }

    /** Returns no names if the file is missing or unreadable. */
    public List<String> read() {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
                    .lines()
                    .filter(DeclaredSecrets::isValidName)
                    .toList();
        } catch (NoSuchFileException e) {
            return List.of();
        } catch (IOException e) {
            report(e);
            return List.of();
        }
    }

    void write(Collection<String> names) {
        try {
            Files.createDirectories(file.getParent());
            byte[] text = (String.join("\n", names) + "\n").getBytes(StandardCharsets.UTF_8);
            AtomicFile.write(file, file.resolveSibling("secret-names.new"), text, Durability.DATA);
        } catch (IOException e) {
            report(e);
        }
    }

    private void report(IOException e) {
        log.warn(
                "SY-2034 Cannot use {} ({}). While the node is stopped, a report may contain parameters that plug-ins"
                        + " declare secret.",
                file,
                e.toString());
    }
}
