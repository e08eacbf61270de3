package org.systole.core.status;

import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.report.ClusterReport;
import org.systole.cib.report.ClusterReport.Clone;
import org.systole.cib.report.ClusterReport.Instance;
import org.systole.cib.report.ClusterReport.Item;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.resource.CloneSet;
import org.systole.cib.view.rule.EvaluationTime;
import org.systole.policy.Action;
import org.systole.policy.Action.Operation;
import org.systole.policy.Action.ResourceAction;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.Plan;
import org.systole.policy.Scheduler;
import org.systole.policy.SnapshotInput;

/** Where the scheduler would run each service once a node is down. Thread-safe. */
public final class PlacementForecast {
    private final SnapshotInput input;
    private final Map<String, SortedMap<String, List<String>>> cache = new TreeMap<>();

    /** Holds only the parsed CIB, which the plans for all nodes share. */
    private SoftReference<ClusterSnapshot> parsed = new SoftReference<>(null);

    /** By lost node: an unclean node whose fencing all its services would wait for. */
    private final Map<String, String> blockers = new TreeMap<>();

    /** By lost worker: the clones whose instances would wait for its fencing on all nodes. */
    private final Map<String, List<String>> waitingClones = new TreeMap<>();

    private final UnaryOperator<Plan> asExecuted;
    private final ClusterReport report;
    private FailoverDomains domains;
    private List<Set<String>> groups;

    PlacementForecast(Element cib, EvaluationTime time, ClusterReport report, UnaryOperator<Plan> asExecuted) {
        this.asExecuted = asExecuted;
        this.report = report;
        this.input = new SnapshotInput(cib, true, time.instant(), time.zone());
    }

    /** The CIB with a node certainly down and running nothing. */
    public static Element withNodeDown(Element cib, String node) {
        return withNodesDown(cib, Set.of(node));
    }

    private static Element withNodesDown(Element cib, Set<String> nodes) {
        return cib.replacing(cib.childOrEmpty("status")
                .mapChildren(state -> nodes.contains(state.attribute("uname", state.id()))
                        ? state.withChildren(List.of())
                                .with("in_ccm", "false")
                                .with("crmd", "offline")
                                .with("join", "down")
                                .with("expected", "down")
                        : state));
    }

    /**
     * The top-level resources that run on the node or would be affected, with their nodes afterwards: those of the
     * primary for a promotable clone, and none if a part of the resource would stop.
     */
    synchronized SortedMap<String, List<String>> without(String node, boolean fenced) {
        if (!cache.containsKey(node)) {
            Set<String> lost = groups().stream()
                    .filter(group -> group.contains(node))
                    .findFirst()
                    .orElse(Set.of(node));
            forecast(lost, fenced);
        }
        return Collections.unmodifiableSortedMap(cache.get(node));
    }

    /** The nodes that run something, in groups that cost one plan each. */
    synchronized List<Set<String>> groups() {
        if (groups == null) {
            domains = new FailoverDomains(parse(input).configuration());
            groups = domains.independentGroups(report.nodes().stream()
                    .filter(node -> node.online() && node.running() > 0)
                    .map(ClusterReport.NodeLine::name)
                    .toList());
        }
        return groups;
    }

    /** The unclean node for whose fencing every recovery from the loss of this node would wait. */
    synchronized Optional<String> blocker(String node, boolean fenced) {
        without(node, fenced);
        return Optional.ofNullable(blockers.get(node));
    }

    synchronized List<String> waitingClones(String node, boolean fenced) {
        without(node, fenced);
        return waitingClones.getOrDefault(node, List.of());
    }

    /** Whether only the plan can tell what an unclean node blocks. Without fencing, it has no such waits. */
    synchronized boolean plansWaitsByScope() {
        Configuration configuration = parse(input).configuration();
        return !configuration.scopes().isEmpty() && configuration.options().fencingEnabled();
    }

    synchronized RebootDomains rebootDomains() {
        return new RebootDomains(parse(input).configuration());
    }

    synchronized boolean areInOneDomain(String node, String other) {
        groups();
        return domains.ofNode(node).equals(domains.ofNode(other));
    }

    private void forecast(Set<String> lost, boolean fenced) {
        Places after = new Places(report, lost);
        Element down = withNodesDown(AgentElections.withAssumedScores(input.cib(), report, lost), lost);
        Plan plan = plan(input.with(down));
        Set<String> stopped = stoppedDuringFencing(plan, report);
        // What depends on a worker stops only after its fencing.
        Configuration configuration = parse(input).configuration();
        List<String> workers = configuration.nodes().stream()
                .filter(node -> node.worker() && lost.contains(node.id().value()))
                .map(node -> node.id().value())
                .toList();
        Set<Object> ofWorkers = new LinkedHashSet<>();
        workers.forEach(worker -> ofWorkers.add(domains.ofNode(worker)));
        stopped.removeIf(id -> ofWorkers.contains(domains.ofResource(id)));
        if (fenced && !stopped.isEmpty()) {
            SortedMap<ResourceId, NodeId> returning = new TreeMap<>();
            Places.runnable(plan).stream()
                    .filter(action -> action.operation() == Operation.START
                            && stopped.contains(action.resource().value()))
                    .filter(action -> !dependsOnMaintenance(action.node(), lost))
                    .forEach(action -> returning.put(action.instance(), action.node()));
            stopped.forEach(id -> after.of(id).clear());
            plan = plan(new SnapshotInput(
                    down.replacing(withStopped(down.childOrEmpty("status"), stopped)),
                    true,
                    input.now(),
                    input.zone(),
                    returning));
        }
        after.execute(plan);
        store(lost, after);
        findBlockers(lost, plan);
        if (fenced && !configuration.scopes().isEmpty()) {
            findWaitingClones(workers, configuration);
        }
    }

    /** Besides those with coupled instances: a clone whose instance or primary must move to another node. */
    private void findWaitingClones(List<String> workers, Configuration configuration) {
        Places before = new Places(report, Set.of());
        for (Item item : workers.isEmpty() ? List.<Item>of() : report.resources()) {
            if (configuration.resource(new ResourceId(item.id())).orElse(null) instanceof CloneSet clone) {
                List<String> ids =
                        item.instances().stream().map(Instance::id).distinct().toList();
                Set<String> places = new TreeSet<>(before.of(ids, clone.promotable()));
                workers.stream()
                        .filter(worker -> cache.get(worker).containsKey(item.id()))
                        .filter(worker -> clone.hasCoupledInstances()
                                || (places.contains(worker)
                                        && (clone.promotable()
                                                || !places.containsAll(
                                                        cache.get(worker).get(item.id())))))
                        .forEach(worker -> waitingClones
                                .computeIfAbsent(worker, any -> new ArrayList<>())
                                .add(item.id()));
            }
        }
    }

    private void findBlockers(Set<String> lost, Plan plan) {
        List<Action> fencings = plan.steps().stream()
                .map(Plan.Step::action)
                .filter(Places::isOtherFencing)
                .toList();
        if (fencings.isEmpty()) {
            return;
        }
        Set<String> possible = activated(plan, action -> false);
        Set<String> unblocked = activated(plan, Places::isOtherFencing);
        Map<String, Set<String>> blocked = new TreeMap<>();
        for (String node : lost) {
            Set<String> recovered = new TreeSet<>();
            report.resources().stream()
                    .filter(item -> item.nodes().contains(node) && !domains.isEverywhere(item.id()))
                    .forEach(item -> item.instances().forEach(instance -> recovered.add(instance.id())));
            recovered.retainAll(possible);
            if (!recovered.isEmpty() && Collections.disjoint(recovered, unblocked)) {
                blocked.put(node, recovered);
            }
        }
        for (int i = 0; i < fencings.size() && !blocked.isEmpty(); i++) {
            Action.Fence fence = (Action.Fence) fencings.get(i);
            Set<String> without = activated(plan, fence::equals);
            blocked.forEach((node, recovered) -> {
                if (Collections.disjoint(recovered, without)) {
                    blockers.put(node, fence.node().value());
                }
            });
            blocked.keySet().removeAll(blockers.keySet());
        }
    }

    private static Set<String> activated(Plan plan, Predicate<Action> isRefused) {
        Set<String> ids = new TreeSet<>();
        for (Plan.Step step : plan.runnable(isRefused)) {
            if (step.action() instanceof ResourceAction action
                    && (action.operation() == Operation.START || action.operation() == Operation.PROMOTE)) {
                ids.add(action.resource().value());
            }
        }
        return ids;
    }

    /** Until a node in maintenance is fenced, no start is planned for what depends on its resources. */
    private boolean dependsOnMaintenance(NodeId target, Set<String> lost) {
        return report.nodes().stream()
                .anyMatch(node -> node.maintenance()
                        && lost.contains(node.name())
                        && areInOneDomain(node.name(), target.value()));
    }

    private void store(Set<String> lost, Places after) {
        Places before = new Places(report, Set.of());
        Map<Object, String> lostByDomain = new LinkedHashMap<>();
        for (String node : lost) {
            cache.put(node, new TreeMap<>());
            lostByDomain.put(domains.ofNode(node), node);
        }
        for (Item item : report.resources()) {
            List<String> ids = item.instances().stream()
                    .filter(i -> i.active() && !i.disabled() && !i.orphaned())
                    .map(Instance::id)
                    .distinct()
                    .toList();
            boolean promoted = item instanceof Clone clone
                    && clone.needsPrimary()
                    && !before.of(ids, true).isEmpty();
            List<String> nodes = after.of(ids, promoted);
            List<String> previous = before.of(ids, promoted);
            if (!isConnection(item)
                    && !nodes.equals(previous)
                    && lostByDomain.containsKey(domains.ofResource(item.id()))) {
                cache.get(lostByDomain.get(domains.ofResource(item.id()))).put(item.id(), nodes);
            }
            item.nodes().stream()
                    .filter(node -> !ids.isEmpty() && lost.contains(node) && !isConnection(item))
                    .forEach(node -> cache.get(node)
                            .put(
                                    item.id(),
                                    domains.isEverywhere(item.id())
                                            ? previous.stream()
                                                    .filter(other -> !other.equals(node))
                                                    .toList()
                                            : nodes));
        }
    }

    /** The resource that declares a worker is only displayed on the coordinator. */
    private static boolean isConnection(Item item) {
        return item instanceof Instance instance && instance.agent().equals("ocf:pacemaker:remote");
    }

    private ClusterSnapshot parse(SnapshotInput from) {
        ClusterSnapshot snapshot = ClusterSnapshot.of(from, parsed.get());
        parsed = new SoftReference<>(snapshot);
        return snapshot;
    }

    private Plan plan(SnapshotInput from) {
        return asExecuted.apply(new Scheduler().plan(parse(from)));
    }

    /** What depends on a lost voter's service stops at once. The plan after the fencing no longer finds it running. */
    private static Set<String> stoppedDuringFencing(Plan plan, ClusterReport report) {
        Set<String> stopped = new TreeSet<>();
        Places.runnable(plan).stream()
                .filter(action -> action.operation() == Operation.STOP)
                .forEach(action -> stopped.add(action.resource().value()));
        report.resources().stream()
                .filter(Clone.class::isInstance)
                .flatMap(clone -> clone.instances().stream())
                .map(Instance::id)
                .forEach(stopped::remove);
        return stopped;
    }

    private static Element withStopped(Element element, Set<String> ids) {
        if (!element.name().equals("lrm_resource")) {
            return element.mapChildren(child -> withStopped(child, ids));
        }
        return ids.contains(element.id())
                ? element.and(Element.of("lrm_rsc_op", "operation", "stop", "call-id", "999999999", "rc-code", "0"))
                : element;
    }

    /** For each instance id, its nodes and the operation that last took effect there. */
    private static final class Places {
        private final Map<String, Map<String, Operation>> nodes = new TreeMap<>();

        Places(ClusterReport report, Set<String> lost) {
            report.instances()
                    .forEach(instance -> instance.places().stream()
                            .filter(place -> !lost.contains(place.node()))
                            .forEach(place -> of(instance.id())
                                    .put(
                                            place.node(),
                                            place.role().startsWith("Promot")
                                                    ? Operation.PROMOTE
                                                    : Operation.MONITOR)));
        }

        private Map<String, Operation> of(String id) {
            return nodes.computeIfAbsent(id, key -> new TreeMap<>());
        }

        List<String> of(List<String> ids, boolean promoted) {
            if (ids.stream().anyMatch(id -> of(id).isEmpty())) {
                return List.of();
            }
            List<String> found = select(ids, last -> !promoted || last == Operation.PROMOTE);
            // An agent sets its promotion score only when it has started.
            return found.isEmpty() ? select(ids, Operation.START::equals) : found;
        }

        private List<String> select(List<String> ids, Predicate<Operation> filter) {
            return ids.stream()
                    .flatMap(id -> of(id).entrySet().stream())
                    .filter(place -> filter.test(place.getValue()))
                    .map(Map.Entry::getKey)
                    .distinct()
                    .sorted()
                    .toList();
        }

        void execute(Plan plan) {
            List<ResourceAction> actions = runnable(plan);
            for (Operation operation : List.of(
                    Operation.DEMOTE, Operation.STOP, Operation.MIGRATE_FROM, Operation.START, Operation.PROMOTE)) {
                actions.stream()
                        .filter(action -> action.operation() == operation)
                        .forEach(action -> of(action.resource().value())
                                .compute(
                                        action.node().value(),
                                        (node, last) -> operation == Operation.STOP ? null : operation));
            }
        }

        /** The lost nodes are down already. A fencing that is outstanding now may never succeed. */
        private static boolean isOtherFencing(Action action) {
            return action instanceof Action.Fence fence && fence.cuts();
        }

        private static List<ResourceAction> runnable(Plan plan) {
            return plan.runnable(Places::isOtherFencing).stream()
                    .map(Plan.Step::action)
                    .filter(ResourceAction.class::isInstance)
                    .map(ResourceAction.class::cast)
                    .toList();
        }
    }
}
