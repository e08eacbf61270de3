package org.systole.launcher.deploy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.systole.boot.NodePlugins.Origin;
import org.systole.support.TrustedWriters;

/**
 * One plug-in directory as it was seen last. Files whose name begins with a dot or ends in {@code .tmp .part .new ~}
 * are somebody's work in progress. A file that cannot be read as a bundle is complained of only after it has been left
 * alone for a second: it may be on its way here, byte by byte. One thread.
 */
final class Directory {
    private static final Duration LEFT_ALONE = Duration.ofSeconds(1);

    /** A file that keeps changing delays the others for this long at most. */
    private static final Duration LONGEST_ARRIVAL = Duration.ofMinutes(1);

    private static final Pattern UNFINISHED = Pattern.compile(".*(\\.tmp|\\.part|\\.new|~)");

    /** The subdirectory from which the cluster installs jars on all nodes. */
    private static final String CLUSTER_INBOX = "cluster";

    private final Path path;
    private final Origin origin;
    private final LongSupplier nanos;
    private final SortedMap<Path, Seen> seen = new TreeMap<>();

    /** All files, also unfinished ones, and when they began and ceased to change. Null until it has been read. */
    private Map<Path, Stamp> listing;

    private long firstChange;
    private long lastChange;

    /** The files that another user could have written, with the reason. */
    private final SortedMap<Path, String> untrusted = new TreeMap<>();

    /** What came of looking at a file; {@code file} is null if it is no bundle, {@code reason} if it is used. */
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
        noteChanges(present);
        present.keySet().removeIf(file -> !meant(file));
        Map<Path, String> previous = Map.copyOf(untrusted);
        untrusted.clear();
        seen.keySet().retainAll(present.keySet());
        present.forEach((file, stamp) -> {
            violation(file).ifPresent(reason -> untrusted.put(file, reason));
            Seen before = seen.get(file);
            if (before == null
                    || !before.stamp().equals(stamp)
                    || !Objects.equals(previous.get(file), untrusted.get(file))) {
                seen.put(file, read(file, stamp));
            }
        });
    }

    private void noteChanges(Map<Path, Stamp> present) {
        if (!present.equals(listing)) {
            long now = nanos.getAsLong();
            if (listing == null || now - lastChange > 2 * LEFT_ALONE.toNanos()) {
                firstChange = now;
            }
            lastChange = now;
            listing = Map.copyOf(present);
        }
    }

    /** Whether the directory has been read. */
    boolean isKnown() {
        return listing != null;
    }

    /** Whether no file has changed for this long, or for longer if a jar is incomplete. */
    boolean isSettled(Duration quiet) {
        long now = nanos.getAsLong();
        return now - lastChange
                        >= quiet.plus(hasDamagedJar() ? LEFT_ALONE : Duration.ZERO)
                                .toNanos()
                || now - firstChange >= LONGEST_ARRIVAL.toNanos();
    }

    /** Whether a jar is there whose symbolic name is unknown. */
    boolean hasDamagedJar() {
        return seen.entrySet().stream()
                .anyMatch(entry -> entry.getValue().file() == null
                        && entry.getKey().toString().endsWith(".jar"));
    }

    private boolean isSettings(Path file) {
        return origin == Origin.LOCAL && file.toString().endsWith(SettingsFile.SUFFIX);
    }

    /** Shipped plug-ins are as trustworthy as the code that would check them. */
    private Optional<String> violation(Path file) {
        try {
            return origin == Origin.SHIPPED ? Optional.empty() : TrustedWriters.NODE.violation(file);
        } catch (IOException e) {
            return Optional.of("its owner and mode cannot be read: " + e);
        }
    }

    private SortedMap<Path, Stamp> present() throws IOException {
        SortedMap<Path, Stamp> present = new TreeMap<>();
        if (origin == Origin.CLUSTER && seen.isEmpty() && Files.notExists(path)) {
            return present; // created with the first plug-in of the cluster
        }
        if (origin == Origin.LOCAL && seen.isEmpty() && Files.notExists(path)) {
            return present; // a read-only boot image need not have it
        }
        try (Stream<Path> entries = Files.list(path)) {
            for (Path file : entries.filter(entry -> !isInbox(entry)).toList()) {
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

    private static boolean meant(Path file) {
        String name = file.getFileName().toString();
        return !name.startsWith(".") && !UNFINISHED.matcher(name).matches();
    }

    private static boolean isInbox(Path file) {
        return file.endsWith(CLUSTER_INBOX) && Files.isDirectory(file);
    }

    private Seen read(Path file, Stamp stamp) {
        if (untrusted.containsKey(file)) {
            String reason = "is not trusted, because " + untrusted.get(file);
            return new Seen(stamp, nanos.getAsLong(), bundle(file, stamp).orElse(null), reason);
        }
        if (isSettings(file)) {
            return new Seen(stamp, nanos.getAsLong(), SettingsFile.describe(file, stamp), null);
        }
        if (!file.toString().endsWith(".jar")) {
            return new Seen(
                    stamp,
                    nanos.getAsLong(),
                    null,
                    AcceptedFiles.reason(file).orElse("is not named *.jar or *" + SettingsFile.SUFFIX));
        }
        try {
            return new Seen(stamp, nanos.getAsLong(), PlugInFile.read(file, stamp, origin), null);
        } catch (PlugInFile.NotABundle e) {
            return new Seen(stamp, nanos.getAsLong(), null, e.getMessage());
        }
    }

    private Optional<PlugInFile> bundle(Path file, Stamp stamp) {
        if (isSettings(file)) {
            return Optional.of(SettingsFile.describe(file, stamp));
        }
        try {
            return file.toString().endsWith(".jar")
                    ? Optional.of(PlugInFile.read(file, stamp, origin))
                    : Optional.empty();
        } catch (PlugInFile.NotABundle e) {
            return Optional.empty();
        }
    }

    /** The bundles and settings that can be deployed. */
    List<PlugInFile> plugIns() {
        return bundles(true);
    }

    /** The bundles that must not be deployed, because another user could have written them. */
    List<PlugInFile> untrustedPlugIns() {
        return bundles(false);
    }

    private List<PlugInFile> bundles(boolean trusted) {
        return seen.values().stream()
                .filter(look -> look.file() != null && trusted == (look.reason() == null))
                .map(Seen::file)
                .toList();
    }

    /** A file that is not a bundle, or is not trusted. Only the latter has a symbolic name. */
    record Rejected(Path path, Stamp stamp, Origin origin, Optional<String> symbolicName, String problem) {}

    /** The files that are not used and have been unchanged for a second. */
    List<Rejected> rejected() {
        List<Rejected> rejected = new ArrayList<>();
        long now = nanos.getAsLong();
        seen.forEach((file, look) -> {
            if (look.reason() != null && now - look.since() >= LEFT_ALONE.toNanos()) {
                String problem = PlugInFile.shortName(file, origin) + " is not used: it " + look.reason();
                Optional<String> name = Optional.ofNullable(look.file()).map(PlugInFile::symbolicName);
                rejected.add(new Rejected(file, look.stamp(), origin, name, problem));
            }
        });
        return rejected;
    }

    /** Whether the file exists but cannot be used, for example because it is incomplete. */
    boolean isUnreadable(Path file) {
        Seen look = seen.get(file);
        return look != null && look.reason() != null;
    }
}
