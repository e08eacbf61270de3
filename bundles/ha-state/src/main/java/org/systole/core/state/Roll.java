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
 */
public record Roll(
        SortedSet<NodeId> voters,
        SortedMap<NodeId, List<String>> addresses,
        SortedSet<NodeId> witnesses,
        Optional<Pace> pace,
        SortedSet<NodeId> workers) {
    static final Roll NONE = new Roll(new TreeSet<>(), new TreeMap<>());

    public Roll {
        voters = Collections.unmodifiableSortedSet(new TreeSet<>(voters));
        addresses = Collections.unmodifiableSortedMap(new TreeMap<>(addresses));
        witnesses = Collections.unmodifiableSortedSet(new TreeSet<>(witnesses));
        Objects.requireNonNull(pace);
        workers = Collections.unmodifiableSortedSet(new TreeSet<>(workers));
    }

    /** Where all nodes may run services and watch each other as their settings say. */
    public Roll(SortedSet<NodeId> voters, SortedMap<NodeId, List<String>> addresses) {
        this(voters, addresses, new TreeSet<>(), Optional.empty(), new TreeSet<>());
    }

    /** Whether the log says whose votes count. */
    public boolean called() {
        return !voters.isEmpty();
    }

    Roll withVoters(SortedSet<NodeId> now) {
        return new Roll(now, addresses, witnesses, pace, workers);
    }

    Roll with(NodeId node, List<String> at) {
        TreeMap<NodeId, List<String>> all = new TreeMap<>(addresses);
        all.put(node, List.copyOf(at));
        return new Roll(voters, all, witnesses, pace, workers);
    }

    Roll without(NodeId node) {
        TreeMap<NodeId, List<String>> all = new TreeMap<>(addresses);
        all.remove(node);
        TreeSet<NodeId> remaining = new TreeSet<>(workers);
        remaining.remove(node);
        return new Roll(voters, all, witnesses, pace, remaining).withWitness(node, false);
    }

    Roll withWorkers(Collection<NodeId> added) {
        TreeSet<NodeId> all = new TreeSet<>(workers);
        all.addAll(added);
        return new Roll(voters, addresses, witnesses, pace, all);
    }

    Roll withWitness(NodeId node, boolean votesOnly) {
        TreeSet<NodeId> all = new TreeSet<>(witnesses);
        if (votesOnly) {
            all.add(node);
        } else {
            all.remove(node);
        }
        return new Roll(voters, addresses, all, pace, workers);
    }

    Roll withPace(Pace now) {
        return new Roll(voters, addresses, witnesses, Optional.of(now), workers);
    }

    /** What counts of what a node says it offers: nothing that runs anything, where it is to vote only. */
    SortedSet<String> counting(NodeId node, SortedSet<String> offered) {
        if (!witnesses.contains(node)) {
            return offered;
        }
        TreeSet<String> left = new TreeSet<>(List.of(NodeRecord.WITNESS));
        offered.stream()
                .filter(word -> word.equals(NodeRecord.SPOKEN)
                        || word.startsWith(NodeRecord.ZONE)
                        || word.startsWith(NodeRecord.PACE)
                        || word.startsWith(LogLevel.WORD))
                .forEach(left::add);
        return left;
    }
}
