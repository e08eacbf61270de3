package org.systole.launcher.deploy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.boot.NodePlugins.Origin;
import org.systole.boot.NodePlugins.State;
import org.systole.support.BootId;

/**
 * Remembers the jars during whose activation the process died. A marker file exists for the time of each activation, so
 * the markers that a start finds are those of the previous process. They are not synced: a power failure is not the
 * plug-in's fault. One may reach the disk anyway, so a local jar's marker also has the boot ID, and the jar gets one
 * more attempt after a reboot. The rollout does that for cluster jars. Thread-safe.
 */
final class Quarantine {
    private static final Logger log = LoggerFactory.getLogger(Quarantine.class);

    private static final String LOCAL = "local-";
    private static final String CLUSTER = "cluster-";

    private final Optional<Path> directory;
    /** The symbolic names of quarantined jars, by the name of the marker. */
    private final Map<String, String> quarantined = new HashMap<>();

    private final Set<String> inProgress = new HashSet<>();
    private final Set<String> interruptedByReboot = new HashSet<>();
    private final String boot;
    private boolean closed;

    Quarantine(Optional<Path> directory) {
        this(directory, currentBoot());
    }

    Quarantine(Optional<Path> directory, String boot) {
        this.directory = directory;
        this.boot = boot;
        directory.filter(Files::isDirectory).ifPresent(this::read);
    }

    private static String currentBoot() {
        try {
            return BootId.read(Path.of("/proc"));
        } catch (IOException e) {
            return "unknown"; // every marker then counts
        }
    }

    private void read(Path markers) {
        try (Stream<Path> files = Files.list(markers)) {
            files.toList().forEach(this::readMarker);
        } catch (IOException e) {
            warn(e);
        }
    }

    private void readMarker(Path file) {
        String marker = file.getFileName().toString();
        try {
            String[] lines = new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
                    .strip()
                    .split("\n", 2);
            boolean hasBoot = lines.length == 2;
            // A power failure can also leave an empty file.
            if (marker.startsWith(LOCAL) && (hasBoot ? !lines[1].equals(boot) : lines[0].isEmpty())) {
                interruptedByReboot.add(marker);
                delete(marker);
                return;
            }
            quarantined.put(marker, lines[0]);
            if (hasBoot) {
                Files.writeString(file, lines[0]); // the quarantine outlasts a reboot
            }
        } catch (IOException e) {
            warn(e);
        }
    }

    /** The marker of a local file includes its modification time, so that {@code touch} releases the file. */
    private static String marker(PlugInFile file) {
        return file.origin() == Origin.LOCAL
                ? LOCAL + file.sha256() + "-" + file.stamp().modified().toMillis()
                : CLUSTER + file.sha256();
    }

    synchronized Optional<Failure> failure(PlugInFile file) {
        if (!quarantined.containsKey(marker(file))) {
            return Optional.empty();
        }
        String remedy = file.origin() == Origin.LOCAL
                ? "replace the file, or touch it to try again"
                : "install another version, or remove the plug-in and install it again";
        return Optional.of(new Failure(
                State.QUARANTINED, "the node's process ended while activating it; " + remedy, Failure.Retry.NEVER));
    }

    synchronized void begin(PlugInFile file) {
        if (directory.isEmpty() || closed) {
            return;
        }
        try {
            inProgress.add(marker(file));
            boolean retry = file.origin() == Origin.LOCAL && !interruptedByReboot.contains(marker(file));
            Files.writeString(
                    Files.createDirectories(directory.get()).resolve(marker(file)),
                    file.symbolicName() + (retry ? "\n" + boot : ""));
        } catch (IOException e) {
            warn(e);
        }
    }

    synchronized void end(PlugInFile file) {
        if (!closed && inProgress.remove(marker(file))) {
            delete(marker(file));
        }
    }

    /** Releases the local jars that are no longer among the files. */
    synchronized void retainLocal(Collection<PlugInFile> files) {
        if (!quarantined.isEmpty()) {
            Set<String> present = files.stream().map(Quarantine::marker).collect(Collectors.toSet());
            release((marker, name) -> marker.startsWith(LOCAL) && !present.contains(marker));
        }
    }

    synchronized void releaseCluster(String symbolicName) {
        release((marker, name) -> marker.startsWith(CLUSTER) && name.equals(symbolicName));
    }

    private void release(BiPredicate<String, String> which) {
        Map.copyOf(quarantined).forEach((marker, name) -> {
            if (which.test(marker, name)) {
                quarantined.remove(marker);
                delete(marker);
            }
        });
    }

    /**
     * The process is ending; only the first call counts.
     *
     * @param blameActivations whether the jars being activated are quarantined at the next start
     */
    synchronized void close(boolean blameActivations) {
        if (!closed && !blameActivations) {
            inProgress.forEach(this::delete);
        }
        closed = true;
    }

    private void delete(String marker) {
        try {
            Files.deleteIfExists(directory.orElseThrow().resolve(marker));
        } catch (IOException e) {
            warn(e);
        }
    }

    private void warn(IOException e) {
        log.warn("SY-1020 Cannot use the quarantine markers in {}: {}", directory.orElseThrow(), e.toString());
    }
}
