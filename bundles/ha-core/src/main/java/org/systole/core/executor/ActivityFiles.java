package org.systole.core.executor;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.model.ResourceId;
import org.systole.core.state.machine.ActiveResource;
import org.systole.support.AtomicFile;
import org.systole.support.OverflowDirectory;

/**
 * Stores a node's {@link ActiveResource}s in {@code run/active}, one file for each. They need not survive the machine,
 * so nothing is forced to disk.
 */
public final class ActivityFiles {
    private static final Logger LOG = LoggerFactory.getLogger(ActivityFiles.class);

    private final Path directory;
    private final List<Path> directories;
    private final String boot;

    public ActivityFiles(Path base, String boot) {
        this.directory = base.resolve("run/active");
        this.directories = List.of(directory, OverflowDirectory.of(base).resolve("run/active"));
        this.boot = boot;
    }

    public Path directory() {
        return directory;
    }

    /**
     * Returns the records of this boot, and removes the others.
     *
     * @throws UncheckedIOException if one cannot be read, because that would hide a resource
     */
    public List<ActiveResource> read() {
        List<ActiveResource> records = new ArrayList<>();
        try {
            for (Path file : OverflowFiles.list(directories, "*.xml")) {
                read(file).ifPresent(records::add);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
        return records;
    }

    private Optional<ActiveResource> read(Path file) throws IOException {
        // The name has the boot, because a power cut can leave any content in a file.
        if (!file.getFileName().toString().startsWith(token(boot))) {
            Files.deleteIfExists(file);
            return Optional.empty();
        }
        try {
            return Optional.of(ActiveResource.decode(Files.readAllBytes(file)));
        } catch (NoSuchFileException e) {
            return Optional.empty(); // its resource has just stopped
        } catch (IllegalArgumentException e) {
            throw new IOException(
                    file + " records a resource that may be running, but is damaged: " + e.getMessage()
                            + ". Reboot the machine, or stop the resource and remove the file",
                    e);
        }
    }

    /** Stores or removes a record. A failure is only logged, so that a full disk does not prevent a failover. */
    public void write(ResourceId resource, Optional<ActiveResource> record) {
        String name = token(boot) + "." + token(resource.value()) + ".xml";
        try {
            if (record.isPresent()) {
                byte[] content = record.get().encode();
                OverflowFiles.write(
                        directories,
                        name,
                        file -> AtomicFile.writeOwnerOnly(
                                file, file.resolveSibling("new"), content, AtomicFile.Durability.NONE));
            } else {
                OverflowFiles.delete(directories, name);
            }
        } catch (IOException e) {
            LOG.warn(
                    "SY-1127 Cannot update the record of {} in {}; after a restart, this node may not know whether it"
                            + " runs the resource: {}",
                    resource,
                    directory,
                    e.toString());
        }
    }

    private static String token(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
    }
}
