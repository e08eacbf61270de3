package org.systole.core.status;

import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
import org.systole.core.controller.FailoverReadiness;
import org.systole.core.controller.forecast.Forecast;
import org.systole.core.controller.forecast.Forecaster;
import org.systole.core.controller.forecast.Incident;
import org.systole.core.controller.forecast.Scenario;
import org.systole.core.state.KeptSecrets;
import org.systole.policy.Action;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.Plan;
import org.systole.policy.Scheduler;
import org.systole.policy.SnapshotInput;

/** Where the services run once a node is gone. It reads that from a {@link Forecast}, and keeps it. Thread-safe. */
final class NodeLossForecasts {
    private final SnapshotInput input;
    private final ClusterReport report;
    private final Optional<FailoverReadiness> live;
    private final Map<String, Result> ofLosses = new TreeMap<>();
    private final Map<String, Result> ofStandbys = new TreeMap<>();

    /** Holds the scheduler's work, which the forecasts for all nodes share. */
    private SoftReference<Forecaster> forecaster = new SoftReference<>(null);

    private Set<String> active;
    private Configuration configuration;

    /** Without a running cluster, the plans for all nodes share what was read of the document. */
    private ClusterSnapshot document;

    private FailoverDomains domains;
    private List<Set<String>> groups;

    /**
     * @param destinations the top-level resources that run on the node or are affected, with their nodes afterwards:
     *     those of the primary for a promotable clone, and none if a part of the resource stops
     * @param blocker an unclean node for whose fencing all recoveries wait
     * @param unknown what the forecast cannot tell
     * @param complete whether it has ended within its bounds; otherwise there are no destinations
     */
    record Result(
            SortedMap<String, List<String>> destinations,
            Optional<String> blocker,
            List<String> unknown,
            boolean complete) {
        static final Result NO_EFFECT = new Result(Collections.emptySortedMap(), Optional.empty(), List.of(), true);
    }

    NodeLossForecasts(Element cib, EvaluationTime time, ClusterReport report, Optional<FailoverReadiness> live) {
        this.input = new SnapshotInput(cib, true, time.instant(), time.zone());
        this.report = report;
        this.live = live;
    }

    synchronized Result ifLost(String node) {
        if (runsResources(node) && !ofLosses.containsKey(node)) {
            Set<String> lost = groups().stream()
                    .filter(group -> group.contains(node))
                    .findFirst()
                    .orElse(Set.of(node));
            // Losses that really come together would exceed worker-fencing-limit.
            Function<NodeId, Incident> loss = lost.size() > 1 ? Incident.FencedLoss::new : Incident.Loss::new;
            ofLosses.putAll(forecast(lost, loss));
        }
        return ofLosses.getOrDefault(node, Result.NO_EFFECT);
    }

    synchronized Result ifInStandby(String node) {
        if (runsResources(node) && !ofStandbys.containsKey(node)) {
            ofStandbys.putAll(forecast(Set.of(node), Incident::standby));
        }
        return ofStandbys.getOrDefault(node, Result.NO_EFFECT);
    }

    private boolean runsResources(String node) {
        if (active == null) {
            active = report.resources().stream()
                    .flatMap(NodeLossForecasts::nodesOf)
                    .collect(Collectors.toCollection(TreeSet::new));
        }
        return active.contains(node);
    }

    /** The nodes that run something, in groups that cost one forecast each. Only workers share one. */
    synchronized List<Set<String>> groups() {
        if (groups == null) {
            Map<Boolean, List<String>> byIsWorker = report.nodes().stream()
                    .filter(node -> node.online() && runsResources(node.name()))
                    .map(ClusterReport.NodeLine::name)
                    .collect(Collectors.partitioningBy(this::isWorker));
            groups = new ArrayList<>(domains().independentGroups(byIsWorker.get(true)));
            byIsWorker.get(false).forEach(member -> groups.add(Set.of(member)));
        }
        return groups;
    }

    private boolean isWorker(String node) {
        return live.filter(cluster -> cluster.state().isWorker(new NodeId(node)))
                .isPresent();
    }

    synchronized Configuration configuration() {
        if (configuration == null) {
            configuration = (live.isPresent() ? ClusterSnapshot.of(input) : document()).configuration();
        }
        return configuration;
    }

    private ClusterSnapshot document() {
        if (document == null) {
            document = ClusterSnapshot.of(input);
        }
        return document;
    }

    private FailoverDomains domains() {
        if (domains == null) {
            domains = new FailoverDomains(configuration());
        }
        return domains;
    }

    private Map<String, Result> forecast(Set<String> nodes, Function<NodeId, Incident> incident) {
        Forecast forecast;
        Places after;
        if (live.isPresent()) {
            List<Incident> incidents =
                    nodes.stream().map(NodeId::new).map(incident).toList();
            forecast = forecaster(live.get()).of(new Scenario(Optional.empty(), KeptSecrets.NONE, incidents));
            after = Places.of(forecast.nodes());
        } else {
            Element down = input.cib();
            for (String node : nodes) {
                down = NodeStates.withNodeDown(down, node);
            }
            Plan plan = new Scheduler().plan(ClusterSnapshot.of(input.with(down), document()));
            forecast = Forecast.of(plan, true, List.of());
            after = Places.of(report).after(forecast.plan());
        }
        Map<String, SortedMap<String, List<String>>> destinations = destinations(nodes, after.without(nodes));
        Map<String, Result> results = new TreeMap<>();
        destinations.forEach((node, places) -> results.put(
                node,
                new Result(
                        forecast.complete() ? Collections.unmodifiableSortedMap(places) : Collections.emptySortedMap(),
                        blocker(node, places, forecast.plan()),
                        forecast.unknown(),
                        forecast.complete())));
        return results;
    }

    private Forecaster forecaster(FailoverReadiness cluster) {
        Forecaster current = forecaster.get();
        if (current == null) {
            current = new Forecaster(cluster.state(), cluster.view(), cluster.time());
            forecaster = new SoftReference<>(current);
        }
        return current;
    }

    /** Each effect belongs to the node in whose domain it lies. */
    private Map<String, SortedMap<String, List<String>>> destinations(Set<String> nodes, Places after) {
        Places before = Places.of(report);
        Map<String, SortedMap<String, List<String>>> byNode = new TreeMap<>();
        Map<Object, String> nodesByDomain = new LinkedHashMap<>();
        for (String node : nodes) {
            byNode.put(node, new TreeMap<>());
            nodesByDomain.put(domains().ofNode(node), node);
        }
        for (Item item : report.resources()) {
            List<String> ids = item.instances().stream()
                    .filter(i -> i.active() && !i.disabled() && !i.orphaned() && !isConnection(i))
                    .map(Instance::id)
                    .distinct()
                    .toList();
            if (ids.isEmpty()) {
                continue;
            }
            boolean promoted = item instanceof Clone clone
                    && clone.needsPrimary()
                    && !before.nodes(ids, true).isEmpty();
            List<String> next = after.nodes(ids, promoted);
            List<String> previous = before.nodes(ids, promoted);
            String cause = nodesByDomain.get(domains().ofResource(item.id()));
            if (cause != null && !next.equals(previous)) {
                byNode.get(cause).put(item.id(), next);
            }
            boolean independent = nodes.size() > 1 && domains().isEverywhere(item.id());
            nodesOf(item)
                    .filter(nodes::contains)
                    .forEach(node -> byNode.get(node)
                            .put(
                                    item.id(),
                                    independent
                                            ? previous.stream()
                                                    .filter(other -> !other.equals(node))
                                                    .toList()
                                            : next));
        }
        return byNode;
    }

    /** The resource that declares a worker is only displayed on the coordinator. */
    private static boolean isConnection(Instance instance) {
        return instance.agent().equals("ocf:pacemaker:remote");
    }

    private static Stream<String> nodesOf(Item item) {
        return item.instances().stream()
                .filter(instance -> !isConnection(instance))
                .flatMap(instance -> instance.places().stream())
                .map(ClusterReport.Place::node)
                .distinct();
    }

    private Optional<String> blocker(String node, SortedMap<String, List<String>> destinations, Plan plan) {
        if (!destinations.containsValue(List.of())) {
            return Optional.empty();
        }
        List<Item> own = report.resources().stream()
                .filter(item ->
                        destinations.containsKey(item.id()) && !domains().isEverywhere(item.id()))
                .filter(item -> nodesOf(item).anyMatch(node::equals))
                .toList();
        if (own.stream().anyMatch(item -> !destinations.get(item.id()).isEmpty())) {
            return Optional.empty();
        }
        Set<String> ids = own.stream()
                .flatMap(item -> item.instances().stream())
                .map(Instance::id)
                .collect(Collectors.toCollection(TreeSet::new));
        return plan.steps().stream()
                .filter(step -> step.action() instanceof Action.ResourceAction action
                        && ids.contains(action.resource().value()))
                .flatMap(step -> step.after().stream())
                .flatMap(id -> plan.steps().get(id).action() instanceof Action.Fence fence && fence.cuts()
                        ? Stream.of(fence.node().value())
                        : Stream.empty())
                .filter(other -> !other.equals(node))
                .findFirst();
    }

    /**
     * The clones of which no instance starts anywhere until the lost worker is fenced: those with coupled instances,
     * and those whose instance or primary must move to another node.
     */
    synchronized List<String> waitingClones(String worker) {
        if (!isWorker(worker) || configuration().scopes().isEmpty()) {
            return List.of();
        }
        List<String> waiting = new ArrayList<>();
        ifLost(worker).destinations().forEach((id, next) -> {
            if (configuration().resource(new ResourceId(id)).orElse(null) instanceof CloneSet clone
                    && (clone.hasCoupledInstances() || movesFrom(worker, clone, next))) {
                waiting.add(id);
            }
        });
        return List.copyOf(waiting);
    }

    private boolean movesFrom(String worker, CloneSet clone, List<String> next) {
        Set<String> places = report.resources().stream()
                .filter(item -> item.id().equals(clone.id().value()))
                .flatMap(item -> item.instances().stream())
                .flatMap(instance -> instance.places().stream())
                .filter(place -> !clone.promotable() || Places.isPromoted(place))
                .map(ClusterReport.Place::node)
                .collect(Collectors.toCollection(TreeSet::new));
        return places.contains(worker) && (clone.promotable() || !places.containsAll(next));
    }
}
