package org.systole.core.status;

import static org.systole.core.controller.forecast.Forecast.NODE_CHOICE;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.api.agent.AgentTemplate;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.report.ClusterReport;
import org.systole.cib.report.ClusterReport.Item;
import org.systole.cib.report.ClusterReport.NodeLine;
import org.systole.cib.verify.AlertFault;
import org.systole.cib.view.Alert;
import org.systole.cib.view.WorkerDeclarations;
import org.systole.cib.view.resource.Resource;
import org.systole.cib.view.rule.EvaluationTime;
import org.systole.cib.view.rule.RuleContext;
import org.systole.core.controller.FailoverReadiness;
import org.systole.core.controller.fencing.FencingReadiness.Coverage;
import org.systole.core.controller.forecast.AgentElections;
import org.systole.core.model.ClusterHealth;
import org.systole.core.model.NodeRanges;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.core.model.Votes;
import org.systole.core.model.Wait;
import org.systole.core.state.ClusterState;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.OutageHistory;
import org.systole.core.state.ServiceOutages;
import org.systole.core.state.report.SharedFileRisks;
import org.systole.core.state.report.TargetChecks;
import org.systole.core.state.report.TargetChecks.Finding;
import org.systole.core.state.secret.MissingSecrets;

/** Nodes, services, problems and failover readiness at one moment. Immutable, apart from a cache of forecasts. */
public final class StatusModel {
    /** One cause, such as a standby node, can leave thousands of services without a target. */
    private static final int MAX_WITHOUT_TARGET = 10;

    private static final int MAX_FAILED_CHECKS = 5;
    private static final int MAX_INTERACTIVE_PLANS = 32;
    private static final Set<ProblemCode> DOWN = Set.of(
            ProblemCode.RESOURCE_UNREACHABLE,
            ProblemCode.RESOURCE_STOPPED,
            ProblemCode.SERVICE_DOWN,
            ProblemCode.RESOURCE_BANNED,
            ProblemCode.NO_PRIMARY);

    private final Input input;
    private final ClusterReport report;
    private final List<Acknowledgement> acknowledgements;
    private final Optional<FailoverReadiness> live;
    private final Optional<TargetChecks> checks;
    private final ClusterHealth health;
    private final NodeLossForecasts placement;

    /** The clones whose agent chooses a new primary itself. */
    private final List<Item> electing;
    /** Computed when it is needed; threads may compute it twice. */
    private volatile SortedMap<String, List<Finding>> findingsByService;
    /** Computed in the same way. */
    private volatile Optional<SharedFileRisks> sharedFiles = Optional.empty();

    /**
     * What the status is computed from.
     *
     * @param reported the problems that the members have reported
     * @param agents what each node offers
     * @param readiness empty where only a CIB is known
     */
    public record Input(
            Element cib,
            EvaluationTime time,
            Votes votes,
            List<Problem> reported,
            SortedMap<NodeId, SortedSet<String>> agents,
            Optional<Supplier<FailoverReadiness>> readiness,
            OutageHistory outages,
            List<Wait> waits) {
        /** Without recorded outages, and without a coordinator that waits. */
        public Input(
                Element cib,
                EvaluationTime time,
                Votes votes,
                List<Problem> reported,
                SortedMap<NodeId, SortedSet<String>> agents,
                Optional<Supplier<FailoverReadiness>> readiness) {
            this(cib, time, votes, reported, agents, readiness, OutageHistory.NONE, List.of());
        }
    }

    /**
     * What would follow if a node failed now.
     *
     * @param obstacle why nothing would be recovered
     * @param method how the failure is detected and the node is fenced, and how long that takes
     * @param destinations the affected resources with their nodes afterwards, or none
     * @param failedChecks those of the affected resources on their destinations, where they would still be tried
     * @param fileRisk why a file or a disk on a destination would keep an affected resource from working, or why a file
     *     system could be mounted twice
     * @param unknown why the forecast cannot tell the outcome
     * @param down the services that should run, and are stopped before the loss already
     */
    public record Forecast(
            Optional<Problem> obstacle,
            String method,
            SortedMap<String, List<String>> destinations,
            List<String> lostServices,
            List<Finding> failedChecks,
            Optional<String> fileRisk,
            Optional<String> unknown,
            List<String> down) {
        public boolean survived() {
            return obstacle.isEmpty()
                    && down.isEmpty()
                    && lostServices.isEmpty()
                    && failedChecks.isEmpty()
                    && fileRisk.isEmpty()
                    && unknown.isEmpty();
        }

        private Forecast withFileRisk(String risk) {
            return new Forecast(
                    obstacle, method, destinations, lostServices, failedChecks, Optional.of(risk), unknown, down);
        }

        public String summary() {
            if (lostServices.isEmpty() && !failedChecks.isEmpty()) {
                Finding first = failedChecks.get(0);
                return "at risk: " + first.resource() + " fails its check on " + first.node()
                        + (failedChecks.size() > 1 ? ", and " + (failedChecks.size() - 1) + " more" : "");
            }
            if (lostServices.isEmpty() && fileRisk.isPresent()) {
                return "at risk: " + fileRisk.get();
            }
            if (lostServices.isEmpty() && unknown.isPresent()) {
                return "not known: " + unknown.get();
            }
            if (lostServices.isEmpty() && !down.isEmpty()) {
                return "not survived: " + down.getFirst()
                        + (down.size() > 1 ? " and " + (down.size() - 1) + " more are" : " is") + " down already";
            }
            return obstacle.map(problem -> "not survived: " + problem.cause())
                    .orElseGet(() ->
                            survived() ? "survived: " + method : "not survived by " + String.join(", ", lostServices));
        }
    }

    /** Takes the report of the input's CIB, in which secrets may be masked. */
    public StatusModel(Input input, ClusterReport report) {
        this.input = input;
        this.report = report;
        this.live = input.readiness().map(Supplier::get);
        this.checks = live.map(FailoverReadiness::targetChecks);
        this.placement = new NodeLossForecasts(input.cib(), input.time(), report, live);
        this.electing = report.resources().stream()
                .filter(item -> item instanceof ClusterReport.Clone
                        && item.instances().stream().anyMatch(instance -> AgentElections.areHeldBy(instance.agent())))
                .toList();
        this.acknowledgements = Acknowledgement.parse(
                report.summary().options().getOrDefault(Acknowledgement.OPTION, ""),
                input.time().instant());
        Element configuration = input.cib().childOrEmpty("configuration");
        List<Problem> all = new ArrayList<>(ReportProblems.of(
                report, input.votes(), configuration, input.time().instant()));
        live.ifPresent(readiness -> all.replaceAll(problem -> whileProbing(problem, readiness.state())));
        all.addAll(input.reported());
        live.ifPresent(readiness ->
                all.addAll(CompositeProblems.of(readiness.state().view().composites(), report, input.outages())));
        all.addAll(new DataRisks(input.outages().failures(), acknowledgements).problems());
        live.ifPresent(readiness -> all.addAll(readiness.blockedResources()));
        live.ifPresent(readiness -> all.addAll(MissingSecrets.problems(readiness.state())));
        if (outage(all, unclean -> !WorkerDeclarations.registered(input.cib()).contains(unclean))
                .isEmpty()) {
            live.ifPresent(readiness -> all.addAll(readiness.problems(true)));
            nothingManaged().ifPresent(all::add);
            unchecked().ifPresent(all::add);
        }
        AlertFault.undeliverable(
                        Alert.allOf(
                                configuration,
                                RuleContext.at(
                                        input.time().instant(), input.time().zone())),
                        input.agents())
                .forEach(finding -> all.add(
                        ProblemCode.ALERT_FAILING.of(finding.object(), finding.sentence() + "; " + finding.fix())));
        this.health = ClusterHealth.of(all, this::isAcknowledged);
    }

    /** After a refresh or a hold, the report lacks a running resource until its probe has ended. */
    private static Problem whileProbing(Problem problem, ClusterState state) {
        String id = problem.subject();
        return problem.code() != ProblemCode.RESOURCE_STOPPED
                ? problem
                : probingNode(id, state)
                        .map(node -> ProblemCode.RESOURCE_CHANGING.of(
                                id, id + " was active on " + node + ", and awaits a probe there"))
                        .orElse(problem);
    }

    private static Optional<NodeId> probingNode(String primitive, ClusterState state) {
        ResourceId id = new ResourceId(primitive);
        return state.nodes().values().stream()
                .filter(node -> node.awaitsProbeOf(id) && !node.capabilities().isInconclusive(id))
                .filter(node -> AgentTemplate.covers(
                        node.agents(), node.resources().get(id).agent()))
                .map(NodeRecord::node)
                .findFirst();
    }

    /** Until these are over, nothing can be forecast. An unclean worker blocks only the resources in its scope. */
    private static Optional<Problem> outage(List<Problem> problems, Predicate<String> blocks) {
        return problems.stream()
                .filter(problem -> problem.code() == ProblemCode.NO_QUORUM
                        || (problem.code() == ProblemCode.NODE_UNCLEAN && blocks.test(problem.subject())))
                .findFirst();
    }

    /** The scheduler then plans no fencing. The takeover of two nodes does not depend on it. */
    private Optional<Problem> nothingManaged() {
        return live.isPresent()
                        && input.votes().margin() > 0
                        && !report.summary().maintenance()
                        && !report.resources().isEmpty()
                        && report.resources().stream()
                                .flatMap(item -> item.instances().stream())
                                .noneMatch(instance -> instance.managed())
                ? Optional.of(ProblemCode.MAINTENANCE
                        .of("resources", "no resource is managed, so a failed node is not fenced")
                        .withRemedy("Set is-managed=true, or end the maintenance of their node."))
                : Optional.empty();
    }

    private Optional<Problem> unchecked() {
        return checks.map(TargetChecks::unchecked)
                .filter(nodes -> !nodes.isEmpty() && report.nodes().size() > 1)
                .map(nodes -> ProblemCode.FAILOVER_UNCHECKED.of(
                        "", notCheckedBy(nodes.stream().map(NodeId::value).toList())));
    }

    private static String notCheckedBy(List<String> nodes) {
        return NodeRanges.list(nodes, ", ") + (nodes.size() == 1 ? " has" : " have")
                + " yet to probe and check the resources that may fail over there";
    }

    private boolean isFenced(String node) {
        return live.map(readiness -> readiness.needsFencing(new NodeId(node))).orElse(true);
    }

    private boolean isAcknowledged(Problem problem) {
        return acknowledgements.stream().anyMatch(entry -> entry.covers(problem));
    }

    public ClusterReport report() {
        return report;
    }

    /** Whether this is a composite service that is down, although its checks may run. */
    public boolean isDown(String service) {
        return live.filter(
                        readiness -> readiness.state().view().composites().ids().contains(service))
                .flatMap(_ -> input.outages().service(service))
                .flatMap(ServiceOutages::openOutage)
                .isPresent();
    }

    /** Whether the primitive was active on a node, and awaits a probe there. */
    public boolean isProbing(String primitive) {
        return live.flatMap(readiness -> probingNode(primitive, readiness.state()))
                .isPresent();
    }

    public OutageHistory outages() {
        return input.outages();
    }

    public List<Acknowledgement> acknowledgements() {
        return acknowledgements;
    }

    /** Cheap, because it takes the services without a failover target from the coordinator's latest report. */
    public ClusterHealth health() {
        return health;
    }

    /** The same with forecasts of this moment, which cost one for each node that is online. */
    public ClusterHealth healthWithForecasts() {
        List<Problem> all = new ArrayList<>(
                health.all().filter(problem -> !needsForecast(problem)).toList());
        if (live.isPresent()) {
            all.addAll(withoutTarget());
            all.addAll(withFailedChecks());
            all.addAll(withUnfencedMounts());
        }
        return ClusterHealth.of(all, this::isAcknowledged);
    }

    /** Whether only {@link #healthWithForecasts} finds such a problem. */
    public static boolean needsForecast(Problem problem) {
        return problem.code() == ProblemCode.FAILOVER_NO_TARGET
                || problem.code() == ProblemCode.FAILOVER_CHECK_FAILED
                || problem.code() == ProblemCode.UNFENCED_MOUNT;
    }

    private List<Problem> withoutTarget() {
        return limited(
                onlineNodes().stream().flatMap(this::withoutTarget),
                MAX_WITHOUT_TARGET,
                "further services without a failover target: ");
    }

    private Stream<Problem> withoutTarget(String node) {
        Forecast forecast = ifLost(node);
        if (forecast.unknown().isPresent() && !placement.ifLost(node).complete()) {
            return Stream.of(ProblemCode.FAILOVER_NO_TARGET.of(
                    node,
                    "it is not known what would be recovered if " + node + " failed: "
                            + forecast.unknown().get()));
        }
        return forecast.lostServices().stream()
                .map(id ->
                        ProblemCode.FAILOVER_NO_TARGET.of(id, id + " would not be recovered if " + node + " failed"));
    }

    private List<Problem> withFailedChecks() {
        return limited(
                onlineNodes().stream()
                        .flatMap(node -> failedCheckProblems(ifLost(node).failedChecks())),
                MAX_FAILED_CHECKS,
                "further failed checks on failover targets: ");
    }

    /** An unacknowledged failure on one of these destinations. Unlike {@link #health}, it is never outdated. */
    public Optional<Problem> failedCheckOn(SortedMap<String, List<String>> destinations) {
        return failedCheckProblems(failedChecks(destinations))
                .filter(problem -> !isAcknowledged(problem))
                .findFirst();
    }

    private Stream<Problem> failedCheckProblems(List<Finding> findings) {
        return findings.stream()
                .map(finding -> ProblemCode.FAILOVER_CHECK_FAILED.of(
                        finding.service(),
                        finding.resource() + " fails its check on its failover target " + finding.node()
                                + finding.detail()));
    }

    private List<Problem> withUnfencedMounts() {
        return limited(
                onlineNodes().stream()
                        .flatMap(node -> unfencedMounts(node, ifLost(node).destinations())),
                MAX_FAILED_CHECKS,
                "further file systems that could be mounted twice: ");
    }

    private Stream<Problem> unfencedMounts(String lost, SortedMap<String, List<String>> destinations) {
        return live.map(FailoverReadiness::state).stream()
                .flatMap(state -> UnfencedMounts.ifLost(state, state.node(new NodeId(lost)), destinations).stream());
    }

    /** Takes problems of one code. */
    private List<Problem> limited(Stream<Problem> problems, int limit, String remainder) {
        ClusterHealth found = ClusterHealth.of(problems.toList(), this::isAcknowledged);
        List<Problem> shown = new ArrayList<>(found.acknowledged());
        found.problems().stream().limit(limit).forEach(shown::add);
        int more = found.problems().size() - limit;
        if (more > 0) {
            shown.add(found.problems().get(0).code().of("", remainder + more));
        }
        return shown;
    }

    /** Whether the forecasts for all nodes are few enough for an interactive command. */
    public boolean areForecastsCheap() {
        return report.nodes().size() <= MAX_INTERACTIVE_PLANS
                || placement.groups().size() <= MAX_INTERACTIVE_PLANS;
    }

    public RebootDomains rebootDomains() {
        return new RebootDomains(placement.configuration());
    }

    public List<String> onlineNodes() {
        return report.nodes().stream()
                .filter(node -> node.online() && !node.type().equals("ping"))
                .map(NodeLine::name)
                .toList();
    }

    /** That of the running cluster, or else of one that is assumed from the configuration. */
    public FailoverReadiness readiness() {
        return live.orElseGet(
                () -> AssumedCluster.of(input.cib(), input.time().instant().getEpochSecond()));
    }

    /** Only with scopes can a recovery go ahead while another node is unclean. */
    private boolean blocks(String unclean, String lost) {
        return placement.configuration().scopes().isEmpty()
                || unclean.equals(lost)
                || placement.ifLost(lost).blocker().equals(Optional.of(unclean));
    }

    /** Costs a forecast the first time, unless quorum or fencing already prevents the failover. */
    public Forecast ifLost(String node) {
        Coverage coverage = outage(health.problems(), unclean -> blocks(unclean, node))
                .or(() -> nothingManaged().filter(any -> isFenced(node)))
                .map(Coverage::none)
                .or(() -> live.map(readiness -> readiness.ifLost(new NodeId(node))))
                .orElseGet(() -> input.votes().margin() > 0
                        ? new Coverage(
                                Optional.empty(), false, "if it can be fenced, which only a running cluster knows")
                        : Coverage.none(ProblemCode.FAILOVER_NO_QUORUM.of("", "no quorum would be left")));
        if (coverage.obstacle().isEmpty()) {
            Forecast forecast = forecast(node, placement.ifLost(node), coverage.method() + notes(node));
            return unfencedMounts(node, forecast.destinations())
                    .findFirst()
                    .map(problem -> forecast.withFileRisk(problem.cause()))
                    .orElse(forecast);
        }
        SortedMap<String, List<String>> nowhere = new TreeMap<>();
        report.resources().stream()
                .filter(item -> item.nodes().contains(node))
                .forEach(item -> nowhere.put(item.id(), List.of()));
        return new Forecast(
                coverage.obstacle(), "", nowhere, List.of(), List.of(), Optional.empty(), Optional.empty(), List.of());
    }

    /** The conditions of the failover of a service, or of the one that contains the resource. Costs no forecast. */
    public List<EvidenceChain.Link> evidence(String resource) {
        return live.filter(_ -> report.nodes().size() > 1)
                .map(readiness -> new EvidenceChain(readiness, health.all().toList()).of(new ResourceId(resource)))
                .orElse(List.of());
    }

    /** Why a shared file on the node is a reason not to move the resource's service there. Costs no forecast. */
    public Optional<String> fileRiskOfMove(String resource, String node) {
        return live.flatMap(readiness -> new SharedFileRisks(readiness.state())
                .ifMovedByChoice(
                        readiness.state().view().resource(new ResourceId(resource)).stream()
                                .flatMap(Resource::primitives)
                                .toList(),
                        new NodeId(node)));
    }

    /** A planned move needs no fencing, so it can work where a failover would not. */
    public Forecast ifInStandby(String node) {
        return forecast(node, placement.ifInStandby(node), "");
    }

    private Forecast forecast(String node, NodeLossForecasts.Result result, String method) {
        SortedMap<String, List<String>> destinations = result.destinations();
        List<String> lost = (destinations.containsValue(List.of()) ? report.resources() : List.<Item>of())
                .stream()
                        .filter(item -> List.of().equals(destinations.get(item.id())))
                        .filter(item -> item.instances().stream()
                                .anyMatch(instance -> !instance.agent().startsWith("stonith:")))
                        .map(Item::id)
                        .toList();
        Map<Boolean, List<String>> byIsChoice =
                result.unknown().stream().collect(Collectors.partitioningBy(what -> what.startsWith(NODE_CHOICE)));
        Stream<String> notes = Stream.concat(byIsChoice.get(true).stream(), uncheckable(destinations).stream());
        return new Forecast(
                Optional.empty(),
                notes.reduce(method, (text, note) -> text + "; " + note),
                destinations,
                lost,
                failedChecks(destinations),
                fileRisk(node, destinations).or(() -> targetWithFailedDisk(destinations)),
                byIsChoice.get(false).stream().findFirst().or(() -> uncheckedTargets(destinations)),
                servicesThatAreDown());
    }

    /** The resource that declares a worker is no service. */
    private List<String> servicesThatAreDown() {
        List<String> down = health.problems().stream()
                .filter(problem -> DOWN.contains(problem.code()))
                .map(Problem::subject)
                .filter(subject -> !subject.isEmpty())
                .distinct()
                .toList();
        if (down.isEmpty()) {
            return down;
        }
        Set<String> workers = WorkerDeclarations.connections(input.cib().childOrEmpty("configuration"));
        return down.stream().filter(subject -> !workers.contains(subject)).toList();
    }

    /** It is no worse a choice for the scheduler, because it cannot write that to the Raft log. */
    private Optional<String> targetWithFailedDisk(SortedMap<String, List<String>> destinations) {
        return live.flatMap(readiness -> destinations.values().stream()
                        .flatMap(List::stream)
                        .filter(node -> readiness.cannotWrite(new NodeId(node)))
                        .findFirst())
                .map(node -> "the target " + node + " cannot write to its disk");
    }

    private Optional<String> uncheckedTargets(SortedMap<String, List<String>> destinations) {
        return Optional.of(checks.stream()
                        .flatMap(all -> all.unchecked().stream())
                        .map(NodeId::value)
                        .filter(node -> destinations.values().stream().anyMatch(nodes -> nodes.contains(node)))
                        .toList())
                .filter(nodes -> !nodes.isEmpty())
                .map(StatusModel::notCheckedBy);
    }

    /** A check that needs an inactive resource can never pass, so it is no problem. */
    private Optional<String> uncheckable(SortedMap<String, List<String>> destinations) {
        return findings(destinations)
                .filter(finding -> !finding.failed())
                .findFirst()
                .map(finding -> "only a drill can check " + finding.resource());
    }

    private String notes(String node) {
        String elections = electing.stream()
                .filter(item -> item.instances().stream()
                        .flatMap(instance -> instance.places().stream())
                        .anyMatch(place ->
                                Places.isPromoted(place) && place.node().equals(node)))
                .map(item -> "; the agent of " + item.id() + " chooses the new primary")
                .collect(Collectors.joining());
        List<String> waiting = isFenced(node) ? placement.waitingClones(node) : List.of();
        return waiting.isEmpty()
                ? elections
                : elections + "; until the fencing, no instance of " + String.join(" or ", waiting)
                        + " starts on any node";
    }

    private Optional<String> fileRisk(String lost, SortedMap<String, List<String>> destinations) {
        if (sharedFiles.isEmpty()) {
            sharedFiles = live.map(readiness -> new SharedFileRisks(readiness.state()));
        }
        return sharedFiles.flatMap(risks -> risks.ifLost(lost, destinations));
    }

    private List<Finding> failedChecks(SortedMap<String, List<String>> destinations) {
        return findings(destinations).filter(Finding::failed).toList();
    }

    private Stream<Finding> findings(SortedMap<String, List<String>> destinations) {
        if (findingsByService == null) {
            findingsByService = checks.stream()
                    .flatMap(all -> all.findings().stream())
                    .collect(Collectors.groupingBy(
                            finding -> finding.service().value(), TreeMap::new, Collectors.toList()));
        }
        return destinations.entrySet().stream()
                .flatMap(service -> findingsByService.getOrDefault(service.getKey(), List.of()).stream()
                        .filter(finding ->
                                service.getValue().contains(finding.node().value())));
    }
}
