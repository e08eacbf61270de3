package org.systole.agent.podman;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * The names under which this agent has seen each container, by its ID. They identify a container after it has lost its
 * conmon. A forgotten entry is safe: the container's name is then unknown. All operations share one instance.
 */
final class ContainerNames {
    private static final int CAPACITY = 4096;

    private final Map<String, Set<String>> namesById = new LinkedHashMap<>(16, 0.75f, true);

    synchronized void add(String id, String name) {
        namesById.computeIfAbsent(id, key -> new HashSet<>()).add(name);
        if (namesById.size() > CAPACITY) {
            namesById.remove(namesById.keySet().iterator().next()); // the least recently used
        }
    }

    /** Empty if the name is unknown. A renamed container has several. */
    synchronized Set<String> of(String id) {
        return Set.copyOf(namesById.getOrDefault(id, Set.of()));
    }
}
