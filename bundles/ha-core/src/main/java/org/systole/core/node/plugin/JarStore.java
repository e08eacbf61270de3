package org.systole.core.node.plugin;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.systole.core.plugin.PluginJar;
import org.systole.support.AtomicFile;

/** The jars that this node keeps for the cluster, in files named after their checksums. Thread-safe. */
final class JarStore {
    /** A jar is stored before the log refers to it. */
    static final Duration GRACE = Duration.ofMinutes(10);

    private final Path directory;

    /** The file that was last written or verified. Hashing it again would lengthen every turn of a rollout. */
    private Optional<Verified> verified = Optional.empty();

    private record Verified(String sha256, FileTime modified) {}

    JarStore(Path directory) {
        this.directory = directory;
    }

    static String checksum(byte[] content) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this Java runtime lacks the required algorithm SHA-256", e);
        }
    }

    Path path(String sha256) {
        return directory.resolve(PluginJar.requireChecksum(sha256) + ".jar");
    }

    /** Returns when the content is on disk. The caller has computed its checksum. */
    synchronized void put(String sha256, byte[] content) throws IOException {
        Files.createDirectories(directory);
        AtomicFile.writeOwnerOnly(
                path(sha256), directory.resolve("incoming.tmp"), content, AtomicFile.Durability.FILE_AND_DIRECTORY);
        verified = Optional.of(new Verified(sha256, Files.getLastModifiedTime(path(sha256))));
    }

    /** Writes a file that the caller deletes. */
    Path temporary(byte[] content) throws IOException {
        Files.createDirectories(directory);
        return Files.write(Files.createTempFile(directory, "inspected", ".tmp"), content);
    }

    /** Whether an intact copy is stored. If so, it is kept for most of {@link #GRACE}. */
    synchronized boolean verify(String sha256) throws IOException {
        Path file = path(sha256);
        if (!Files.exists(file)) {
            return false;
        }
        FileTime modified = Files.getLastModifiedTime(file);
        if (verified.equals(Optional.of(new Verified(sha256, modified)))
                && modified.toInstant().isAfter(Instant.now().minusSeconds(60))) {
            return true;
        }
        if (!checksum(Files.readAllBytes(file)).equals(sha256)) {
            return false;
        }
        Files.setLastModifiedTime(file, FileTime.from(Instant.now()));
        verified = Optional.of(new Verified(sha256, Files.getLastModifiedTime(file)));
        return true;
    }

    /** Deletes the files that are not needed and are older than {@link #GRACE}. */
    synchronized void prune(Set<String> needed, Instant now) throws IOException {
        if (!Files.isDirectory(directory)) {
            return;
        }
        List<Path> kept = needed.stream().map(this::path).toList();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
            for (Path file : files) {
                if (!kept.contains(file)
                        && Files.getLastModifiedTime(file).toInstant().isBefore(now.minus(GRACE))) {
                    Files.deleteIfExists(file);
                }
            }
        }
    }
}
