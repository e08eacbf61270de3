package org.systole.simulator;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.api.model.NodeId;
import org.systole.core.model.Position;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.machine.Applier;
import org.systole.core.state.machine.Verdict;

/** The Raft log of one node of a {@link PairSimulation}. It survives its process, and has only committed entries. */
final class PairDisk {
    /**
     * The result of one entry.
     *
     * @param logs the admitted log of each node
     * @param admission the index of the newest admission
     */
    record Slot(Position position, ClusterState state, SortedMap<NodeId, String> logs, long admission) {}

    private static final Slot EMPTY = new Slot(Position.NONE, ClusterState.empty(), new TreeMap<>(), 0);

    final String id;
    final List<Slot> slots = new ArrayList<>();
    final SortedMap<String, Position> claims = new TreeMap<>();
    long term;

    /** The fork, once this log has lost against the other. */
    Optional<Position> lost = Optional.empty();

    PairDisk(String id) {
        this.id = id;
    }

    Slot last() {
        return slots.isEmpty() ? EMPTY : slots.get(slots.size() - 1);
    }

    List<NodeId> voters() {
        ClusterState state = last().state();
        return state.roll().called() ? List.copyOf(state.roll().voters()) : PairSimulation.NODES;
    }

    Verdict append(Entry entry) {
        Position position = new Position(term, slots.size() + 1L);
        Applier.Applied applied = Applier.apply(last().state(), position, entry);
        slots.add(new Slot(position, applied.state(), last().logs(), last().admission()));
        return applied.verdict();
    }

    void admit(NodeId node, String logId) {
        SortedMap<NodeId, String> logs = new TreeMap<>(last().logs());
        logs.put(node, logId);
        slots.add(new Slot(new Position(term, slots.size() + 1L), last().state(), logs, slots.size() + 1L));
    }

    /** Returns false if this log has entries that the leader lacks. */
    @SuppressWarnings("ReferenceEquality") // a slot is created once, and then shared
    boolean follow(PairDisk leader) {
        int size = slots.size();
        if (size > leader.slots.size() || (size > 0 && leader.slots.get(size - 1) != last())) {
            return false;
        }
        slots.addAll(leader.slots.subList(size, leader.slots.size()));
        term = leader.term;
        return true;
    }
}
