package org.systole.agent.pvfs2;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The marker file that exists while a storage space is being created. Without it, the remains of an interrupted
 * creation look like a damaged storage space, or like a sound one. The methods block on the disk, and return why they
 * failed.
 */
final class UnfinishedStorage {
    /** The marker's name. With a number, it names a directory of remains. */
    static final String NAME = "systole-unfinished";

    private static final int MAX_REMAINS = 3;
    /** How far a file's time may be from the marker's if the creation wrote it. A creation takes about a second. */
    private static final Duration CREATION_WINDOW = Duration.ofMinutes(1);
    /** What the server creates in its directories. */
    private static final String CREATED = "[0-9a-f]{8}|(__db\\.)?(collections|storage_attributes)\\.db";

    private final Path data;
    private final Path metadata;
    private final Path marker;

    UnfinishedStorage(ServerConfig server) {
        this.data = Path.of(server.data());
        this.metadata = Path.of(server.metadata());
        this.marker = metadata.resolve(NAME);
    }

    Optional<String> mark() {
        try {
            Files.createDirectories(metadata);
            Files.write(marker, new byte[0]);
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of("the storage space could not be created: " + e);
        }
    }

    Optional<String> unmark() {
        try {
            Files.delete(marker);
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of("the storage space could not be completed: " + e);
        }
    }

    /** Removes what has just been created, before any server has used it. */
    Optional<String> discard() {
        try {
            for (Path directory : List.of(data, metadata)) {
                for (Path entry : created(directory)) {
                    try (Stream<Path> files = Files.walk(entry)) {
                        for (Path file : files.toList().reversed()) {
                            Files.delete(file);
                        }
                    }
                }
            }
        } catch (IOException | UncheckedIOException e) {
            return Optional.of("the refused storage space could not be removed: " + e);
        }
        return unmark();
    }

    /** Moves the remains of an interrupted creation aside, so that it can be repeated. Nothing is deleted. */
    Optional<String> setAside(boolean mayCreate) {
        if (!Files.exists(marker)) {
            return Optional.empty();
        }
        String interrupted = "the creation of the storage space in " + metadata + " was interrupted";
        String accept = "if it is complete, remove " + marker;
        try {
            if (hasFileData()) {
                return Optional.of(interrupted + ", but it has file data; " + accept);
            }
            Optional<Path> foreign = fileFromAnotherTime();
            if (foreign.isPresent()) {
                return Optional.of(interrupted + ", but " + foreign.get() + " was written at another time; " + accept
                        + ", otherwise format the disk again");
            }
            if (!mayCreate) {
                return Optional.of(interrupted + "; set create_storage=yes to repeat that, or, " + accept);
            }
            Optional<String> remains = IntStream.rangeClosed(1, MAX_REMAINS)
                    .mapToObj(number -> NAME + "-" + number)
                    .filter(name -> Files.notExists(data.resolve(name)) && Files.notExists(metadata.resolve(name)))
                    .findFirst();
            if (remains.isEmpty()) {
                return Optional.of(interrupted + " several times; check the disk, and format it again");
            }
            for (Path directory : List.of(data, metadata)) {
                for (Path entry : created(directory)) {
                    Path aside = Files.createDirectories(directory.resolve(remains.get()));
                    Files.move(entry, aside.resolve(entry.getFileName()));
                }
            }
            return Optional.empty();
        } catch (IOException | UncheckedIOException e) {
            return Optional.of(interrupted + ", and its remains cannot be moved aside: " + e);
        }
    }

    private boolean hasFileData() throws IOException {
        for (Path collection : Storage.collections(data)) {
            Path directory = collection.resolve(Storage.FILE_DATA);
            if (Files.isDirectory(directory)) {
                try (Stream<Path> entries = Files.walk(directory)) {
                    if (entries.anyMatch(Files::isRegularFile)) {
                        return true;
                    }
                }
            }
        }
        return false;
    }

    /** Finds metadata that was copied in or used afterwards. It can matter without any file data on this server. */
    private Optional<Path> fileFromAnotherTime() throws IOException {
        Instant marked = Files.getLastModifiedTime(marker).toInstant();
        for (Path entry : created(metadata)) {
            try (Stream<Path> files = Files.find(
                    entry,
                    Integer.MAX_VALUE,
                    (file, attributes) -> attributes.isRegularFile()
                            && isOutsideWindow(
                                    marked, attributes.lastModifiedTime().toInstant()))) {
                Optional<Path> found = files.findFirst();
                if (found.isPresent()) {
                    return found;
                }
            }
        }
        return Optional.empty();
    }

    private static boolean isOutsideWindow(Instant marked, Instant written) {
        return Duration.between(marked, written).abs().compareTo(CREATION_WINDOW) > 0;
    }

    private static List<Path> created(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.filter(entry -> entry.getFileName().toString().matches(CREATED))
                    .toList();
        }
    }
}
