package org.systole.core.node.plugin;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.core.plugin.PluginJar;

/** The jars that this node keeps for the cluster, in files named after their checksums. Thread-safe. */
final class JarStore {
    private static final Logger log = LoggerFactory.getLogger(JarStore.class);

    /** A jar is stored before the log refers to it. */
    static final Duration GRACE = Duration.ofMinutes(10);

    private final Path directory;

    /** When each file was last written or verified. Hashing it again would lengthen every turn of a rollout. */
    private final Map<String, FileTime> verified = new HashMap<>();

    JarStore(Path directory) {
        this.directory = directory;
    }

    static String checksum(Path file) throws IOException {
        try (InputStream content = Files.newInputStream(file)) {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            new DigestInputStream(content, digest).transferTo(OutputStream.nullOutputStream());
            return HexFormat.of().formatHex(digest.digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this Java runtime lacks the required algorithm SHA-256", e);
        }
    }

    Path path(String sha256) {
        return directory.resolve(PluginJar.requireChecksum(sha256) + ".jar");
    }

    /** Moves a temporary file into the store, and returns when it is on disk. The caller has computed its checksum. */
    synchronized void put(String sha256, Path temporary) throws IOException {
        sync(temporary);
        Files.move(temporary, path(sha256), StandardCopyOption.ATOMIC_MOVE);
        sync(directory);
        verified.put(sha256, Files.getLastModifiedTime(path(sha256)));
    }

    private static void sync(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    /** Creates a file that only the node's user can read. The caller stores or discards it. */
    Path temporary() throws IOException {
        try {
            return Files.createTempFile(Files.createDirectories(directory), "incoming", ".tmp");
        } catch (IOException e) {
            throw new IOException("this node cannot write to " + directory + ": " + e, e);
        }
    }

    /** Copies a stream into a {@link #temporary} file; empty if it has more bytes than the limit. */
    Optional<Path> receive(InputStream content, long limit) throws IOException {
        Path file = temporary();
        boolean complete = false;
        try (OutputStream out = Files.newOutputStream(file)) {
            byte[] buffer = new byte[JarTransfer.CHUNK_BYTES];
            long free = limit;
            for (int count; (count = content.readNBytes(buffer, 0, buffer.length)) > 0; free -= count) {
                if (count > free) {
                    return Optional.empty();
                }
                out.write(buffer, 0, count);
            }
            complete = true;
            return Optional.of(file);
        } finally {
            if (!complete) {
                discard(file);
            }
        }
    }

    static void discard(Path temporary) {
        try {
            Files.deleteIfExists(temporary);
        } catch (IOException e) {
            log.debug("Cannot delete {}; it is pruned later.", temporary, e);
        }
    }

    /** Whether an intact copy is stored. If so, it is kept for most of {@link #GRACE}. */
    synchronized boolean verify(String sha256) throws IOException {
        Path file = path(sha256);
        if (!Files.exists(file)) {
            return false;
        }
        FileTime modified = Files.getLastModifiedTime(file);
        if (modified.equals(verified.get(sha256))
                && modified.toInstant().isAfter(Instant.now().minusSeconds(60))) {
            return true;
        }
        if (!checksum(file).equals(sha256)) {
            return false;
        }
        Files.setLastModifiedTime(file, FileTime.from(Instant.now()));
        verified.put(sha256, Files.getLastModifiedTime(file));
        return true;
    }

    /** Deletes the files that are not needed and are older than {@link #GRACE}. */
    synchronized void prune(Set<String> needed, Instant now) throws IOException {
        if (!Files.isDirectory(directory)) {
            return;
        }
        verified.keySet().removeIf(sha256 -> Files.notExists(path(sha256)));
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
