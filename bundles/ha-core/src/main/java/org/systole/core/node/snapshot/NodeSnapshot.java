package org.systole.core.node.snapshot;

import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.core.command.ClusterAccess;
import org.systole.core.command.ClusterAccess.FencingRecord;
import org.systole.core.command.Measures;
import org.systole.core.controller.NodeController;
import org.systole.core.model.Leadership;
import org.systole.core.model.View;
import org.systole.core.model.Votes;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Fencing;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.RenderedCib;
import org.systole.core.transport.LostNetwork;
import org.systole.policy.Plan;

/**
 * What the controller knew after its last step: taken on its thread, read by any.
 *
 * @param time cluster time in seconds since the epoch
 * @param votes as the log counts them
 * @param displayed the state that operators see
 * @param membersMissing see {@link NodeController#hasMissingMembers}
 */
public record NodeSnapshot(
        NodeId self,
        ClusterState state,
        View view,
        Leadership leadership,
        boolean quorate,
        Optional<Plan> plan,
        List<String> problems,
        long time,
        Votes votes,
        ClusterState displayed,
        boolean membersMissing) {
    /** Of a node that has done nothing without a majority. */
    public NodeSnapshot(
            NodeId self,
            ClusterState state,
            View view,
            Leadership leadership,
            boolean quorate,
            Optional<Plan> plan,
            List<String> problems,
            long time,
            Votes votes) {
        this(self, state, view, leadership, quorate, plan, problems, time, votes, state, false);
    }

    public static NodeSnapshot of(NodeId self, NodeController controller) {
        return new NodeSnapshot(
                self,
                controller.state(),
                controller.view(),
                controller.leadership(),
                controller.quorate(),
                controller.plan(),
                controller.statusProblems(),
                controller.time(),
                controller.votes(),
                controller.displayedState(),
                controller.hasMissingMembers());
    }

    /** Whether an online node is running an operation other than a recurring monitor. */
    public boolean hasPendingOperations() {
        return state.nodes().values().stream()
                .filter(NodeRecord::online)
                .flatMap(node -> node.resources().values().stream())
                .anyMatch(resource -> resource.pending().isPresent());
    }

    /** Whether both show the same; the cheap way, as states and plans are immutable. */
    boolean shows(NodeSnapshot other) {
        return state == other.state
                && displayed == other.displayed
                && plan.orElse(null) == other.plan.orElse(null)
                && quorate == other.quorate
                && membersMissing == other.membersMissing
                && view.equals(other.view)
                && leadership.equals(other.leadership)
                && problems.equals(other.problems);
    }

    /** What is measured beside: the networks that were found lost, and this node's clock against cluster time. */
    public Measures measures(List<String> networks, List<LostNetwork> lostNetworks) {
        TreeMap<String, SortedSet<NodeId>> lost = new TreeMap<>();
        lostNetworks.forEach(network -> lost.put(network.name(), network.nodes()));
        return new Measures(lost, System.currentTimeMillis() / 1000 - time, networks);
    }

    /** The form that commands read; made on the reader's thread. */
    ClusterAccess.Snapshot forCommands(List<String> local, RenderedCib rendered) {
        TreeMap<NodeId, java.util.SortedSet<String>> agents = new TreeMap<>();
        state.nodes().values().stream()
                .filter(n -> !n.agents().isEmpty())
                .forEach(n -> agents.put(n.node(), n.agents()));
        List<FencingRecord> fencing = java.util.stream.Stream.concat(
                        state.fencingHistory().stream(), state.fencings().values().stream())
                .map(NodeSnapshot::record)
                .toList();
        List<String> all = java.util.stream.Stream.concat(local.stream(), problems.stream())
                .toList();
        return new ClusterAccess.Snapshot(
                        self,
                        cib(rendered),
                        leadership,
                        quorate,
                        new TreeSet<>(view.members().keySet()),
                        plan,
                        agents,
                        fencing,
                        all)
                .withVotes(votes)
                .withTime(Optional.of(state.evaluationTime(state.time())));
    }

    /** The log still names the previous coordinator right after an election, and while there is no quorum. */
    private Element cib(RenderedCib rendered) {
        Element cib = rendered.of(displayed, quorate);
        Element current = votes.margin() < 0 || membersMissing ? ObservedStatus.of(cib, state, view) : cib;
        return quorate && state.coordinator().equals(leadership.leader()) ? current : current.without("dc-uuid");
    }

    private static FencingRecord record(Fencing f) {
        return new FencingRecord(
                f.target(),
                f.how(),
                f.device(),
                f.executor().value(),
                f.outcome().name().toLowerCase(java.util.Locale.ROOT),
                f.said().isEmpty() ? f.reason() : f.reason() + "; " + f.said(),
                f.order().who(),
                f.at(),
                f.ended());
    }
}
