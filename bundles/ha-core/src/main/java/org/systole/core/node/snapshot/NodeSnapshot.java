package org.systole.core.node.snapshot;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.cib.view.Turns;
import org.systole.core.command.ClusterAccess;
import org.systole.core.command.ClusterAccess.FencingRecord;
import org.systole.core.command.LazyStatus;
import org.systole.core.command.Measures;
import org.systole.core.command.StatusExtension;
import org.systole.core.console.PluginView;
import org.systole.core.controller.FailoverReadiness;
import org.systole.core.controller.NodeController;
import org.systole.core.controller.planning.PlanProgress;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Leadership;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.core.model.View;
import org.systole.core.model.Votes;
import org.systole.core.model.Wait;
import org.systole.core.state.Brake;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Fencing;
import org.systole.core.state.LastFailures;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.codec.RenderedCib;
import org.systole.core.state.report.LostCarriers;
import org.systole.core.state.report.SharedFileProblems;
import org.systole.core.status.Acknowledgement;
import org.systole.core.status.StatusModel;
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
        List<Problem> problems,
        long time,
        Votes votes,
        ClusterState displayed,
        boolean membersMissing,
        boolean keepsResources,
        List<Wait> waits,
        Optional<PlanProgress> progress) {
    /** Of a node that has done nothing without a majority. */
    public NodeSnapshot(
            NodeId self,
            ClusterState state,
            View view,
            Leadership leadership,
            boolean quorate,
            Optional<Plan> plan,
            List<Problem> problems,
            long time,
            Votes votes) {
        this(
                self,
                state,
                view,
                leadership,
                quorate,
                plan,
                problems,
                time,
                votes,
                state,
                false,
                quorate,
                List.of(),
                Optional.empty());
    }

    public static NodeSnapshot of(NodeId self, NodeController controller) {
        return new NodeSnapshot(
                self,
                controller.state(),
                controller.view(),
                controller.leadership(),
                controller.quorate(),
                controller.plan(),
                controller.problems(),
                controller.time(),
                controller.votes(),
                controller.displayedState(),
                controller.hasMissingMembers(),
                controller.keepsResources(),
                controller.waits(),
                controller.progress());
    }

    /** The view without the workers. */
    public SortedMap<NodeId, Incarnation> fullMembers() {
        SortedMap<NodeId, Incarnation> members = new TreeMap<>();
        (state.roll().workers().isEmpty() ? view.members().keySet() : state.fullMembers())
                .stream()
                        .filter(view.members()::containsKey)
                        .forEach(node -> members.put(node, view.members().get(node)));
        return members;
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
        return showsApartFromTime(other) && (time == other.time || expiring() == other.expiring());
    }

    boolean showsApartFromTime(NodeSnapshot other) {
        return state == other.state
                && displayed == other.displayed
                && plan.orElse(null) == other.plan.orElse(null)
                && quorate == other.quorate
                && membersMissing == other.membersMissing
                && view.equals(other.view)
                && leadership.equals(other.leadership)
                && keepsResources == other.keepsResources
                && problems.equals(other.problems);
    }

    /**
     * Counts what leaves the status by time alone: acknowledgements, reboots, failures, and the fencings that the
     * circuit breaker and the limit for workers see.
     */
    public long expiring() {
        return Acknowledgement.parse(state.options().get(Acknowledgement.OPTION, ""), Instant.ofEpochSecond(time))
                        .size()
                + Turns.of(state.configuration()).reboots().stream()
                        .filter(turn -> turn.deadline().getEpochSecond() > time)
                        .count()
                + (FailoverReadiness.isAtWorkerLimit(state, time) ? 1 : 0)
                + LastFailures.withoutExpired(displayed, time).nodes().values().stream()
                        .mapToLong(node -> node.failures().byResource().size())
                        .sum()
                + Stream.concat(
                                state.fencing().brake().cuts().stream().map(Brake.Cut::at),
                                state.fencingHistory().stream().map(Fencing::ended))
                        .filter(at -> at > time - Brake.SECONDS)
                        .count();
    }

    /** What is measured beside: the networks that were found lost, and this node's clock against cluster time. */
    public Measures measures(List<String> networks, List<LostNetwork> lostNetworks) {
        TreeMap<String, SortedSet<NodeId>> lost = new TreeMap<>();
        lostNetworks.forEach(network -> lost.put(network.name(), network.nodes()));
        return new Measures(lost, System.currentTimeMillis() / 1000 - time, networks);
    }

    /** The form that commands read; made on the reader's thread. */
    ClusterAccess.Snapshot forCommands(
            List<Problem> local, List<Wait> coordinatorWaits, RenderedCib rendered, PluginView plugins) {
        TreeMap<NodeId, java.util.SortedSet<String>> agents = new TreeMap<>();
        state.nodes().values().stream()
                .filter(n -> !n.agents().isEmpty())
                .forEach(n -> agents.put(n.node(), n.agents()));
        List<FencingRecord> fencing = java.util.stream.Stream.concat(
                        state.fencingHistory().stream(), state.fencings().values().stream())
                .map(NodeSnapshot::record)
                .toList();
        List<Problem> all = Stream.of(
                        local,
                        problems,
                        ProblemCode.PLUGIN.each("", plugins.problems()),
                        SharedFileProblems.of(state),
                        StatusExtension.INSTALLED.stream()
                                .flatMap(extension -> extension.problems(state).stream())
                                .toList())
                .flatMap(List::stream)
                .toList();
        StatusModel.Input input = new StatusModel.Input(
                cib(rendered),
                state.evaluationTime(time),
                votes,
                all,
                agents,
                Optional.of(() -> new FailoverReadiness(state, view, time, all)),
                state.outages(),
                coordinatorWaits);
        return new ClusterAccess.Snapshot(
                self,
                input.cib(),
                leadership,
                quorate,
                new TreeSet<>(view.members().keySet()),
                plan,
                plugins,
                keepsResources,
                new LazyStatus(input, fencing)
                        .with(LostCarriers.among(state.nodes().values())));
    }

    /** The log still names the previous coordinator right after an election, and while there is no quorum. */
    private Element cib(RenderedCib rendered) {
        Element cib = rendered.of(LastFailures.withoutExpired(displayed, time), quorate);
        Element current = !votes.hasMajority() || membersMissing ? ObservedStatus.of(cib, state, view) : cib;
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
