package org.systole.core.state;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.systole.api.model.NodeId;
import org.systole.cib.change.NodesChange.Pace;

/**
 * Whose votes count, where nodes are reached that came later than the others, and what all nodes were told. Nodes that
 * belong to the cluster are those of {@link ClusterState#nodes}: one that is added votes as soon as it is there, one
 * that is removed until the log says otherwise.
 *
 * @param voters empty while the settings of the nodes say it: until the first node comes or goes
 * @param addresses of nodes that were added, one for each network, in the order of {@code ha.cf}
 * @param witnesses nodes that only vote, whatever they offer
 * @param pace how nodes watch each other; empty while the settings of the nodes say it
 * @param workers nodes that never vote
 * @param unreported workers that may run anything until they report; see {@code UnrecordedActivity}
 * @param duplicates the machines that must not join under a name
 */
public record Roll(
        SortedSet<NodeId> voters,
        SortedMap<NodeId, List<String>> addresses,
        SortedSet<NodeId> witnesses,
        Optional<Pace> pace,
        SortedSet<NodeId> workers,
        SortedSet<NodeId> unreported,
        SortedMap<NodeId, List<DuplicateMachines.Duplicate>> duplicates) {
    static final Roll NONE = new Roll(new TreeSet<>(), new TreeMap<>());

    public Roll {
        voters = Collections.unmodifiableSortedSet(new TreeSet<>(voters));
        addresses = Collections.unmodifiableSortedMap(new TreeMap<>(addresses));
        witnesses = Collections.unmodifiableSortedSet(new TreeSet<>(witnesses));
        Objects.requireNonNull(pace);
        workers = Collections.unmodifiableSortedSet(new TreeSet<>(workers));
        unreported = Collections.unmodifiableSortedSet(new TreeSet<>(unreported));
        duplicates = Collections.unmodifiableSortedMap(new TreeMap<>(duplicates));
    }

    /** Where all nodes may run services and watch each other as their settings say. */
    public Roll(SortedSet<NodeId> voters, SortedMap<NodeId, List<String>> addresses) {
        this(voters, addresses, new TreeSet<>(), Optional.empty(), new TreeSet<>(), new TreeSet<>(), new TreeMap<>());
    }

    /** Whether the log says whose votes count. */
    public boolean called() {
        return !voters.isEmpty();
    }

    public Roll withVoters(SortedSet<NodeId> now) {
        return new Roll(now, addresses, witnesses, pace, workers, unreported, duplicates);
    }

    public Roll with(NodeId node, List<String> at) {
        TreeMap<NodeId, List<String>> all = new TreeMap<>(addresses);
        all.put(node, List.copyOf(at));
        return new Roll(voters, all, witnesses, pace, workers, unreported, duplicates);
    }

    public Roll without(NodeId node) {
        TreeMap<NodeId, List<String>> all = new TreeMap<>(addresses);
        all.remove(node);
        TreeSet<NodeId> remaining = new TreeSet<>(workers);
        remaining.remove(node);
        return new Roll(voters, all, witnesses, pace, remaining, unreported, duplicates)
                .withWitness(node, false)
                .withReport(node)
                .withDuplicates(node, List.of());
    }

    public Roll withWorkers(Collection<NodeId> added) {
        TreeSet<NodeId> all = new TreeSet<>(workers);
        all.addAll(added);
        return new Roll(voters, addresses, witnesses, pace, all, unreported, duplicates);
    }

    public Roll withWitness(NodeId node, boolean votesOnly) {
        TreeSet<NodeId> all = new TreeSet<>(witnesses);
        if (votesOnly) {
            all.add(node);
        } else {
            all.remove(node);
        }
        return new Roll(voters, addresses, all, pace, workers, unreported, duplicates);
    }

    public Roll withUnreported(SortedSet<NodeId> now) {
        return new Roll(voters, addresses, witnesses, pace, workers, now, duplicates);
    }

    public Roll withReport(NodeId node) {
        if (!unreported.contains(node)) {
            return this;
        }
        TreeSet<NodeId> remaining = new TreeSet<>(unreported);
        remaining.remove(node);
        return withUnreported(remaining);
    }

    Roll withDuplicates(NodeId node, List<DuplicateMachines.Duplicate> machines) {
        TreeMap<NodeId, List<DuplicateMachines.Duplicate>> all = new TreeMap<>(duplicates);
        all.put(node, List.copyOf(machines));
        all.values().removeIf(List::isEmpty);
        return new Roll(voters, addresses, witnesses, pace, workers, unreported, all);
    }

    public Roll withPace(Pace now) {
        return new Roll(voters, addresses, witnesses, Optional.of(now), workers, unreported, duplicates);
    }
}
