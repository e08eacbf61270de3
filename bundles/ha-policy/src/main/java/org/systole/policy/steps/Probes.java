package org.systole.policy.steps;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.Location;
import org.systole.cib.view.resource.RemoteNode;
import org.systole.policy.Action;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.state.Definitions;
import org.systole.policy.state.Discovery;
import org.systole.policy.state.Instance;
import org.systole.policy.state.Instances;
import org.systole.policy.state.NodeStatus;
import org.systole.policy.state.NodeStatuses;
import org.systole.policy.state.ResourceState;
import org.systole.policy.steps.actions.Act;
import org.systole.policy.steps.actions.BlockReason;
import org.systole.policy.steps.actions.ResourceActions;

/**
 * Asks every node once whether a resource already runs there, before it is first started (Pacemaker Explained,
 * Resource Operations; Resource Constraints, resource-discovery).
 */
final class Probes {
    private final ClusterSnapshot snapshot;
    private final Instances instances;
    private final NodeStatuses health;
    private final Discovery discoveries;
    private final List<NodeStatus> withoutWorkers;
    private final Map<ResourceId, ResourceActions> works;
    private final Map<ResourceId, List<Integer>> steps = new LinkedHashMap<>();
    /** The copies that are to be on a node, by name and node: the probe there asks for them. */
    private final Map<String, ResourceId> seated = new LinkedHashMap<>();
    /** The connections into containers that neither run nor will: there is nothing to be connected to. */
    private final Set<ResourceId> pointless = new LinkedHashSet<>();

    Probes(
            ClusterSnapshot snapshot,
            Instances instances,
            NodeStatuses health,
            Map<ResourceId, ResourceActions> works,
            Draft draft) {
        this.snapshot = snapshot;
        this.instances = instances;
        this.health = health;
        this.works = works;
        this.withoutWorkers =
                health.nodes().stream().filter(n -> !n.report().node().worker()).toList();
        this.discoveries = new Discovery(snapshot);
        for (ResourceActions work : works.values()) {
            boolean copy = !work.instance.name().equals(work.instance.id()); // others are asked for by their own id
            if (copy && work.assignment.assigned()) {
                seated.putIfAbsent(place(work.instance, work.assignment.node()), work.instance.id());
            }
        }
        for (RemoteNode remote : snapshot.configuration().remotes()) {
            ResourceActions container =
                    remote.bundle() ? works.get(remote.container().orElseThrow()) : null;
            if (container != null && !container.active() && !container.wants(Act.START)) {
                pointless.add(remote.connection());
            }
        }
        if (snapshot.probes()) {
            instances.all().filter(i -> !i.orphan()).forEach(i -> probe(i, draft));
        }
    }

    private static String place(Instance instance, NodeStatus node) {
        return instance.name() + " " + node.id();
    }

    /** The probes still to come for the instance, by step. */
    List<Integer> of(Instance instance) {
        return steps.getOrDefault(instance.name(), List.of());
    }

    private void probe(Instance instance, Draft draft) {
        if (steps.containsKey(instance.name())) {
            return; // copies of an anonymous clone share one probe for each node
        }
        if (pointless.contains(instance.id())
                || instances.probedBy(instance, health.nodes().size())) {
            return;
        }
        List<Integer> found = new ArrayList<>();
        List<Location> discovery = discoveries.of(instance);
        Duration timeout = null;
        for (NodeStatus node : candidates(instance)) {
            // A node without the agent answers as well: that nothing of it was started there.
            if (asks(instance, node)
                    && !snapshot.witness(node.id())
                    && !instances.probed(instance, node.id())
                    && discoveries.allows(discovery, node.report())) {
                boolean underWay = underWay(instance, node.id());
                if (timeout == null) {
                    timeout = instance.primitive()
                            .operation("monitor", Duration.ZERO)
                            .timeout();
                }
                found.add(draft.add(
                        new Action.ResourceAction(
                                Action.Operation.PROBE,
                                instance.name(),
                                seated.getOrDefault(place(instance, node), instance.id()),
                                node.id(),
                                Duration.ZERO,
                                timeout,
                                Definitions.of(instance.primitive(), node, snapshot)),
                        underWay,
                        node.pending()
                                ? BlockReason.itself("node " + node.id() + " has not joined yet")
                                : BlockReason.NONE,
                        ""));
            }
        }
        steps.put(instance.name(), found);
    }

    /** Saves a look at every node for a resource with a small scope. Workers have no fence devices. */
    private List<NodeStatus> candidates(Instance instance) {
        if (instance.primitive().fencing()) {
            return withoutWorkers;
        }
        return snapshot.configuration()
                .scopes()
                .of(instance.primitive().id())
                .filter(scope -> snapshot.origin().hasOnlyMembers())
                .map(scope -> scope.stream()
                        .map(health::node)
                        .sorted(Comparator.comparingInt(NodeStatus::index))
                        .toList())
                .orElse(health.nodes());
    }

    /**
     * Members answer, also one that is about to leave: it may only go once it is known to run nothing. Remote nodes
     * answer while they are reached: a machine of its own also just before its connection
     * ends and once it is reached again. In a guest that is only to be started nothing can run yet.
     */
    private boolean asks(Instance instance, NodeStatus node) {
        if (instance.primitive().container().isPresent()) {
            return false; // what runs inside another resource runs nowhere without it
        }
        if (node.remote() == null) {
            return instance.inside() == null && node.online() && !node.unclean();
        }
        boolean reserved = (node.remote().remote().bundle() || instance.inside() != null)
                && !node.id().equals(instance.inside());
        boolean inside = node.guest() ? inGuests(instance) : Discovery.onRemotes(instance);
        boolean reached = node.online() && !(node.guest() && node.shutdown()) || node.coming() && !stranded(node);
        return reached && !reserved && !node.unclean() && inside && (!node.guest() || stays(node));
    }

    /** A remote node to which no connection can start is not asked, so that nothing waits for its answer. */
    private boolean stranded(NodeStatus remote) {
        ResourceActions connection = works.get(remote.remote().remote().connection());
        return connection != null && connection.start && !connection.startable;
    }

    /** Whether what contains the guest runs and stays where it is. */
    private boolean stays(NodeStatus guest) {
        ResourceActions container =
                works.get(guest.remote().remote().container().orElseThrow());
        return container != null && container.active() && !container.wants(Act.STOP) && !container.wants(Act.START);
    }

    /** Nor is what contains a guest, or the container of a bundle, inside of a guest. */
    static boolean inGuests(Instance instance) {
        return Discovery.onRemotes(instance)
                && instance.primitive().meta("remote-node", "").isBlank()
                && !instance.primitive().implied();
    }

    private boolean underWay(Instance instance, NodeId node) {
        return instances.states(instance.name(), node).stream().anyMatch(ResourceState::probing);
    }
}
