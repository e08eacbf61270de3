package org.systole.agent.filesystem;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.systole.api.linux.Mount;
import org.systole.api.linux.MountTable;
import org.systole.api.linux.ProcessId;
import org.systole.api.linux.ProcessTable;
import org.systole.api.process.Bounded;
import org.systole.api.process.Command;
import org.systole.api.process.CommandRunner;

/**
 * Finds who keeps a mount busy, through {@code /proc}: working directories, roots, programs, open files, mapped files.
 * A path only makes a process a candidate: the same path may lie underneath the mount, or in a container. This process
 * does not touch the file system, because it may not answer.
 */
final class Holders {
    /** Reading a process's maps can wait for a lock that a process stuck in the kernel holds. */
    private static final Duration MAPS_LIMIT = Duration.ofSeconds(3);

    /** Opens each link in a process of its own, and prints it with the id of its mount, or with 0. */
    private static final String MOUNT_IDS = """
            for link; do
                { while read -r key id; do
                    if [ "$key" = mnt_id: ]; then echo "$link $id"; fi
                  done < /proc/self/fdinfo/3
                } 3< "/proc/$link" || echo "$link 0" &
            done
            wait
            """;

    private static final Duration OPEN_LIMIT = Duration.ofSeconds(3);

    private final ProcessTable processes;
    private final CommandRunner commands;
    private final Mount mount;

    Holders(ProcessTable processes, CommandRunner commands, Mount mount) {
        this.processes = processes;
        this.commands = commands;
        this.mount = mount;
    }

    /**
     * A process that holds the mount.
     *
     * @param by what of it does: {@code cwd}, {@code root}, {@code exe}, {@code fd/3}, {@code maps}
     * @param mayBeKilled false for this very process and for the first process of the node
     */
    record Holder(ProcessId id, String name, char state, String by, boolean mayBeKilled) {
        @Override
        public String toString() {
            return "process " + id + " (" + name + ", through its " + by + (state == 'D' ? ", stuck in the kernel" : "")
                    + ")";
        }
    }

    List<Holder> find() throws InterruptedException {
        List<Holder> holders = new ArrayList<>();
        List<ProcessTable.Stat> others = new ArrayList<>();
        Map<Long, String> links = links();
        for (long pid : processes.pids()) {
            Optional<ProcessTable.Stat> stat = processes.stat(pid).filter(found -> found.state() != 'Z');
            Optional<String> by = stat.isEmpty()
                    ? Optional.empty()
                    : Optional.ofNullable(links.get(pid)).or(() -> openFile(pid));
            stat.filter(found -> by.isEmpty()).ifPresent(others::add);
            stat.filter(found -> by.isPresent()).ifPresent(found -> holders.add(holder(found, by.get())));
        }
        if (holders.isEmpty()) {
            Bounded.run(MAPS_LIMIT, () -> mapping(others)).ifPresent(holders::addAll);
        }
        return holders;
    }

    private List<Holder> mapping(List<ProcessTable.Stat> candidates) {
        return candidates.stream()
                .filter(stat -> maps(stat.id().pid()))
                .map(stat -> holder(stat, "maps"))
                .toList();
    }

    private static Holder holder(ProcessTable.Stat stat, String by) {
        long pid = stat.id().pid();
        boolean mayBeKilled = pid != 1 && pid != ProcessHandle.current().pid();
        return new Holder(stat.id(), stat.name(), stat.state(), by, mayBeKilled);
    }

    /** The first of {@code cwd}, {@code root} and {@code exe} that leads into the mount, by process. */
    private Map<Long, String> links() throws InterruptedException {
        List<Link> candidates = new ArrayList<>();
        for (long pid : processes.pids()) {
            for (String name : List.of("cwd", "root", "exe")) {
                if (processes.link(pid, name).filter(this::isInside).isPresent()) {
                    candidates.add(new Link(pid, name));
                }
            }
        }
        Map<Long, String> links = new TreeMap<>();
        if (candidates.isEmpty()) {
            return links;
        }
        Command.Completed opened = commands.run(
                Command.of("sh", "-c", MOUNT_IDS, "sh")
                        .and(candidates.stream().map(Link::path).toArray(String[]::new)),
                OPEN_LIMIT);
        candidates.stream()
                .filter(link -> leadsIntoMount(link, opened))
                .forEach(link -> links.putIfAbsent(link.pid(), link.name()));
        return links;
    }

    private record Link(long pid, String name) {
        String path() {
            return pid + "/" + name;
        }
    }

    /** A link that cannot be opened in time, or at all, is on the mount that no longer works. */
    private boolean leadsIntoMount(Link link, Command.Completed opened) {
        Optional<String> id = opened.out()
                .lines()
                .filter(line -> line.startsWith(link.path() + " "))
                .map(line -> line.substring(link.path().length() + 1))
                .findFirst();
        Set<String> ids = mountIds(link.pid());
        if (id.isEmpty() || id.get().equals("0")) {
            return !ids.isEmpty() && (id.isEmpty() ? opened.timedOut() : isBroken(link, opened));
        }
        return isThisMount(id.get()) || ids.contains(id.get());
    }

    private static boolean isBroken(Link link, Command.Completed opened) {
        return opened.err()
                .lines()
                .filter(line -> line.contains("/proc/" + link.path() + ":"))
                .anyMatch(line -> line.matches(".*(Input/output error|Stale file handle|not connected|Host is down)"));
    }

    /** The mount, or its copies in the namespace of this process; an unmount propagates to those. */
    private Set<String> mountIds(long pid) {
        return processes
                .text(pid, "mountinfo")
                .orElse("")
                .lines()
                .filter(line -> line.startsWith(mount.id() + " ") || line.matches(".* (shared|master):[0-9]+ .*"))
                .flatMap(line -> MountTable.parse(line).mounts().stream())
                .filter(copy -> copy.id() == mount.id()
                        || copy.device().equals(mount.device())
                                && copy.root().equals(mount.root())
                                && copy.point().equals(mount.point()))
                .map(copy -> Integer.toString(copy.id()))
                .collect(Collectors.toSet());
    }

    private boolean isInside(String path) {
        return mount.covers(
                path.endsWith(" (deleted)") ? path.substring(0, path.length() - " (deleted)".length()) : path);
    }

    /** The kernel names the mount of every open file; the path alone could lead through another mount. */
    private Optional<String> openFile(long pid) {
        for (String name : processes.names(pid, "fd")) {
            Optional<String> path = processes.link(pid, "fd/" + name).filter(target -> target.startsWith("/"));
            Optional<String> id = path.flatMap(target -> processes.text(pid, "fdinfo/" + name))
                    .flatMap(info -> info.lines()
                            .filter(line -> line.startsWith("mnt_id:"))
                            .findFirst())
                    .map(line -> line.substring("mnt_id:".length()).strip());
            if (id.isPresent()
                    && (isThisMount(id.get())
                            || isInside(path.get()) && mountIds(pid).contains(id.get()))) {
                return Optional.of("fd/" + name);
            }
        }
        return Optional.empty();
    }

    private boolean isThisMount(String id) {
        return id.equals(Integer.toString(mount.id()));
    }

    /** The fourth field is the device number, in hexadecimal. */
    private boolean maps(long pid) {
        String device = Arrays.stream(mount.device().split(":", -1))
                .map(number -> "%02x".formatted(Integer.parseInt(number)))
                .collect(Collectors.joining(":", " ", " "));
        return processes.text(pid, "maps").orElse("").lines().anyMatch(line -> {
                    int path = line.indexOf('/');
                    return path > 0 && line.substring(0, path).contains(device) && isInside(line.substring(path));
                })
                && !mountIds(pid).isEmpty();
    }

    /** What messages say of a mount that is busy. */
    static String shown(List<Holder> holders) {
        return holders.isEmpty()
                ? "no visible process uses it; a loop device, a swap file, an NFS export or another mount"
                        + " namespace may be using it"
                : holders.stream().map(Holder::toString).collect(Collectors.joining(", "));
    }
}
