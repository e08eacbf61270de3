package org.systole.core.controller;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.cib.view.FenceAgentClass;
import org.systole.core.controller.event.FencingMethods;
import org.systole.core.controller.fencing.FencingReadiness;
import org.systole.core.controller.fencing.FencingReadiness.Coverage;
import org.systole.core.controller.fencing.FencingReport;
import org.systole.core.controller.fencing.TakeoverFencing;
import org.systole.core.controller.fencing.WorkerFencingGuard;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.core.model.View;
import org.systole.core.state.ClusterLayout;
import org.systole.core.state.ClusterState;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.report.TargetChecks;

/**
 * Whether the cluster would keep quorum and fence a node that failed now. It applies the controller's own rules to
 * a view without that node, and makes no plan. Immutable.
 */
public final class FailoverReadiness {
    private static final String WATCHDOG_RESETS =
            ". So would a clean shutdown, and the remaining nodes' watchdogs would reset them";

    private final ClusterState state;
    private final View view;
    private final long at;
    private final ClusterLayout layout;
    private final FencingMethods methods;

    /** The view without the workers, which neither vote nor fence. */
    private final SortedMap<NodeId, Incarnation> presentMembers;

    private final FencingReadiness fencing;
    private final boolean atWorkerLimit;

    /** A node that cannot write cannot say so in the Raft log, so the state does not show these. */
    private final List<Problem> failedDisks;

    /** Takes the cluster time in seconds since the epoch. */
    public FailoverReadiness(ClusterState state, View view, long at) {
        this(state, view, at, List.of());
    }

    /** The same with the problems that the members have reported. */
    public FailoverReadiness(ClusterState state, View view, long at, List<Problem> reported) {
        this.failedDisks = reported.stream()
                .filter(problem -> problem.code() == ProblemCode.DISK_FAILED)
                .toList();
        this.state = state;
        this.view = view;
        this.at = at;
        this.methods = new FencingMethods(state);
        this.layout = methods.layout();
        this.presentMembers = new TreeMap<>(view.members());
        presentMembers.keySet().removeIf(state::isWorker);
        this.fencing = new FencingReadiness(methods);
        this.atWorkerLimit = isAtWorkerLimit(state, at);
    }

    /** The same cluster with another {@code <configuration>}. */
    public FailoverReadiness with(Element configuration) {
        return new FailoverReadiness(state.assuming(configuration), view, at, failedDisks);
    }

    /** Whether the node has reported that its disk fails or hangs. */
    public boolean cannotWrite(NodeId node) {
        return failedDisks.stream().anyMatch(problem -> problem.subject().equals(node.value()));
    }

    /** Whether the forecast for a worker has a condition that ends by time alone. */
    public static boolean isAtWorkerLimit(ClusterState state, long at) {
        return !state.roll().workers().isEmpty() && WorkerFencingGuard.mayBeAtLimit(state, at);
    }

    public boolean needsFencing(NodeId lost) {
        return state.fencingEnabled() && !state.node(lost).harmless();
    }

    /** A device of the node's first fencing level after which the node stays off or cut off. */
    public Optional<String> deviceWithoutReboot(NodeId node) {
        return methods.levels(node).levels().stream()
                .filter(level ->
                        level.devices().stream().anyMatch(device -> device.agentClass() != FenceAgentClass.EVIDENCE))
                .limit(1)
                .flatMap(level -> level.devices().stream())
                .filter(device -> device.staysOff(methods.traits(device)))
                .map(device -> device.id())
                .findFirst();
    }

    /** Empty unless the node is a member. */
    public Optional<Incarnation> incarnation(NodeId node) {
        return state.node(node).incarnation().filter(any -> state.node(node).online());
    }

    public List<Problem> blockedResources() {
        return state.newResources().problems();
    }

    public ClusterState state() {
        return state;
    }

    public View view() {
        return view;
    }

    /** Cluster time in seconds since the epoch. */
    public long time() {
        return at;
    }

    /** Whether a request to fence the node, or else to unfence it, is outstanding. */
    public boolean hasFencingRequest(NodeId node, boolean cuts) {
        return state.fencing()
                .demand(node)
                .filter(demand -> demand.cuts() == cuts)
                .isPresent();
    }

    public TargetChecks targetChecks() {
        return new TargetChecks(state);
    }

    public static Problem maintenanceMode() {
        return ProblemCode.MAINTENANCE.of("", "the cluster is in maintenance mode");
    }

    /** The view after a loss, and its coordinator, whichever of the other nodes that is. */
    private record Survivors(View view, NodeId coordinator) {
        Set<NodeId> nodes() {
            return view.members().keySet();
        }
    }

    private Survivors without(NodeId lost) {
        return without(lost, _ -> false);
    }

    private Survivors without(NodeId lost, Predicate<NodeId> alsoGone) {
        SortedMap<NodeId, Incarnation> others = new TreeMap<>(presentMembers);
        others.keySet().removeIf(alsoGone.or(lost::equals));
        NodeId coordinator = state.coordinator()
                .filter(node -> others.containsKey(node))
                .orElse(others.isEmpty() ? lost : others.firstKey());
        return new Survivors(new View(view.number() + 1, others), coordinator);
    }

    /** What happens from the failure of the node until its services may start elsewhere. */
    public Coverage ifLost(NodeId lost) {
        return state.options().maintenance() ? Coverage.none(maintenanceMode()) : outsideMaintenance(lost);
    }

    private Coverage outsideMaintenance(NodeId lost) {
        // The loss is written to the Raft log, and a node whose write fails leaves the cluster.
        Survivors rest = without(lost, this::cannotWrite);
        Optional<Problem> obstacle =
                quorum(rest).map(problem -> quorum(without(lost)).orElseGet(() -> lacksWriter(lost)));
        if (obstacle.isPresent()) {
            return Coverage.none(obstacle.get());
        }
        if (state.isWorker(lost) && !state.fencingEnabled()) {
            return Coverage.none(
                    ProblemCode.FAILOVER_NO_FENCING.of(
                            "",
                            "fencing is disabled, but only a fencing or 'systole fence confirm' releases the resources of a lost worker"));
        }
        String detection = "detected in " + deadtime(lost).plusMillis(999).toSeconds() + " s, ";
        if (!state.fencingEnabled() || (state.node(lost).harmless() && layout.isMajority(rest.nodes()::contains))) {
            return new Coverage(Optional.empty(), true, detection + "not fenced");
        }
        Coverage coverage = fencing.of(lost, rest.view(), rest.coordinator());
        String condition = atWorkerLimit && state.isWorker(lost)
                ? ", but after the recent losses perhaps only if its device reports it as off (worker-fencing-limit)"
                : "";
        return coverage.obstacle().isPresent()
                ? coverage
                : new Coverage(
                        Optional.empty(),
                        coverage.verified(),
                        detection
                                + coverage.method()
                                + (coverage.verified() ? "" : " (no device check yet)")
                                + condition);
    }

    private Problem lacksWriter(NodeId lost) {
        String nodes = without(lost).nodes().stream()
                .filter(this::cannotWrite)
                .map(NodeId::value)
                .collect(Collectors.joining(" and "));
        Problem problem = layout.isTwoNodeMode()
                ? ProblemCode.TWO_NODE.of(
                        "", nodes + " could not take over if " + lost + " failed: it cannot write to its disk")
                : ProblemCode.FAILOVER_NO_QUORUM.of(
                        "", "one more failure would end the quorum, because " + nodes + " cannot write to disk");
        return problem.withRemedy("Repair the disk of " + nodes + ".");
    }

    /** A node that has just joined has not published its own yet. */
    private Duration deadtime(NodeId node) {
        return Stream.concat(Stream.of(state.node(node)), state.nodes().values().stream())
                .filter(record -> record.capabilities().pace().isPresent())
                .findFirst()
                .orElse(state.node(node))
                .deadtime();
    }

    private Optional<Problem> quorum(Survivors rest) {
        if (layout.isMajority(rest.nodes()::contains)) {
            return Optional.empty();
        }
        if (rest.nodes().isEmpty()) {
            return Optional.of(ProblemCode.FAILOVER_NO_QUORUM.of(
                    "", state.roll().workers().isEmpty() ? "no other node is online" : "no other voter is online"));
        }
        if (layout.isTwoNodeMode()) {
            return new TakeoverFencing(methods)
                    .whyNoTakeover(state.node(rest.coordinator()), layout.holdsVote(rest.coordinator()))
                    .map(cause -> ProblemCode.TWO_NODE.of("", cause));
        }
        return Optional.of(
                layout.isPair()
                        ? ProblemCode.TWO_NODE.of("", TwoNodeQuorum.NO_FAILOVER)
                        : ProblemCode.FAILOVER_NO_QUORUM.of(
                                "",
                                "one more failure would leave fewer than the "
                                        + layout.majority()
                                        + " votes that quorum needs"
                                        + (resetsWithoutQuorum() ? WATCHDOG_RESETS : "")));
    }

    /** Whether a loss of quorum would make a watchdog reset one of the nodes that are online. */
    public boolean resetsWithoutQuorum() {
        return state.fullMembers().stream().anyMatch(layout::isResetWithoutQuorum);
    }

    private static Problem breaker() {
        return ProblemCode.CIRCUIT_BREAKER.of(
                "",
                "because of the fencings of the last ten minutes, the circuit breaker would delay the fencing of a"
                        + " node whose stop fails");
    }

    /** Whether each node could be fenced, regardless of maintenance mode and of a majority. */
    public FencingReport fencingReport() {
        List<FencingReport.Target> targets = new ArrayList<>();
        Set<String> problems = new LinkedHashSet<>(Problem.causes(fencing.problems()));
        for (NodeRecord record : state.nodes().values()) {
            NodeId node = record.node();
            if (!layout.isWitness(node)) {
                Survivors rest = without(node);
                Coverage coverage = quorum(rest)
                        .filter(problem ->
                                layout.isTwoNodeMode() && !fencing.devices(node).isEmpty())
                        .map(Coverage::none)
                        .orElseGet(() -> fencing.of(node, rest.view(), rest.coordinator()));
                targets.add(new FencingReport.Target(node.value(), coverage.verified(), fencing.devices(node)));
                if (!coverage.verified()) {
                    problems.add(coverage.obstacle()
                            .map(Problem::cause)
                            .orElse("no device check has verified that " + node
                                    + " can be fenced; run: systole fencing drill"));
                }
            }
        }
        return new FencingReport(state.fencingEnabled(), targets, List.copyOf(problems));
    }

    /** A single node promises no failover, and a cluster without resources needs no fencing yet. */
    public List<Problem> problems() {
        return problems(false);
    }

    /** In a running cluster, a device counts only once it has been checked. */
    public List<Problem> problems(boolean requiresDeviceChecks) {
        boolean needsFencing = state.fencingEnabled()
                && !state.configuration().childOrEmpty("resources").children().isEmpty();
        List<Problem> all = new ArrayList<>(needsFencing ? fencing.problems() : List.of());
        for (NodeRecord node : state.nodes().values()) {
            if (node.online() && state.nodes().size() > 1) {
                Coverage coverage = outsideMaintenance(node.node());
                Optional<Problem> obstacle = coverage.obstacle();
                if (requiresDeviceChecks && needsFencing && obstacle.isEmpty() && !coverage.verified()) {
                    all.add(ProblemCode.FENCE_DEVICE
                            .of("", "a fence device has not been checked yet")
                            .withRemedy(
                                    "The nodes check it within seconds. If this lasts, run: systole fencing drill"));
                }
                obstacle.filter(problem -> problem.code() != ProblemCode.FAILOVER_NO_FENCING
                                || needsFencing
                                || (state.isWorker(node.node()) && !node.idle()))
                        .ifPresent(all::add);
                if (obstacle.isEmpty() && needsFencing && needsFencing(node.node())) {
                    all.addAll(fencing.brokenDevices(node.node()));
                }
                if (obstacle.isEmpty()
                        && needsFencing
                        && state.fencing()
                                .brake()
                                .holdsRunning(node.node(), state, at)
                                .isPresent()) {
                    all.add(breaker());
                }
            }
        }
        workersStopWithoutQuorum().ifPresent(all::add);
        return all.stream().distinct().toList();
    }

    private Optional<Problem> workersStopWithoutQuorum() {
        if (state.roll().workers().isEmpty()
                || state.options().value("no-quorum-policy").equalsIgnoreCase("freeze")) {
            return Optional.empty();
        }
        return state.roll().workers().stream()
                .filter(methods::canBeReplacedWhileRunning)
                .findFirst()
                .map(worker -> ProblemCode.SETTINGS
                        .of(
                                "no-quorum-policy",
                                "with tickets or without power fencing, workers such as " + worker
                                        + " apply no-quorum-policy when they lose the voters")
                        .withRemedy("Add a power device to each fencing level, declare one with fencing-kind=power,"
                                + " or set no-quorum-policy=freeze."));
    }
}
