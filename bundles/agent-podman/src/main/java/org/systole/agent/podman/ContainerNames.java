package org.systole.agent.podman;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.systole.api.linux.KernelFile;
import org.systole.api.linux.ProcessId;
import org.systole.api.linux.ProcessTable;
import org.systole.support.AtomicFile;
import org.systole.support.AtomicFile.Durability;

/**
 * The names under which this agent has seen each container, by its ID. They identify a container after it has lost its
 * conmon. A forgotten name is safe: it is then unknown. All operations share one instance.
 *
 * <p>A container's oldest process is remembered too, because without a control group, only its mounts show the ID, and
 * deleting podman's storage removes those. Forgetting that is not safe, so it is also written to a file.
 */
final class ContainerNames {
    private static final int CAPACITY = 4096;

    private final Map<String, Set<String>> namesById = new LinkedHashMap<>(16, 0.75f, true);
    private final Map<ProcessId, String> idByProcess = new LinkedHashMap<>(16, 0.75f, true);
    private final Path directory;
    private final ProcessTable table;

    /** The directory must be emptied at boot. It has a file {@code PID-STARTTIME} with the ID and the names. */
    ContainerNames(Path directory, ProcessTable table) {
        this.directory = directory;
        this.table = table;
    }

    /** Reads what other instances of the agent have recorded, and deletes the records of processes that have ended. */
    synchronized void load() throws IOException {
        if (!Files.isDirectory(directory)) {
            return;
        }
        List<Path> files;
        try (Stream<Path> listed = Files.list(directory)) {
            files = listed.filter(file -> file.getFileName().toString().matches("\\d{1,18}-\\d{1,18}"))
                    .toList();
        }
        for (Path file : files) {
            String[] numbers = file.getFileName().toString().split("-", 2);
            ProcessId process = new ProcessId(Long.parseLong(numbers[0]), Long.parseLong(numbers[1]));
            List<String> lines = KernelFile.text(file).orElse("").lines().toList();
            if (!table.lives(process)) {
                file.toFile().delete(); // one that stays does no harm
            } else if (!lines.isEmpty()) {
                addProcess(lines.get(0), process);
                lines.stream().skip(1).forEach(name -> add(lines.get(0), name));
            }
        }
    }

    /** Records the processes that are still alive. */
    synchronized void save() throws IOException {
        idByProcess.keySet().removeIf(process -> !table.lives(process));
        for (Map.Entry<ProcessId, String> entry : idByProcess.entrySet()) {
            Path file = directory.resolve(
                    entry.getKey().pid() + "-" + entry.getKey().startTicks());
            String text = entry.getValue() + "\n" + String.join("\n", new TreeSet<>(of(entry.getValue())));
            if (!KernelFile.text(file).equals(Optional.of(text))) {
                Files.createDirectories(directory);
                AtomicFile.write(
                        file,
                        directory.resolve(".new-" + ProcessHandle.current().pid()),
                        text.getBytes(StandardCharsets.UTF_8),
                        Durability.NONE);
            }
        }
    }

    synchronized void add(String id, String name) {
        namesById.computeIfAbsent(id, key -> new HashSet<>()).add(name);
        trim(namesById);
    }

    synchronized void addProcess(String id, ProcessId process) {
        idByProcess.put(process, id);
        trim(idByProcess);
    }

    private static void trim(Map<?, ?> map) {
        if (map.size() > CAPACITY) {
            map.remove(map.keySet().iterator().next()); // the least recently used
        }
    }

    synchronized Optional<String> containerOf(ProcessId process) {
        return Optional.ofNullable(idByProcess.get(process));
    }

    /** Empty if the name is unknown. A renamed container has several. */
    synchronized Set<String> of(String id) {
        return Set.copyOf(namesById.getOrDefault(id, Set.of()));
    }
}
