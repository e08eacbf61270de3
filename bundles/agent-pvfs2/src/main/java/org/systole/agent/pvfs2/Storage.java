package org.systole.agent.pvfs2;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.systole.api.agent.Checked;
import org.systole.api.agent.ResourceAgent.Status;
import org.systole.api.linux.Mount;
import org.systole.api.linux.MountTable;
import org.systole.api.process.Bounded;

/**
 * The storage space of one server as it lies on disk.
 *
 * @param data whether there is anything in the directory for file content
 * @param metadata whether there is anything in the directory for databases
 * @param places the directories with every link followed as far as they exist, for finding their file systems
 */
record Storage(boolean data, boolean metadata, List<Path> places) {
    /** Mount points that are the system's own: a storage space found there means its own file system is missing. */
    private static final List<String> SYSTEM = List.of(
            "/",
            "/boot",
            "/dev",
            "/dev/shm",
            "/etc",
            "/home",
            "/opt",
            "/root",
            "/run",
            "/tmp",
            "/usr",
            "/usr/local",
            "/var",
            "/var/lib",
            "/var/log",
            "/var/tmp");

    /** What a freshly made file system may hold without being used. */
    private static final String LOST_AND_FOUND = "lost+found";

    /** The Filesystem agent writes such a file at check level 20. */
    private static final String MONITOR_FILE = ".systole-probe-";

    private static final int MAX_LISTED = 1000;

    /** Other files that do not make a disk used: quotas, and the write test of the Filesystem script. */
    private static final List<String> BOOKKEEPING = List.of("aquota.user", "aquota.group", ".Filesystem_status");

    /** The directory of a file system's data, in subdirectories that exist from its creation on. */
    static final String FILE_DATA = "bstreams";

    /** Looks; refused with the reason when the disk does not answer in time, or answers with an error. */
    static Checked<Storage> look(ServerConfig server, Duration limit) throws InterruptedException {
        return Bounded.run(limit, () -> look(server))
                .orElseGet(() -> Checked.refused(Status.GENERIC_ERROR, noResponse(server, limit)));
    }

    static String noResponse(ServerConfig server, Duration limit) {
        return "the disk under " + server.data() + " and " + server.metadata() + " does not respond within "
                + limit.toMillis() + " ms; check the disk and its paths";
    }

    private static Checked<Storage> look(ServerConfig server) {
        try {
            if (isFilled(Path.of(server.data()))) {
                for (Path directory : fileDataDirectories(server)) {
                    if (!isFilled(directory)) {
                        return Checked.refused(
                                Status.GENERIC_ERROR,
                                "the file data of the storage space is lost: " + directory + " is absent or empty;"
                                        + " the server would run without it, so restore it first");
                    }
                }
            }
            return Checked.of(new Storage(
                    isFilled(Path.of(server.data())),
                    isFilled(Path.of(server.metadata())),
                    List.of(real(Path.of(server.data())), real(Path.of(server.metadata())))));
        } catch (IOException e) {
            return Checked.refused(Status.GENERIC_ERROR, "the storage space cannot be accessed: " + e);
        }
    }

    /** Where the data of each file system that has metadata here must be. */
    static List<Path> fileDataDirectories(ServerConfig server) throws IOException {
        return collections(Path.of(server.metadata())).stream()
                .map(collection ->
                        Path.of(server.data(), collection.getFileName().toString(), FILE_DATA))
                .toList();
    }

    /** A storage space has a directory for each file system, named after its ID in hexadecimal. */
    static List<Path> collections(Path space) throws IOException {
        try (Stream<Path> entries = Files.list(space)) {
            return entries.limit(MAX_LISTED)
                    .filter(entry -> entry.getFileName().toString().matches("[0-9a-f]{8}") && Files.isDirectory(entry))
                    .sorted()
                    .toList();
        } catch (NoSuchFileException | NotDirectoryException e) {
            return List.of();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    static boolean hasDatabase(Path directory) {
        return Files.exists(directory.resolve("storage_attributes.db"));
    }

    static boolean isHousekeeping(Path entry) {
        String name = entry.getFileName().toString();
        return name.equals(LOST_AND_FOUND)
                || name.startsWith(UnfinishedStorage.NAME)
                || name.startsWith(MONITOR_FILE)
                || BOOKKEEPING.contains(name);
    }

    /** The mount points of its directories, except those of the system, which are never empty. */
    List<Path> ownMountPoints(MountTable table) {
        return places.stream()
                .flatMap(place -> table.holding(place.toString()).stream())
                .map(Mount::point)
                .filter(point -> !SYSTEM.contains(point))
                .distinct()
                .map(Path::of)
                .toList();
    }

    /** The mount of a directory, unless the system uses the same file system. Blocks on the disk. */
    static Optional<Mount> ownMount(String directory, MountTable table) {
        return table.holding(real(Path.of(directory)).toString())
                .filter(mount ->
                        table.ofDevice(mount.device()).stream().noneMatch(other -> SYSTEM.contains(other.point())));
    }

    static List<Mount> ownMounts(ServerConfig server, MountTable table) {
        return Stream.of(server.data(), server.metadata())
                .flatMap(directory -> ownMount(directory, table).stream())
                .distinct()
                .toList();
    }

    boolean isWhole() {
        return data && metadata;
    }

    boolean isAbsent() {
        return !data && !metadata;
    }

    private static boolean isFilled(Path directory) throws IOException {
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
            for (Path entry : entries) {
                if (!isHousekeeping(entry)) {
                    return true;
                }
            }
            return false;
        } catch (NoSuchFileException | NotDirectoryException e) {
            return false;
        }
    }

    /** Follows links up to the last directory that exists; what is missing below it is taken literally. */
    private static Path real(Path path) {
        Path missing = Path.of("");
        for (Path existing = path.normalize(); existing != null; existing = existing.getParent()) {
            try {
                return existing.toRealPath().resolve(missing);
            } catch (IOException e) {
                missing = existing.getFileName() == null
                        ? missing
                        : existing.getFileName().resolve(missing);
            }
        }
        return path;
    }

    /** Why the storage space does not lie, or would not lie, on a file system meant for it; empty when it does. */
    Optional<String> wrongMount(MountTable table, String storageMount, String metadataMount) {
        String metadataPlace = places.get(places.size() - 1).toString();
        return wrongMount(places.get(0).toString(), table, "storage_mount", storageMount)
                .or(() -> metadataMount.isEmpty()
                        ? wrongMount(metadataPlace, table, "storage_mount", storageMount)
                        : wrongMount(metadataPlace, table, "metadata_mount", metadataMount));
    }

    private static Optional<String> wrongMount(String place, MountTable table, String parameter, String wantedPoint) {
        Mount holding = table.holding(place).orElse(null);
        if (holding == null) {
            return Optional.of("storage space " + place + " is not on a mounted file system");
        }
        String on = "storage space " + place + " is on " + holding.point() + " (" + holding.source() + ")";
        if (!wantedPoint.isEmpty() && !holding.point().equals(wantedPoint)) {
            return Optional.of(
                    on + ", not on " + parameter + "=" + wantedPoint + ": that is not mounted, or something else"
                            + " is mounted below it; mount the storage there first");
        }
        if (wantedPoint.isEmpty() && SYSTEM.contains(holding.point())) {
            return Optional.of(
                    on + ", a system file system, so the storage is not mounted; mount it first, or set storage_mount="
                            + holding.point() + " if the storage really belongs there");
        }
        return holding.readOnly()
                ? Optional.of(on + ", which is mounted read-only; check the disk, then mount it read-write")
                : Optional.empty();
    }
}
