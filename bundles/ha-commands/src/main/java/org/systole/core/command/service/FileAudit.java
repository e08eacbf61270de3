package org.systole.core.command.service;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.core.command.AuditTrail;
import org.systole.core.command.session.Audit;

/**
 * The audit log: one line per change asked for, in a file that only its owner reads, and in the node's log. A file that
 * has grown beyond 10 MiB is put aside under {@code .1}, in place of the one before.
 */
final class FileAudit implements Audit {
    /** Operators find audit lines by this name, whatever class writes them. */
    private static final Logger log = LoggerFactory.getLogger("org.systole.audit");

    private static final long LARGEST = 10L << 20;

    private final Path file;
    private final Consumer<AuditTrail.Change> trail;

    /** @param trail has the other nodes told */
    FileAudit(Path file, Consumer<AuditTrail.Change> trail) {
        this.file = file;
        this.trail = trail;
    }

    @Override
    public void record(Entry entry) {
        write(entry);
        trail.accept(entry.change());
    }

    private synchronized void write(Entry entry) {
        String line = entry.line();
        log.info("SY-1700 {}", line);
        try {
            prepare();
            Files.writeString(
                    file, line + "\n", StandardCharsets.UTF_8, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            log.warn("SY-1214 Cannot write the previous message to the audit log {}: {}", file, e.getMessage());
        }
    }

    private void prepare() throws IOException {
        if (!Files.exists(file)) {
            Files.createDirectories(file.getParent());
            Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        } else if (Files.size(file) > LARGEST) {
            Files.move(file, file.resolveSibling(file.getFileName() + ".1"), StandardCopyOption.REPLACE_EXISTING);
            prepare();
        }
    }
}
