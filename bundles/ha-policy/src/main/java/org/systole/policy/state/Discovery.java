package org.systole.policy.state;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.Location;
import org.systole.cib.view.rule.RuleContext;
import org.systole.cib.view.rule.Rules;
import org.systole.policy.ClusterSnapshot;

/** Which nodes may be asked for a resource (Pacemaker Explained, Resource Constraints, resource-discovery). */
public final class Discovery {
    /** The few constraints that say something about discovery, by resource. */
    private final Map<ResourceId, List<Location>> discoveries = new LinkedHashMap<>();

    private final RuleContext rules;

    public Discovery(ClusterSnapshot snapshot) {
        this.rules = snapshot.rules();
        for (Location location : snapshot.configuration().locations()) {
            if (location.discovery().equals("never") || location.discovery().equals("exclusive")) {
                discoveries
                        .computeIfAbsent(location.resource(), r -> new ArrayList<>())
                        .add(location);
            }
        }
    }

    /** What constraints say about discovering the instance. */
    public List<Location> of(Instance instance) {
        if (discoveries.isEmpty()) {
            return List.of();
        }
        Set<ResourceId> owners = new LinkedHashSet<>();
        owners.add(instance.primitive().id());
        boolean connection =
                instance.primitive().implied() && instance.primitive().connection();
        if (connection || instance.inside() != null) {
            return discoveries.getOrDefault(instance.primitive().id(), List.of()); // a bundle's are for its containers
        }
        owners.add(instance.top());
        instance.primitive().parent().ifPresent(owners::add);
        return owners.stream()
                .flatMap(o -> discoveries.getOrDefault(o, List.of()).stream())
                .toList();
    }

    /** Whether the node may be asked: of what is said about one node {@code exclusive} counts before {@code never}. */
    public boolean allows(List<Location> discovery, NodeReport node) {
        boolean exclusive = false;
        boolean never = false;
        for (Location location : discovery) {
            boolean here = location.node().equalsIgnoreCase(node.node().id().value()) || holds(location, node);
            if (here && location.discovery().equals("exclusive")) {
                return true;
            }
            exclusive |= location.discovery().equals("exclusive");
            never |= here;
        }
        return !exclusive && !never;
    }

    /** Whether one of the constraint's rules holds for the node. */
    private boolean holds(Location location, NodeReport node) {
        return location.rules().stream().anyMatch(r -> Rules.hold(r, rules.onNode(node.attributes())));
    }

    /** A member that must answer whether it runs the instance and cannot yet, as it has not joined. */
    public Optional<NodeStatus> silent(
            ClusterSnapshot snapshot, Instances instances, NodeStatuses health, Instance instance) {
        boolean asked = snapshot.probes() && !instance.orphan();
        return health.pending().stream()
                .filter(n -> asked && n.remote() == null && instance.inside() == null)
                .filter(n -> instance.primitive().container().isEmpty())
                .filter(n -> n.online() && n.pending() && !n.unclean() && !n.shutdown())
                .filter(n -> snapshot.offers(n.id(), instance.primitive()) && !instances.probed(instance, n.id()))
                .filter(n -> allows(of(instance), n.report()))
                .findFirst();
    }

    /** Whether the remote node has still to answer whether it runs something that may be there. */
    boolean open(ClusterSnapshot snapshot, Instances instances, NodeReport remote) {
        return snapshot.probes()
                && instances
                        .all()
                        .filter(i -> onRemotes(i) && i.inside() == null && !i.orphan())
                        .filter(i -> i.primitive().container().isEmpty())
                        .anyMatch(i -> !instances.probed(i, remote.node().id()) && allows(of(i), remote));
    }

    /** Connections and devices run on members alone. */
    public static boolean onRemotes(Instance instance) {
        return !instance.primitive().connection() && !instance.primitive().fencing();
    }
}
