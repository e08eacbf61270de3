package org.systole.agent.pvfs2;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Decides whether a disk is empty enough to be initialized. A new storage space would hide one that it already has. */
final class DiskContents {
    /** A disk with more entries is not empty, even if all are directories. */
    private static final int MAX_ENTRIES = 20_000;

    private final ServerConfig server;
    private final Set<Path> expected;

    /** The expected paths are those that the configuration names, such as the log file. They may exist. */
    DiskContents(ServerConfig server, Set<Path> expected) {
        this.server = server;
        this.expected = expected;
    }

    /** Why the file system at this mount point must not be initialized; empty if it may be. */
    Optional<String> refusal(Path mountPoint) {
        String prefix = "the disk at " + mountPoint + " is not empty: ";
        try {
            return search(mountPoint).map(found -> prefix + found);
        } catch (IOException e) {
            return Optional.of("cannot tell whether the disk at " + mountPoint + " is empty: " + e);
        }
    }

    private Optional<String> search(Path mountPoint) throws IOException {
        Deque<Path> directories = new ArrayDeque<>(List.of(mountPoint));
        Optional<Path> firstFile = Optional.empty();
        int seen = 0;
        while (!directories.isEmpty() && seen <= MAX_ENTRIES) {
            Path directory = directories.remove();
            Optional<String> storage = storageSpace(mountPoint, directory);
            if (storage.isPresent()) {
                return storage;
            }
            try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory, this::counts)) {
                for (Path entry : entries) {
                    if (++seen <= MAX_ENTRIES && Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
                        directories.add(entry);
                    } else if (firstFile.isEmpty()) {
                        firstFile = Optional.of(entry);
                    }
                    if (seen > MAX_ENTRIES) {
                        break;
                    }
                }
            }
        }
        return firstFile.map(file -> "it contains " + file + "; use an empty disk");
    }

    private boolean counts(Path entry) {
        return !Storage.isHousekeeping(entry) && !expected.contains(entry);
    }

    private Optional<String> storageSpace(Path mountPoint, Path directory) throws IOException {
        boolean metadata = Storage.hasDatabase(directory);
        if (!metadata
                && Storage.collections(directory).stream()
                        .noneMatch(collection -> Files.isDirectory(collection.resolve(Storage.FILE_DATA)))) {
            return Optional.empty();
        }
        Path wanted = Path.of(metadata ? server.metadata() : server.data()).normalize();
        Path within = mountPoint.relativize(directory);
        String found = "it has the PVFS2 storage space " + directory;
        if (!directory.equals(mountPoint) && !wanted.endsWith(within)) {
            return Optional.of(found + ", but the configuration has " + wanted + "; correct that, or use another disk");
        }
        Path point = wanted;
        for (Path level = directory; !level.equals(mountPoint); level = level.getParent()) {
            point = point.getParent();
        }
        return Optional.of(found + "; to use that, mount the disk at " + point);
    }
}
