package org.systole.core.plugin;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.core.model.Incarnation;

/**
 * What the Raft log holds about plug-ins. The jars themselves are not in the log.
 *
 * @param installed by symbolic name; changes only when a rollout succeeds
 * @param results of the latest rollouts, oldest first
 * @param inventories what each node reported last
 */
public record ClusterPlugins(
        SortedMap<String, Installed> installed,
        Optional<Rollout> rollout,
        List<RolloutResult> results,
        SortedMap<NodeId, Inventory> inventories) {
    public static final ClusterPlugins NONE =
            new ClusterPlugins(new TreeMap<>(), Optional.empty(), List.of(), new TreeMap<>());

    /**
     * The cluster's version of a plug-in.
     *
     * @param current empty after a removal
     * @param previous what a rollback returns to
     * @param set the ID of the rollout that changed it together with others; empty if it was changed alone
     */
    public record Installed(Optional<PluginJar> current, Optional<PluginJar> previous, Optional<String> set) {
        /** A plug-in that was changed alone. */
        public Installed(Optional<PluginJar> current, Optional<PluginJar> previous) {
            this(current, previous, Optional.empty());
        }
    }

    /** The plug-in files of a node in one incarnation. */
    public record Inventory(Incarnation incarnation, List<PluginFile> files) {
        public Inventory {
            files = List.copyOf(files);
        }
    }

    public ClusterPlugins {
        installed = Collections.unmodifiableSortedMap(new TreeMap<>(installed));
        results = List.copyOf(results);
        inventories = Collections.unmodifiableSortedMap(new TreeMap<>(inventories));
    }

    /** The jar that every node should have, apart from a rollout in progress. */
    public Optional<PluginJar> current(String name) {
        return Optional.ofNullable(installed.get(name)).flatMap(Installed::current);
    }

    /** The same for several plug-ins. */
    public PluginSet current(Collection<String> names) {
        SortedMap<String, Optional<PluginJar>> targets = new TreeMap<>();
        names.forEach(name -> targets.put(name, current(name)));
        return new PluginSet(targets);
    }

    /** The other plug-ins that were changed together with this one, unless they have changed again since. */
    public List<String> changedWith(String name) {
        Optional<String> set = Optional.ofNullable(installed.get(name)).flatMap(Installed::set);
        return installed.keySet().stream()
                .filter(other -> set.isPresent()
                        && !other.equals(name)
                        && installed.get(other).set().equals(set))
                .toList();
    }

    /** Whether a plug-in is installed or being installed. */
    public boolean inUse() {
        return rollout.isPresent()
                || installed.values().stream().anyMatch(i -> i.current().isPresent());
    }

    /** The checksums of the jars that a node may still need. */
    public SortedSet<String> checksums() {
        return Stream.concat(
                        rollout.stream().flatMap(it -> it.set().jars().stream()),
                        installed.values().stream()
                                .flatMap(i -> Stream.of(i.current(), i.previous()))
                                .flatMap(Optional::stream))
                .map(PluginJar::sha256)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    ClusterPlugins withRollout(Rollout next) {
        return new ClusterPlugins(installed, Optional.of(next), results, inventories);
    }

    /** The same with other reports of the nodes. */
    public ClusterPlugins withInventories(SortedMap<NodeId, Inventory> next) {
        return new ClusterPlugins(installed, rollout, results, next);
    }
}
