package org.systole.simulator.check;

import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.systole.api.model.NodeId;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.Life;
import org.systole.core.state.NodeRecord;
import org.systole.simulator.cluster.SimulatedCluster;
import org.systole.simulator.cluster.Violation;

/** A voter that was down, and is lost before it has published its watchdog or its role as a witness, blocks nothing. */
public final class JoinCheck implements Check {
    private final SimulatedCluster cluster;
    private final SortedSet<NodeId> unpublished = new TreeSet<>();

    public JoinCheck(Facts facts) {
        this.cluster = facts.cluster;
        cluster.log.listen(this::committed);
    }

    private void committed(ClusterState before, Entry entry, ClusterState after) {
        if (entry instanceof Entry.Joined joined && isConcerned(before, joined.node())) {
            unpublished.add(joined.node());
        }
        boolean isAbsence = entry instanceof Entry.Lost lost && !lost.running();
        unpublished.removeIf(node -> {
            NodeRecord record = after.node(node);
            boolean accused = before.node(node).online() && !record.online() && !isAbsence;
            return accused
                    || record.life() == Life.DOWN
                    || record.witness()
                    || record.certainlyOffMillis().isPresent()
                    || after.layout().isPair()
                    || after.roll().unreported().contains(node);
        });
    }

    private boolean isConcerned(ClusterState state, NodeId node) {
        return state.node(node).life() == Life.DOWN
                && state.node(node).resources().isEmpty()
                && !state.isWorker(node)
                && (cluster.isWitness(node) || cluster.setup.has("watchdog-s"));
    }

    @Override
    public Optional<Violation> unmet() {
        return unpublished.stream()
                .filter(node -> cluster.log.committed().node(node).life() == Life.UNCLEAN)
                .findFirst()
                .map(node ->
                        new Violation("unclean-after-join", node + " was lost just after its join, and stays unclean"));
    }
}
