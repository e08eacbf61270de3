package org.systole.launcher.deploy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.systole.boot.NodePlugins.Origin;

/**
 * One plug-in directory as it was seen last. Files whose name begins with a dot or ends in {@code .tmp .part .new ~}
 * are somebody's work in progress. A file that cannot be read as a bundle is complained of only after it has been left
 * alone for a second: it may be on its way here, byte by byte. One thread.
 */
final class Directory {
    private static final Duration LEFT_ALONE = Duration.ofSeconds(1);
    private static final Pattern UNFINISHED = Pattern.compile(".*(\\.tmp|\\.part|\\.new|~)");

    /** The subdirectory from which the cluster installs jars on all nodes. */
    private static final String CLUSTER_INBOX = "cluster";

    private final Path path;
    private final Origin origin;
    private final LongSupplier nanos;
    private final SortedMap<Path, Seen> seen = new TreeMap<>();
    private final SortedMap<Path, Stamp> settings = new TreeMap<>();

    /** What came of looking at a file; {@code file} or {@code reason} is null. */
    private record Seen(Stamp stamp, long since, PlugInFile file, String reason) {}

    /** @param nanos elapsed time */
    Directory(Path path, Origin origin, LongSupplier nanos) {
        this.path = path;
        this.origin = origin;
        this.nanos = nanos;
    }

    Path path() {
        return path;
    }

    /**
     * Looks again. A directory that is not there at all is a fault of the machine, not a wish to remove everything:
     * what was seen last stays.
     */
    void look() throws IOException {
        SortedMap<Path, Stamp> present = present();
        settings.clear();
        present.forEach((file, stamp) -> {
            if (origin == Origin.LOCAL && file.toString().endsWith(ConfigurationFiles.SUFFIX)) {
                settings.put(file, stamp);
            }
        });
        present.keySet().removeAll(settings.keySet());
        seen.keySet().retainAll(present.keySet());
        present.forEach((file, stamp) -> {
            Seen before = seen.get(file);
            if (before == null || !before.stamp().equals(stamp)) {
                seen.put(file, read(file, stamp));
            }
        });
    }

    private SortedMap<Path, Stamp> present() throws IOException {
        SortedMap<Path, Stamp> present = new TreeMap<>();
        if (origin == Origin.CLUSTER && seen.isEmpty() && Files.notExists(path)) {
            return present; // created with the first plug-in of the cluster
        }
        try (Stream<Path> entries = Files.list(path)) {
            for (Path file : entries.filter(this::meant).toList()) {
                try {
                    present.put(file, Stamp.of(file));
                } catch (NoSuchFileException e) {
                    present.remove(file); // removed since it was listed, or a link that leads nowhere
                }
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        return present;
    }

    private boolean meant(Path file) {
        String name = file.getFileName().toString();
        return !name.startsWith(".")
                && !UNFINISHED.matcher(name).matches()
                && !(name.equals(CLUSTER_INBOX) && Files.isDirectory(file));
    }

    private Seen read(Path file, Stamp stamp) {
        if (!file.toString().endsWith(".jar")) {
            return new Seen(
                    stamp,
                    nanos.getAsLong(),
                    null,
                    AcceptedJars.reason(file).orElse("is not named *.jar or *" + ConfigurationFiles.SUFFIX));
        }
        try {
            return new Seen(stamp, nanos.getAsLong(), PlugInFile.read(file, stamp, origin), null);
        } catch (PlugInFile.NotABundle e) {
            return new Seen(stamp, nanos.getAsLong(), null, e.getMessage());
        }
    }

    /** The files that can be deployed. */
    List<PlugInFile> plugIns() {
        return seen.values().stream()
                .map(Seen::file)
                .filter(java.util.Objects::nonNull)
                .toList();
    }

    /** The {@code .cfg} files. */
    SortedMap<Path, Stamp> settings() {
        return Collections.unmodifiableSortedMap(settings);
    }

    /** A file that is not a bundle. */
    record Rejected(Path path, Stamp stamp, Origin origin, String problem) {}

    /** The files that are not bundles and have been unchanged for a second. */
    List<Rejected> rejected() {
        List<Rejected> rejected = new ArrayList<>();
        long now = nanos.getAsLong();
        seen.forEach((file, look) -> {
            if (look.reason() != null && now - look.since() >= LEFT_ALONE.toNanos()) {
                String problem = PlugInFile.shortName(file, origin) + " is not used: it " + look.reason();
                rejected.add(new Rejected(file, look.stamp(), origin, problem));
            }
        });
        return rejected;
    }

    /** Whether the file exists but is not a bundle, for example because it is incomplete. */
    boolean isUnreadable(Path file) {
        Seen look = seen.get(file);
        return look != null && look.reason() != null;
    }
}
