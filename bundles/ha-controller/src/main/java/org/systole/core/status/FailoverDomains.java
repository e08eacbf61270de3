package org.systole.core.status;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.Node;
import org.systole.cib.view.Order;
import org.systole.cib.view.resource.CloneSet;
import org.systole.cib.view.resource.Primitive;
import org.systole.cib.view.resource.Resource;

/**
 * Partitions the nodes so that no resource and no constraint spans two domains. A failure affects only its own domain,
 * so one forecast can cover the loss of one node in each. Immutable.
 */
final class FailoverDomains {
    private final Configuration configuration;

    /** A union-find forest of nodes and top-level resources. */
    private final Map<Object, Object> parents = new LinkedHashMap<>();

    /** Anonymous clones that run on every node, whatever happens to the other nodes. */
    private final Set<ResourceId> everywhere = new TreeSet<>();

    private final Set<ResourceId> confined = new TreeSet<>();

    FailoverDomains(Configuration configuration) {
        this.configuration = configuration;
        if (configuration.scopes().isEmpty()) {
            return;
        }
        configuration.resources().stream().filter(this::runsEverywhere).forEach(clone -> everywhere.add(clone.id()));
        configuration.colocations().forEach(colocation -> everywhere.remove(top(colocation.dependent())));
        configuration.orders().forEach(order -> everywhere.remove(top(order.then())));
        configuration.locations().forEach(location -> everywhere.remove(top(location.resource())));
        configuration.locations().stream()
                .filter(location -> location.discovery().equals("exclusive") && !location.promotedOnly())
                .forEach(location -> confined.add(location.resource()));
        for (Resource resource : configuration.resources()) {
            if (!everywhere.contains(resource.id())) {
                resource.primitives().flatMap(this::possibleNodes).forEach(node -> union(resource.id(), node));
            }
        }
        configuration.colocations().forEach(colocation -> link(colocation.primary(), colocation.dependent()));
        configuration.orders().stream()
                .filter(order -> order.kind() == Order.Kind.MANDATORY)
                .forEach(order -> order.first().forEach(first -> link(first, order.then())));
    }

    private boolean runsEverywhere(Resource resource) {
        return resource instanceof CloneSet clone
                && !clone.unique()
                && !clone.meta().containsKey("clone-max")
                && clone.primitives().noneMatch(Primitive::promotable);
    }

    private Stream<NodeId> possibleNodes(Primitive primitive) {
        // Only an exclusive constraint on the whole resource keeps it from running outside its scope.
        ResourceId top = top(primitive.id());
        return configuration
                .scopes()
                .of(primitive.id())
                .filter(scope -> confined.contains(top))
                .map(Set::stream)
                .orElseGet(() -> configuration.nodes().stream()
                        .filter(node -> !(primitive.fencing() && node.worker()))
                        .map(Node::id));
    }

    private ResourceId top(ResourceId id) {
        return configuration
                .resource(id)
                .flatMap(Resource::parent)
                .map(this::top)
                .orElse(id);
    }

    private void link(ResourceId primary, ResourceId dependent) {
        if (!everywhere.contains(top(primary))) {
            union(top(dependent), top(primary));
        }
    }

    private void union(Object one, Object other) {
        Object first = root(one);
        Object second = root(other);
        if (!first.equals(second)) {
            // The first is mostly a new resource, so this keeps the trees flat.
            parents.put(first, second);
        }
    }

    private Object root(Object element) {
        Object root = element;
        while (parents.containsKey(root)) {
            root = parents.get(root);
        }
        return configuration.scopes().isEmpty() ? configuration : root;
    }

    /** Groups the nodes so that no two of a group are in one domain. */
    List<Set<String>> independentGroups(List<String> nodes) {
        List<Set<String>> groups = new ArrayList<>();
        Map<Object, Integer> counts = new LinkedHashMap<>();
        for (String node : nodes) {
            int rank = counts.merge(root(new NodeId(node)), 1, Integer::sum);
            if (rank > groups.size()) {
                groups.add(new TreeSet<>());
            }
            groups.get(rank - 1).add(node);
        }
        return groups;
    }

    Object ofNode(String node) {
        return root(new NodeId(node));
    }

    /** For a clone that runs everywhere, that of no node. */
    Object ofResource(String id) {
        return root(top(new ResourceId(id)));
    }

    boolean isEverywhere(String resource) {
        return everywhere.contains(new ResourceId(resource));
    }
}
