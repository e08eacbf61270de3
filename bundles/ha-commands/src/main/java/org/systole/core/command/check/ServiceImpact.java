package org.systole.core.command.check;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.change.NodeRetention;
import org.systole.cib.report.ClusterReport;
import org.systole.cib.settings.Scope;
import org.systole.cib.settings.SettingsTable;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.WorkerDeclarations;
import org.systole.cib.view.resource.Primitive;
import org.systole.cib.view.resource.Resource;
import org.systole.cib.view.rule.EvaluationTime;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.controller.FailoverReadiness;
import org.systole.core.controller.forecast.Forecast;
import org.systole.core.controller.forecast.Scenario;
import org.systole.core.model.ProblemCode;
import org.systole.core.status.NodeStates;
import org.systole.policy.Action;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.Plan;
import org.systole.policy.Scheduler;
import org.systole.policy.SnapshotInput;

/**
 * What a change does to running services and to their failover. A plan is made only where the change can have the
 * effect in question, because agents make changes too.
 */
public final class ServiceImpact {
    /** Each node whose loss is tried costs a forecast or two. */
    private static final int MAX_TRIED_NODES = 8;

    /** With more instances, a forecast takes seconds, so it only confirms what a single plan suggests. */
    private static final int MAX_UNSCREENED_INSTANCES = 200;

    private static final Set<String> CLONES_AND_TEMPLATES = Set.of("clone", "master", "template");

    private final Snapshot now;
    private final ProposedChange change;
    private final Scenario scenario;
    private final Function<Scenario, Forecast> forecasts;
    private final boolean mayPlan;
    private final Map<Boolean, Forecast> results = new HashMap<>();

    /** The caller must be allowed to read the snapshot's status. Plans need the right to read everything. */
    public ServiceImpact(
            Snapshot now,
            ProposedChange change,
            Scenario scenario,
            Function<Scenario, Forecast> forecasts,
            boolean mayPlan) {
        this.mayPlan = mayPlan;
        this.now = now;
        this.change = change;
        this.scenario = scenario;
        this.forecasts = forecasts;
    }

    static boolean isActive(Snapshot now, String primitive) {
        return !now.source().isRefused()
                && now.report().instances().stream()
                        .anyMatch(instance ->
                                instance.active() && instance.primitive().equals(primitive));
    }

    private Plan plan(boolean after) {
        return forecast(after).plan();
    }

    private Forecast forecast(boolean after) {
        return results.computeIfAbsent(after, _ -> forecasts.apply(after ? scenario : Scenario.NOTHING));
    }

    /** The resources that would stop, restart, move or be demoted. */
    public List<Outage> outages() {
        List<Outage> all = new ArrayList<>(Outage.between(plan(false), plan(true)));
        Set<String> stopped = all.stream().map(Outage::resource).collect(Collectors.toSet());
        caused(Action.Operation.DEMOTE)
                .filter(step -> !stopped.contains(step.instance().value()))
                .forEach(step ->
                        all.add(new Outage(step.instance().value(), step.node().value(), "is demoted")));
        return all;
    }

    /** The nodes that would be fenced. */
    public CausedFencings fencings() {
        return CausedFencings.of(now, scenario, forecasts);
    }

    /** Whether the forecast is incomplete, and the change could stop a running resource after its end. */
    public boolean hasUnknownOutages() {
        return !forecast(true).complete() && concernsRunningResources();
    }

    private boolean concernsRunningResources() {
        return concerns(now.report().instances().stream()
                .filter(ClusterReport.Instance::active)
                .map(ClusterReport.Instance::primitive)
                .collect(Collectors.toSet()));
    }

    /** Needs no plan. One resource matters to others only through constraints or capacities. */
    private boolean concerns(Set<String> primitives) {
        if (change.touches("crm_config", "nodes", "rsc_defaults", "op_defaults", "tags")) {
            return !primitives.isEmpty();
        }
        List<Element> changed = Stream.of(change.oldObjects(), change.newObjects())
                .flatMap(objects -> Stream.of(objects.childOrEmpty("resources"), objects.childOrEmpty("constraints")))
                .flatMap(Element::descendants)
                .toList();
        Element configuration = change.after().childOrEmpty("configuration");
        Set<String> names = references(changed.stream());
        boolean indirect = configuration.childOrEmpty("constraints").children().stream()
                        .filter(constraint -> !constraint.name().equals("rsc_location"))
                        .anyMatch(constraint -> !Collections.disjoint(references(constraint.descendants()), names))
                || changed.stream()
                        .anyMatch(part -> part.name().equals("template")
                                || part.attribute("rsc-pattern").isPresent())
                || Stream.of("resources", "tags")
                        .flatMap(section -> configuration.childOrEmpty(section).children().stream())
                        .anyMatch(object -> object.name().matches("template|tag") && names.contains(object.id()))
                || (!changed.isEmpty()
                        && configuration.anyMatch(part -> part.name().equals("utilization")));
        return indirect
                ? !primitives.isEmpty()
                : Stream.concat(names.stream(), constrained().stream()).anyMatch(primitives::contains);
    }

    /** The ids of these elements, and the resources that they name. */
    private static Set<String> references(Stream<Element> elements) {
        return elements.flatMap(element -> Stream.of("id", "rsc", "with-rsc", "first", "then")
                        .flatMap(name -> element.attribute(name).stream()))
                .collect(Collectors.toSet());
    }

    /** The services that would stop, and then run on no node. */
    public List<Outage> lastingOutages() {
        Set<String> spared = primitives(change.before().childOrEmpty("configuration"))
                .filter(primitive -> primitive.attribute("class", "").equals("stonith"))
                .map(Element::id)
                .collect(Collectors.toSet());
        plan(true).placement().forEach((id, places) -> {
            if (!places.isEmpty()) {
                spared.add(Outage.primitive(id.value()));
            }
        });
        return Outage.between(plan(false), plan(true)).stream()
                .filter(outage -> !spared.contains(outage.primitive()))
                .toList();
    }

    /** The deleted primitives that are active, each with a node. Nothing depends on a running fence device. */
    public Map<String, String> deletedWhileActive() {
        Set<String> deleted = deleted(change);
        Map<String, String> active = new LinkedHashMap<>();
        if (!deleted.isEmpty()) {
            for (ClusterReport.Instance instance : now.report().instances()) {
                if (instance.active()
                        && !instance.agent().startsWith("stonith")
                        && deleted.contains(instance.primitive())) {
                    active.putIfAbsent(
                            instance.primitive(), instance.places().get(0).node());
                }
            }
        }
        return active;
    }

    public static Set<String> deleted(ProposedChange change) {
        Set<String> deleted = primitives(change.oldObjects()).map(Element::id).collect(Collectors.toSet());
        primitives(change.newObjects()).map(Element::id).forEach(deleted::remove);
        return deleted;
    }

    private static Stream<Element> primitives(Element configuration) {
        return configuration
                .childOrEmpty("resources")
                .descendants()
                .filter(element -> element.name().equals("primitive"));
    }

    /** A sentence for each new worker and promotion, and for each failure that is survived only before the change. */
    public List<String> warnings() {
        return mayPlan
                ? Stream.of(newWorkers(), promotions(), lostFailover())
                        .flatMap(List::stream)
                        .toList()
                : List.of();
    }

    /** No preview shows this, because the cluster registers a declared worker only after the change. */
    private List<String> newWorkers() {
        if (!mentionsRemoteNode(change.oldObjects()) && !mentionsRemoteNode(change.newObjects())) {
            return List.of();
        }
        Set<String> names = workers(change.after());
        names.removeAll(workers(change.before()));
        NodeRetention.membersIn(change.before()).forEach(names::remove);
        return names.stream()
                .map(name -> "This change declares the worker " + name + ". What it may run cannot start until it has"
                        + " joined, and it may be fenced if that takes longer than initdead. If it runs nothing, first"
                        + " run: systole worker add " + name + " --new")
                .toList();
    }

    private static boolean mentionsRemoteNode(Element objects) {
        return objects.anyMatch(element -> element.name().equals("bundle")
                || element.attribute("type", "").equals("remote")
                || element.attribute("name", "").equals("remote-node"));
    }

    private static Set<String> workers(Element cib) {
        return WorkerDeclarations.declared(Configuration.of(cib)).stream()
                .map(NodeId::value)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private List<String> promotions() {
        return !mayPromote()
                ? List.of()
                : caused(Action.Operation.PROMOTE)
                        .map(step -> "This change promotes " + step.resource()
                                + (forecast(true).unknown().isEmpty()
                                        ? " on " + step.node() + "."
                                        : "; on which node is not known yet."))
                        .distinct()
                        .toList();
    }

    /** Reads the clones alone, because reading thousands of other resources would cost more than the change. */
    private boolean mayPromote() {
        if (!change.touches("resources", "constraints", "rsc_defaults")) {
            return false;
        }
        Element configuration = change.after().childOrEmpty("configuration");
        Element clones = configuration
                .childOrEmpty("resources")
                .mapChildren(resource -> CLONES_AND_TEMPLATES.contains(resource.name()) ? resource : null);
        Set<String> promotable = Configuration.of(
                        Element.of("cib").and(configuration.replacing(clones).replacing(Element.of("constraints"))))
                .resources()
                .stream()
                .flatMap(Resource::primitives)
                .filter(Primitive::promotable)
                .map(primitive -> primitive.id().value())
                .collect(Collectors.toSet());
        // The first fence device, or a worker, can let resources start that no constraint ties to it.
        return !promotable.isEmpty()
                && (concerns(promotable) || changesFenceDevices() || mentionsRemoteNode(change.newObjects()));
    }

    private Stream<Action.ResourceAction> caused(Action.Operation operation) {
        return steps(plan(true), operation)
                .filter(step -> steps(plan(false), operation)
                        .noneMatch(other -> other.resource().equals(step.resource())
                                && other.node().equals(step.node())));
    }

    private static Stream<Action.ResourceAction> steps(Plan plan, Action.Operation operation) {
        return plan.steps().stream()
                .filter(step -> step.blocked().isEmpty())
                .flatMap(
                        step -> step.action() instanceof Action.ResourceAction action && action.operation() == operation
                                ? Stream.of(action)
                                : Stream.empty());
    }

    private List<String> lostFailover() {
        List<String> lost = new ArrayList<>();
        // Agents keep records of their own among the cluster options.
        if (changesOption(name -> SettingsTable.find(Scope.CLUSTER, name).isPresent())
                || change.touches("fencing-topology")
                || changesFenceDevices()) {
            lost.addAll(lostQuorumOrFencing());
        }
        boolean all = changesOption("symmetric-cluster"::equals);
        if (lost.isEmpty() && (all || change.touches("constraints"))) {
            lost.addAll(lostTargets(all));
        }
        return lost;
    }

    private boolean changesOption(Predicate<String> name) {
        Function<Element, List<Element>> pairs = objects -> objects.childOrEmpty("crm_config")
                .descendants()
                .filter(pair -> name.test(pair.attribute("name", "")))
                .toList();
        return !pairs.apply(change.oldObjects()).equals(pairs.apply(change.newObjects()));
    }

    private boolean changesFenceDevices() {
        return Stream.concat(primitives(change.oldObjects()), primitives(change.newObjects()))
                .anyMatch(primitive -> primitive.attribute("class", "").equals("stonith"));
    }

    /** Maintenance mode is meant to suspend the failover. */
    private List<String> lostQuorumOrFencing() {
        FailoverReadiness live = now.status().readiness();
        FailoverReadiness before = live.with(change.before().childOrEmpty("configuration"));
        FailoverReadiness after = live.with(change.after().childOrEmpty("configuration"));
        Map<String, List<String>> nodesByCause = new LinkedHashMap<>();
        for (String node : now.status().onlineNodes()) {
            after.ifLost(new NodeId(node))
                    .obstacle()
                    .filter(problem -> problem.code() != ProblemCode.MAINTENANCE
                            && before.ifLost(new NodeId(node)).obstacle().isEmpty())
                    .ifPresent(problem -> nodesByCause
                            .computeIfAbsent(problem.cause(), cause -> new ArrayList<>())
                            .add(node));
        }
        return nodesByCause.entrySet().stream()
                .limit(MAX_TRIED_NODES)
                .map(entry -> "After this change, nothing fails over from " + String.join(" or ", entry.getValue())
                        + ": " + entry.getKey() + ".")
                .toList();
    }

    /** Tries the nodes of the resources that the changed constraints name, or of all resources. */
    private List<String> lostTargets(boolean all) {
        Set<String> named = constrained();
        SortedSet<NodeId> nodes = new TreeSet<>();
        plan(true).placement().forEach((id, places) -> {
            if (all || named.contains(id.value())) {
                nodes.addAll(places);
            }
        });
        Losses planned =
                new Losses(node -> planWithout(node, change.before()), node -> planWithout(node, change.after()));
        Losses played = new Losses(
                node -> forecasts.apply(Scenario.NOTHING.losing(node)).plan(),
                node -> forecasts.apply(scenario.losing(node)).plan());
        boolean screens = plan(true).placement().size() > MAX_UNSCREENED_INSTANCES;
        List<String> sentences = new ArrayList<>();
        for (NodeId node : nodes.stream().limit(MAX_TRIED_NODES).toList()) {
            List<String> stranded = screens && planned.stranded(node).isEmpty() ? List.of() : played.stranded(node);
            if (!stranded.isEmpty()) {
                sentences.add("After this change, " + String.join(", ", stranded) + " would not be recovered if " + node
                        + " failed.");
            }
        }
        return sentences;
    }

    private Plan planWithout(NodeId node, Element cib) {
        Element down = NodeStates.withNodeDown(now.cib().replacing(cib.childOrEmpty("configuration")), node.value());
        EvaluationTime time = now.evaluationTime();
        return new Scheduler().plan(ClusterSnapshot.of(new SnapshotInput(down, true, time.instant(), time.zone())));
    }

    /** The placements after the loss of a node, before and after the change. Each is made only if it is needed. */
    private final class Losses {
        private final Function<NodeId, Plan> before;
        private final Function<NodeId, Plan> after;

        Losses(Function<NodeId, Plan> before, Function<NodeId, Plan> after) {
            this.before = remembering(before);
            this.after = remembering(after);
        }

        private static Function<NodeId, Plan> remembering(Function<NodeId, Plan> plans) {
            Map<NodeId, Plan> made = new HashMap<>();
            return node -> made.computeIfAbsent(node, plans);
        }

        /** The services that survive the loss of their node only before the change. */
        List<String> stranded(NodeId node) {
            return services()
                    .filter(id -> places(plan(true), id).contains(node)
                            && !places(plan(false), id).isEmpty()
                            && places(after.apply(node), id).isEmpty())
                    .filter(id -> places(plan(false), id).stream()
                            .anyMatch(old -> !places(before.apply(old), id).isEmpty()))
                    .map(ResourceId::value)
                    .toList();
        }
    }

    /** The primitives of the resources that a changed constraint refers to. */
    private Set<String> constrained() {
        Set<String> names = Stream.of(change.oldObjects(), change.newObjects())
                .flatMap(objects -> objects.childOrEmpty("constraints").descendants())
                .flatMap(element -> element.attributes().values().stream())
                .collect(Collectors.toSet());
        return change.after().childOrEmpty("configuration").childOrEmpty("resources").children().stream()
                .filter(resource -> resource.descendants().anyMatch(part -> names.contains(part.id())))
                .flatMap(Element::descendants)
                .map(Element::id)
                .collect(Collectors.toSet());
    }

    /** The primitives outside clones. An instance of a clone is not meant to move. */
    private Stream<ResourceId> services() {
        return change.after().childOrEmpty("configuration").childOrEmpty("resources").children().stream()
                .filter(resource -> resource.name().matches("primitive|group"))
                .flatMap(Element::descendants)
                .filter(element -> element.name().equals("primitive")
                        && !element.attribute("class", "").equals("stonith"))
                .map(primitive -> new ResourceId(primitive.id()));
    }

    private static Set<NodeId> places(Plan plan, ResourceId id) {
        return plan.placement().getOrDefault(id, new TreeSet<>());
    }
}
