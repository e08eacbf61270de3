package org.systole.agent.pvfs2;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.linux.ProcessId;
import org.systole.support.AtomicFile;
import org.systole.support.AtomicFile.Durability;

/**
 * A copy of the configuration file as the running server read it, next to its pid file. A server never reads the file
 * again, so the monitor uses this copy, and the cluster compares it with those of the other servers.
 */
record LoadedConfiguration(Settings settings) {
    private static final Logger LOG = LoggerFactory.getLogger(LoadedConfiguration.class);

    Path copy() {
        return Path.of(settings.pidFile() + ".fsconfig");
    }

    private Path ownerFile() {
        return Path.of(copy() + ".process");
    }

    private String owner(ProcessId server) {
        return server.pid() + " " + server.startTicks() + " " + settings.fsconfig();
    }

    /**
     * What this process has read; empty if that is unknown. A server that this agent did not start has read the
     * current file, if that has not changed since the process started.
     */
    Optional<FsConfig> of(ProcessId server) {
        try {
            if (Files.exists(ownerFile()) && Files.readString(ownerFile()).equals(owner(server))) {
                return Optional.of(FsConfig.read(copy().toString()));
            }
            FsConfig current = FsConfig.read(settings.fsconfig());
            if (isUnchangedSinceStartOf(server)) {
                save(server, current);
                return Optional.of(current);
            }
        } catch (IOException e) {
            LOG.debug("Cannot tell which configuration {} has read", settings.name(), e);
        }
        remove();
        return Optional.empty();
    }

    /** Unlike the modification time, the change time also moves when an older file is copied or renamed here. */
    private boolean isUnchangedSinceStartOf(ProcessId server) throws IOException {
        Instant changed = ((FileTime) Files.getAttribute(Path.of(settings.fsconfig()), "unix:ctime")).toInstant();
        return ProcessHandle.of(server.pid())
                .flatMap(process -> process.info().startInstant())
                .filter(changed::isBefore)
                .isPresent();
    }

    /** A failure leaves the version unknown, which the cluster reports. It must not fail the server. */
    void save(ProcessId server, FsConfig loaded) {
        try {
            write(copy(), loaded.content());
            write(ownerFile(), owner(server).getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            LOG.debug("Cannot write {}", copy(), e);
            remove();
        }
    }

    private static void write(Path file, byte[] content) throws IOException {
        AtomicFile.writeOwnerOnly(file, Path.of(file + ".new"), content, Durability.NONE);
    }

    void remove() {
        try {
            Files.deleteIfExists(ownerFile());
            Files.deleteIfExists(copy());
        } catch (IOException e) {
            LOG.debug("Cannot remove {}", copy(), e);
        }
    }
}
