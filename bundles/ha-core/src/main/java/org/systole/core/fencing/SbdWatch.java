package org.systole.core.fencing;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * On which disks {@code sbd} watches this machine: read off the titles of its processes, {@code sbd: watcher: DISK -
 * slot: N - uuid: UUID}. Counts only while one of them holds the machine's watchdog open, as without it nothing happens
 * when they hang.
 */
public final class SbdWatch {
    private static final Pattern WATCHER =
            Pattern.compile("sbd: watcher: (.*) - slot: \\d+ - uuid: ([0-9A-Za-z-]+)\\s*");

    private final Path processes;

    SbdWatch(Path processes) {
        this.processes = processes;
    }

    public static SbdWatch local() {
        return new SbdWatch(Path.of("/proc"));
    }

    /** The uuids in the headers of those disks. */
    public SortedSet<String> disks() {
        return watched(2);
    }

    /** The paths of those disks, as the daemon was given them. */
    public SortedSet<String> paths() {
        return watched(1);
    }

    private SortedSet<String> watched(int group) {
        SortedSet<String> disks = new TreeSet<>();
        boolean guarded = false;
        try (DirectoryStream<Path> all = Files.newDirectoryStream(processes, "[0-9]*")) {
            for (Path process : all) {
                String title = title(process);
                if (title.startsWith("sbd: ")) {
                    Matcher watcher = WATCHER.matcher(title);
                    if (watcher.matches()) {
                        disks.add(watcher.group(group));
                    }
                    guarded |= holdsWatchdog(process);
                }
            }
        } catch (IOException | DirectoryIteratorException e) {
            // What cannot be seen is not claimed.
            return new TreeSet<>();
        }
        return guarded ? disks : new TreeSet<>();
    }

    /** The same, each as {@code boot:disk}, so that a report from an earlier boot does not count. */
    public SortedSet<String> disksInBoot(String boot) {
        SortedSet<String> tagged = new TreeSet<>();
        disks().forEach(disk -> tagged.add(boot + ":" + disk));
        return tagged;
    }

    private static String title(Path process) {
        try {
            return new String(Files.readAllBytes(process.resolve("cmdline")), StandardCharsets.UTF_8)
                    .replaceFirst("(?s)\0.*", "");
        } catch (IOException e) {
            // It has just ended.
            return "";
        }
    }

    private static boolean holdsWatchdog(Path process) {
        try (DirectoryStream<Path> open = Files.newDirectoryStream(process.resolve("fd"))) {
            for (Path file : open) {
                if (target(file).matches("/dev/watchdog\\d*")) {
                    return true;
                }
            }
            return false;
        } catch (IOException | DirectoryIteratorException e) {
            // It has just ended, or this node may not look.
            return false;
        }
    }

    private static String target(Path link) {
        try {
            return Files.readSymbolicLink(link).toString();
        } catch (IOException e) {
            // It was just closed.
            return "";
        }
    }
}
