package org.systole.core.node;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.agent.ResourceAgent.Operation;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.api.process.CommandRunner;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.resource.Primitive;
import org.systole.cib.view.resource.Resource;
import org.systole.core.model.ProblemCode;
import org.systole.core.node.ServiceNetworkCheck.Link;
import org.systole.core.node.ServiceNetworkCheck.State;
import org.systole.core.node.operation.AgentAttributes;
import org.systole.core.node.service.BackgroundTask;
import org.systole.core.node.service.NodeServices;
import org.systole.core.node.snapshot.NodeSnapshot;
import org.systole.core.request.Answer;
import org.systole.core.request.Verb;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.report.AllowedNodes;
import org.systole.core.state.report.LostCarriers;

/** Polls the links of this node's address resources, publishes the dead ones, and acts on {@link LinkFailover}. */
final class LinkMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(LinkMonitor.class);
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Duration SUBMIT_LIMIT = Duration.ofSeconds(10);
    private static final String ORIGIN = "the check of service links";

    private final NodeId self;
    private final Supplier<NodeSnapshot> now;
    private final Consumer<ResourceId> runMonitors;
    private final ServiceNetworkCheck check = new ServiceNetworkCheck(Path.of("/sys/class/net"), CommandRunner.local());
    private final LinkFailover failover;
    private volatile List<String> problems = List.of();
    private volatile Optional<Addresses> addresses = Optional.empty();

    // Only the polling task uses these.
    private final CarrierLosses losses = new CarrierLosses();
    private Map<ResourceId, Boolean> mustLeave = Map.of();
    private CompletableFuture<?> publishing = CompletableFuture.completedFuture(null);

    /** The address resources in this node's scope, according to one configuration. */
    private record Addresses(Configuration configuration, List<Primitive> resources) {}

    /** Takes what runs the recurring monitors of a primitive's instances at once. */
    LinkMonitor(NodeId self, Supplier<NodeSnapshot> now, Consumer<ResourceId> runMonitors) {
        this.self = self;
        this.now = now;
        this.runMonitors = runMonitors;
        this.failover = new LinkFailover(self);
    }

    /** The part that runs by itself, and submits its requests to this cluster. */
    NodeServices.Service polling(AgentAttributes.Cluster cluster) {
        return services -> {
            BackgroundTask task = services.repeatWhile("systole-links", INTERVAL, () -> poll(cluster));
            services.onReplaced(() -> now.get().state().configuration(), task::request);
            services.onReplaced(() -> now.get().state().nodes().get(self), task::request);
            services.reportProblems(ProblemCode.NETWORK, () -> problems);
        };
    }

    /** False if this is one of two nodes, and the device of an address has no carrier right now. */
    boolean canServe() {
        NodeSnapshot snapshot = now.get();
        return !snapshot.state().layout().isTwoNodeMode()
                || links(snapshot, allowedNodes(snapshot)).values().stream()
                        .noneMatch(link -> link.state() == State.NO_CARRIER);
    }

    /** The node that makes a start or a recurring monitor fail here, because it has the link that this node lacks. */
    Optional<NodeId> nodeWithCarrier(ResourceId instance, Operation operation) {
        ResourceId resource = LinkFailover.primitiveOf(instance);
        return operation == Operation.START ? failover.targetOfStart(resource) : failover.targetOfRunning(resource);
    }

    /** Returns false if this node has no link to watch. */
    private boolean poll(AgentAttributes.Cluster cluster) {
        NodeSnapshot snapshot = now.get();
        NodeRecord node = snapshot.state().nodes().get(self);
        if (node == null
                || !node.online()
                || (isIdle(snapshot)
                        && !node.attributes().containsKey(LinkFailover.ATTRIBUTE)
                        && !node.attributes().containsKey(LostCarriers.ATTRIBUTE))) {
            return false;
        }
        AllowedNodes allowed = allowedNodes(snapshot);
        SortedMap<ResourceId, Link> links = links(snapshot, allowed);
        SortedMap<ResourceId, Link> dead = new TreeMap<>(links);
        dead.values().removeIf(link -> link.state() == State.UP);
        failover.update(new LinkFailover.View(
                        snapshot.state().view(),
                        allowed,
                        snapshot.state().nodes(),
                        snapshot.quorate(),
                        links.keySet(),
                        dead.keySet(),
                        Duration.ofNanos(System.nanoTime()),
                        snapshot.time()))
                .forEach(resource -> clearFailures(cluster, resource));
        SortedMap<ResourceId, String> withoutCarrier =
                losses.update(dead, LostCarriers.of(node).keySet(), Duration.ofNanos(System.nanoTime()));
        if (publishing.isDone() && snapshot.quorate()) {
            publishing = CompletableFuture.allOf(
                    publish(cluster, node, LinkFailover.ATTRIBUTE, LinkFailover.encode(dead.keySet())),
                    publish(cluster, node, LostCarriers.ATTRIBUTE, LostCarriers.encode(withoutCarrier)));
        }
        monitorChanges(node, dead);
        problems = problems(snapshot, allowed, withoutCarrier);
        try {
            check.refreshNames();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return true;
    }

    private boolean isIdle(NodeSnapshot snapshot) {
        return addresses(snapshot).isEmpty() && problems.isEmpty();
    }

    private static AllowedNodes allowedNodes(NodeSnapshot snapshot) {
        return AllowedNodes.at(snapshot.state(), snapshot.time());
    }

    private SortedMap<ResourceId, Link> links(NodeSnapshot snapshot, AllowedNodes allowed) {
        NodeRecord node = snapshot.state().node(self);
        return check.links(addresses(snapshot).stream()
                .collect(Collectors.toMap(Primitive::id, resource -> allowed.parameters(resource, node))));
    }

    @SuppressWarnings("ReferenceEquality") // an unchanged configuration keeps its view
    private List<Primitive> addresses(NodeSnapshot snapshot) {
        Configuration configuration = snapshot.state().view();
        Addresses current = addresses
                .filter(known -> known.configuration() == configuration)
                .orElseGet(() -> new Addresses(
                        configuration,
                        configuration.resources().stream()
                                .flatMap(Resource::primitives)
                                .filter(LostCarriers::isAddress)
                                .filter(resource -> configuration.scopes().includes(resource.id(), self))
                                .toList()));
        addresses = Optional.of(current);
        return snapshot.state().node(self).witness() ? List.of() : current.resources();
    }

    private CompletableFuture<?> publish(AgentAttributes.Cluster cluster, NodeRecord node, String name, String text) {
        if (text.equals(node.attributes().getOrDefault(name, ""))) {
            return CompletableFuture.completedFuture(null);
        }
        Optional<String> value = Optional.of(text).filter(any -> !any.isEmpty());
        return cluster.submit(new Verb.SetTransientAttribute(self, name, value, ORIGIN), SUBMIT_LIMIT);
    }

    /** The agent must see a loss and its end, so that it announces the address, and must learn when it has to fail. */
    private void monitorChanges(NodeRecord node, SortedMap<ResourceId, Link> dead) {
        Map<ResourceId, Boolean> current = new HashMap<>();
        if (!dead.isEmpty()) {
            node.resources().forEach((instance, record) -> {
                ResourceId resource = record.runs() ? LinkFailover.primitiveOf(instance) : instance;
                if (record.runs() && dead.containsKey(resource)) {
                    current.put(resource, failover.targetOfRunning(resource).isPresent());
                }
            });
        }
        SortedSet<ResourceId> changed = new TreeSet<>(current.keySet());
        changed.addAll(mustLeave.keySet());
        changed.removeIf(resource -> current.containsKey(resource)
                ? current.get(resource).equals(mustLeave.get(resource))
                : dead.containsKey(resource));
        mustLeave = current;
        changed.forEach(runMonitors);
    }

    private List<String> problems(NodeSnapshot snapshot, AllowedNodes allowed, SortedMap<ResourceId, String> lost) {
        SortedMap<String, SortedSet<ResourceId>> byDevice = new TreeMap<>();
        addresses(snapshot).stream()
                .filter(resource -> lost.containsKey(resource.id())
                        && allowed.allows(resource, snapshot.state().node(self)))
                .forEach(resource -> byDevice.computeIfAbsent(lost.get(resource.id()), device -> new TreeSet<>())
                        .add(resource.id()));
        List<String> current = byDevice.entrySet().stream()
                .map(entry -> "device " + entry.getKey() + " of " + self + " has no carrier, so clients cannot reach "
                        + entry.getValue().first()
                        + (entry.getValue().size() > 1
                                ? " and " + (entry.getValue().size() - 1) + " more"
                                : "")
                        + " there")
                .toList();
        current.stream()
                .filter(problem -> !problems.contains(problem))
                .forEach(problem -> LOG.warn("SY-1430 The {}. Check its cable and switch port.", problem));
        return current;
    }

    private void clearFailures(AgentAttributes.Cluster cluster, ResourceId resource) {
        LOG.info("SY-1431 The link of {} works again; clearing its failures on this node.", resource);
        var _ = cluster.submit(new Verb.CleanUp(resource, Optional.of(self), ORIGIN), SUBMIT_LIMIT)
                .whenComplete((answer, failure) -> {
                    if (!(answer instanceof Answer.Done)) {
                        LOG.warn(
                                "SY-1432 The failures of {} may not have been cleared. Run: systole resource cleanup {}",
                                resource,
                                resource);
                    }
                });
    }
}
