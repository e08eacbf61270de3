package org.systole.agent.podman;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.systole.api.linux.ProcessId;
import org.systole.api.linux.ProcessTable;

/**
 * Finds the processes of one container in {@code /proc}, without podman. Each container has a supervisor, conmon, whose
 * arguments hold the container's name and ID. Its other processes show the ID in their control group or their mounts.
 */
final class ContainerProcesses {
    private static final Pattern CGROUP = Pattern.compile("/libpod-(?:payload-)?([0-9a-f]{64})");
    private static final Pattern MOUNT =
            Pattern.compile("/([0-9a-f]{64})/userdata/\\.containerenv\\S* /run/\\.containerenv ");
    private static final int SHORT_ID = 12;

    private final ProcessTable table;
    private final long self = ProcessHandle.current().pid();
    private final ContainerNames names;
    private final String name;
    private final Set<String> ids = new HashSet<>();
    private final Set<String> unrelatedIds = new HashSet<>();
    private final Set<ProcessId> seen = new LinkedHashSet<>();

    /**
     * One reading of the process table.
     *
     * @param main the container's first process, if its conmon is alive
     * @param inside all processes in the container
     * @param all those, and the processes of conmon and podman that could still start it
     * @param unnamed a process for the ID of each container that has lost its conmon and whose name is unknown
     */
    record Snapshot(List<ProcessId> main, List<ProcessId> inside, List<ProcessId> all, Map<String, Long> unnamed) {}

    ContainerProcesses(ProcessTable table, ContainerNames names, String name) {
        this.table = table;
        this.names = names;
        this.name = name;
    }

    /** The container with this ID is the resource, even if its conmon is gone. */
    void include(String id) {
        ids.add(id);
    }

    /** The container with this ID only shares the resource's name. */
    void exclude(String id) {
        unrelatedIds.add(id);
    }

    /** A process stays in later snapshots until it is dead, because it loses its namespaces before its files. */
    Snapshot read() {
        List<ProcessTable.Stat> processes = table.pids().stream()
                .flatMap(pid -> table.stat(pid).stream())
                .filter(process -> process.state() != 'Z' || table.lives(process.id()))
                .toList();
        Set<String> supervised = new HashSet<>();
        Map<Long, String> conmons = new HashMap<>();
        for (ProcessTable.Stat process : processes) {
            if (process.name().equals("conmon")) {
                List<String> words = table.commandLine(process.id().pid());
                String id = option(words, "-c");
                // The conmon of "podman exec" has another value for -u.
                if (id.equals(option(words, "-u"))) {
                    supervised.add(id);
                    if (isPeer(process.id().pid())) {
                        names.add(id, option(words, "-n"));
                        if (isOwn(id)) {
                            conmons.put(process.id().pid(), id);
                            seen.add(process.id());
                        }
                    }
                }
            }
        }
        return classify(processes, conmons, supervised);
    }

    private boolean isOwn(String id) {
        if (names.of(id).contains(name) && !unrelatedIds.contains(id)) {
            ids.add(id);
        }
        return ids.contains(id);
    }

    private Snapshot classify(List<ProcessTable.Stat> processes, Map<Long, String> conmons, Set<String> supervised) {
        List<ProcessId> main = new ArrayList<>();
        Map<ProcessId, String> inside = new LinkedHashMap<>();
        Map<String, Long> unnamed = new TreeMap<>();
        Map<String, Optional<String>> idByNamespace = new HashMap<>();
        Optional<String> ownNamespace = table.link(self, "ns/mnt");
        Optional<String> ownId = containerId(self, idByNamespace);
        for (ProcessTable.Stat process : processes) {
            long pid = process.id().pid();
            String idOfParent = conmons.isEmpty() ? null : conmons.get(parent(pid));
            boolean isMain = idOfParent != null;
            // The program in the container may be podman too.
            if (process.name().equals("podman")
                    && containerId(pid, idByNamespace).filter(this::isOwn).isEmpty()
                    && (isMain || startsContainer(pid))) {
                seen.add(process.id());
            } else if (isMain) {
                main.add(process.id());
                inside.put(process.id(), idOfParent);
            } else if (!table.link(pid, "ns/mnt").equals(ownNamespace)) {
                Optional<String> id = containerId(pid, idByNamespace)
                        .filter(found -> !ownId.equals(Optional.of(found)))
                        .or(() -> names.containerOf(process.id()));
                if (id.filter(this::isOwn).isPresent()) {
                    inside.put(process.id(), id.get());
                } else if (id.isPresent()
                        && !supervised.contains(id.get())
                        && names.of(id.get()).isEmpty()
                        && sharesNamespace(pid, "user")) {
                    unnamed.putIfAbsent(id.get(), pid);
                }
            }
        }
        seen.addAll(inside.keySet());
        inside.keySet().stream()
                .min(Comparator.comparingLong(ProcessId::startTicks).thenComparingLong(ProcessId::pid))
                .ifPresent(oldest -> names.addProcess(inside.get(oldest), oldest));
        return new Snapshot(
                main,
                List.copyOf(inside.keySet()),
                seen.stream().filter(table::lives).toList(),
                unnamed);
    }

    private Optional<String> containerId(long pid, Map<String, Optional<String>> idByNamespace) {
        return find(CGROUP, pid, "cgroup")
                .or(() -> table.link(pid, "ns/mnt")
                        .flatMap(namespace ->
                                idByNamespace.computeIfAbsent(namespace, key -> find(MOUNT, pid, "mountinfo"))));
    }

    private Optional<String> find(Pattern pattern, long pid, String file) {
        return table.text(pid, file)
                .flatMap(text -> pattern.matcher(text).results().findFirst())
                .map(match -> match.group(1));
    }

    /** A start that timed out may be blocked in the kernel and continue later. A cleanup applies a restart policy. */
    private boolean startsContainer(long pid) {
        List<String> words = table.commandLine(pid);
        boolean byName =
                (words.contains("run") && words.contains("--name=" + name)) || (isStart(words) && words.contains(name));
        boolean byId =
                (isStart(words) || words.contains("cleanup")) && words.stream().anyMatch(this::isId);
        return ((byName && unrelatedIds.isEmpty()) || byId) && isPeer(pid);
    }

    /** An operator's {@code podman restart} starts the container again even if the agent has stopped it meanwhile. */
    private static boolean isStart(List<String> words) {
        return words.stream()
                .skip(1)
                .dropWhile(word -> word.equals("container") || word.startsWith("-"))
                .limit(1)
                .anyMatch(List.of("start", "restart")::contains);
    }

    /** Whether it is the container's ID, possibly shortened as by {@code podman ps}. */
    private boolean isId(String word) {
        return word.length() >= SHORT_ID && ids.stream().anyMatch(id -> id.startsWith(word));
    }

    /** Other users, and containers that run podman themselves, have container names of their own. */
    private boolean isPeer(long pid) {
        return status(pid, "Uid").equals(status(self, "Uid")) && sharesNamespace(pid, "pid");
    }

    private boolean sharesNamespace(long pid, String kind) {
        return table.link(pid, "ns/" + kind).equals(table.link(self, "ns/" + kind));
    }

    private long parent(long pid) {
        return status(pid, "PPid").map(Long::parseLong).orElse(0L);
    }

    private Optional<String> status(long pid, String field) {
        return table.text(pid, "status").stream()
                .flatMap(String::lines)
                .filter(line -> line.startsWith(field + ":"))
                .findFirst()
                .map(line -> line.split("\\s+", -1)[1]);
    }

    private static String option(List<String> words, String option) {
        int index = words.indexOf(option);
        return index < 0 || index + 1 == words.size() ? "" : words.get(index + 1);
    }
}
