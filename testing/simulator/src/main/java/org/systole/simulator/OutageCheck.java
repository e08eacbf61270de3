package org.systole.simulator;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.systole.api.model.NodeId;
import org.systole.core.model.Position;
import org.systole.core.state.Applier;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.EntryStamp;
import org.systole.core.state.OutageRecord;
import org.systole.core.state.OutageRecorder;

/** A5: the recorded outages of a site's group agree with what its machines did during an incident. */
final class OutageCheck {
    private static final String GROUP = "web";

    private final Simulation simulation;
    private ClusterState state = ClusterState.empty();
    private Optional<NodeId> nodeBefore = Optional.empty();
    private long incidentBegan;

    OutageCheck(Simulation simulation) {
        this.simulation = simulation;
    }

    void committed(Position position, Entry entry) {
        long now = simulation.agenda.now();
        state = OutageRecorder.record(
                state,
                Applier.apply(state, position, entry).state(),
                position,
                entry,
                new EntryStamp(now, OptionalLong.of(now), 0));
    }

    void beginIncident(Optional<NodeId> active) {
        nodeBefore = active;
        incidentBegan = simulation.agenda.now();
    }

    /** Takes the node that runs the group, which has been stable for some time. */
    void endIncident(Optional<NodeId> active) {
        if (active.isEmpty() || !state.outages().isRecording()) {
            return;
        }
        List<OutageRecord> all = state.outages().of(GROUP);
        List<OutageRecord> added = all.stream()
                .filter(outage -> outage.isOpen() || outage.ended() > incidentBegan)
                .toList();
        if (added.stream().anyMatch(OutageRecord::isOpen)) {
            simulation.world.violation("A5 the group runs, but its outage is open: " + added);
        }
        boolean moved = nodeBefore.isPresent() && !nodeBefore.equals(active);
        if (moved
                && (added.isEmpty()
                        || !added.get(added.size() - 1)
                                .target()
                                .equals(active.get().value()))) {
            simulation.world.violation("A5 the group has moved to " + active.get() + ", but the records are " + added);
        }
    }
}
