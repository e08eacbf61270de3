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
    private static final Pattern UNFINISHED = Pattern.compile(".*(\\.tmp|\\.part|\\.new|~)");

    /** The subdirectory from which the cluster installs jars on all nodes. */
    private static final String CLUSTER_INBOX = "cluster";

    private final Path path;
    private final Origin origin;
    private final LongSupplier nanos;
    private final SortedMap<Path, Seen> seen = new TreeMap<>();
    private final SortedMap<Path, Stamp> settings = new TreeMap<>();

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
        Map<Path, String> previous = Map.copyOf(untrusted);
        untrusted.clear();
        settings.keySet().retainAll(present.keySet());
        seen.keySet().retainAll(present.keySet());
        present.forEach((file, stamp) -> {
            violation(file).ifPresent(reason -> untrusted.put(file, reason));
            if (isSettings(file) && !untrusted.containsKey(file)) {
                settings.put(file, stamp);
                seen.remove(file);
                return;
            }
            // Untrusted settings keep their previous stamp, so they are not read again.
            Seen before = seen.get(file);
            if (before == null
                    || !before.stamp().equals(stamp)
                    || !Objects.equals(previous.get(file), untrusted.get(file))) {
                seen.put(file, read(file, stamp));
            }
        });
    }

    private boolean isSettings(Path file) {
        return origin == Origin.LOCAL && file.toString().endsWith(ConfigurationFiles.SUFFIX);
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
        if (origin == Origin.LOCAL && seen.isEmpty() && settings.isEmpty() && Files.notExists(path)) {
            return present; // a read-only boot image need not have it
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
        if (untrusted.containsKey(file)) {
            String reason = "is not trusted, because " + untrusted.get(file);
            return new Seen(stamp, nanos.getAsLong(), bundle(file, stamp).orElse(null), reason);
        }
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

    private Optional<PlugInFile> bundle(Path file, Stamp stamp) {
        try {
            return file.toString().endsWith(".jar")
                    ? Optional.of(PlugInFile.read(file, stamp, origin))
                    : Optional.empty();
        } catch (PlugInFile.NotABundle e) {
            return Optional.empty();
        }
    }

    /** The files that can be deployed. */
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

    /** The {@code .cfg} files. */
    SortedMap<Path, Stamp> settings() {
        return Collections.unmodifiableSortedMap(settings);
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
