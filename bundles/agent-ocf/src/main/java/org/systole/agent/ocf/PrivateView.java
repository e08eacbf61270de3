package org.systole.agent.ocf;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.systole.api.linux.KernelFile;
import org.systole.api.linux.Mount;
import org.systole.api.linux.MountTable;
import org.systole.api.process.Command;
import org.systole.api.process.Command.Completed;

/**
 * A view of this machine's file systems whose changes are discarded, for the validation of a script.
 *
 * <p>Each mount is bound read-only, and covered by an overlay where the kernel permits one. See decision 0055.
 *
 * @param mounts the visible mounts by their mount point, so that a parent precedes its children
 * @param sockets the paths of listening Unix sockets, which cannot be reached through an overlay
 */
record PrivateView(SortedMap<String, Mount> mounts, List<String> sockets) {
    /** An empty directory of every kernel, so that not even a mount point has to be created. */
    private static final String SCRATCH = "/proc/driver";

    /** The script prints this line when the view is complete, before the agent runs. */
    private static final String READY = "systole-view-ready\n";

    private static final String SCRIPT = script();
    private static final Set<String> WITHOUT_OVERLAY = Set.of("devpts", "mqueue", "hugetlbfs", "nsfs", "rpc_pipefs");

    /** The flag of a listening socket in {@code /proc/net/unix}. */
    private static final String LISTENING = "00010000";

    static PrivateView ofThisMachine() {
        return of(MountTable.read(), KernelFile.text(Path.of("/proc/net/unix")).orElse(""));
    }

    /** Takes the sockets from the text of {@code /proc/net/unix}. */
    static PrivateView of(MountTable table, String unixSockets) {
        SortedMap<String, Mount> mounts = new TreeMap<>();
        table.mounts().forEach(mount -> mounts.put(mount.point(), mount));
        // Looking at an automount point would mount it.
        mounts.values().removeIf(mount -> mount.fsType().equals("autofs") || isBelow(mount, "/proc"));
        return new PrivateView(
                mounts,
                unixSockets
                        .lines()
                        .map(line -> line.split(" +", 8))
                        .filter(fields -> fields.length == 8 && fields[3].equals(LISTENING))
                        .map(fields -> fields[7])
                        .filter(path -> path.startsWith("/"))
                        .distinct()
                        .toList());
    }

    private static String script() {
        try (InputStream stream = PrivateView.class.getResourceAsStream("private-view.sh")) {
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isBelow(Mount mount, String directory) {
        return (mount.point() + "/").startsWith(directory + "/");
    }

    /** The options of an overlay cannot name every path. */
    private static boolean getsOverlay(Mount mount) {
        return (!mount.readOnly() || mount.point().equals("/"))
                && !WITHOUT_OVERLAY.contains(mount.fsType())
                && !isBelow(mount, "/sys")
                && mount.point().matches("[^,:\"\\\\\\p{Cntrl}]*");
    }

    /** Runs one action of a script in this view. The Filesystem agent recognizes it by the word private-view. */
    Command command(Path script, String action) {
        Stream<String> overlaid =
                mounts.values().stream().filter(PrivateView::getsOverlay).map(Mount::point);
        return Command.of("unshare", "--mount", "--propagation=private", "--pid", "--fork", "--kill-child")
                .and("/bin/sh", "-c", SCRIPT, "private-view", SCRATCH, script.toString(), action)
                .and(overlaid.toArray(String[]::new))
                // systemctl rejects its direct connection from another PID namespace.
                .environment(Map.of("SYSTEMCTL_FORCE_BUS", "1"))
                .input(fstab());
    }

    String fstab() {
        StringBuilder lines = new StringBuilder();
        for (Mount mount : mounts.values()) {
            String point = mount.point();
            lines.append(readOnly(point));
            if (getsOverlay(mount)) {
                String layers = SCRATCH + "/layers" + point;
                lines.append(line(
                        "systole-view",
                        point,
                        "overlay",
                        "lowerdir=%s,upperdir=%s/.systole-upper,workdir=%2$s/.systole-work".formatted(point, layers)));
            }
        }
        sockets.forEach(socket -> lines.append(readOnly(socket)));
        return lines.append(line("proc", "/proc", "proc", "ro")).toString();
    }

    private static String readOnly(String path) {
        return line(path, path, "none", "bind,ro");
    }

    private static String line(String source, String point, String type, String options) {
        return String.join(" ", escaped(source), escaped(SCRATCH + "/view" + point), type, escaped(options)) + "\n";
    }

    private static String escaped(String field) {
        return field.replace("\\", "\\134")
                .replace(" ", "\\040")
                .replace("\t", "\\011")
                .replace("\n", "\\012");
    }

    /** Why the result of {@link #command} is not the script's judgment; empty if it is. */
    static Optional<String> obstacle(Completed completed) {
        if (!completed.out().startsWith(READY)) {
            String cause = completed.timedOut()
                    ? "a file system did not respond in time"
                    : completed.err().strip().lines().findFirst().orElse(completed.summary());
            return Optional.of("a script validates only in a private view of the file system, which needs root,"
                    + " unshare and overlayfs: " + cause);
        }
        // The overlay copies a file that is opened for writing, such as a large log file.
        return !completed.ok() && (completed.out() + completed.err()).contains("No space left on device")
                ? Optional.of("the script writes to files that are too large for its private view of the file system")
                : Optional.empty();
    }

    /** The result of {@link #command} as that of the script alone. */
    static Completed unwrapped(Completed completed, Command script) {
        return new Completed(
                script.words(),
                completed.exit(),
                completed.out().substring(READY.length()),
                completed.err(),
                completed.timedOut(),
                completed.abandoned(),
                completed.took(),
                completed.evidence());
    }
}
