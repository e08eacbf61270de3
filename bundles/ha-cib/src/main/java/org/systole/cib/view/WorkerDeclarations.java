package org.systole.cib.view;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.cib.view.resource.RemoteNode;

/**
 * Translates Pacemaker's remote nodes into workers. A worker connects by itself, so the scheduler sees an ordinary node
 * and no {@code ocf:pacemaker:remote} resource.
 */
public final class WorkerDeclarations {
    /** The attribute of {@code <status>} that lists the workers of a running cluster. */
    public static final String STATUS_ATTRIBUTE = "workers";

    /** The transient attribute of a worker that cannot be unfenced. It counts as a standby. */
    public static final String UNFENCING_BLOCKED = "#unfencing-blocked";

    private WorkerDeclarations() {}

    /** The nodes that a configuration declares as workers. Guest nodes are not among them. */
    public static List<NodeId> declared(Configuration configuration) {
        return configuration.nodes().stream()
                .filter(node -> node.type().equals("remote"))
                .map(Node::id)
                .toList();
    }

    /** The names of the workers that the cluster has registered. */
    public static Set<String> registered(Element cib) {
        String names = cib.childOrEmpty("status").attribute(STATUS_ATTRIBUTE, "");
        return names.isEmpty() ? Set.of() : new LinkedHashSet<>(List.of(names.split(" ")));
    }

    /** The IDs of the {@code ocf:pacemaker:remote} primitives in a {@code <configuration>}, or in a part of it. */
    public static Set<String> connections(Element configuration) {
        return configuration
                .childOrEmpty("resources")
                .descendants()
                .filter(element -> element.name().equals("primitive")
                        && element.attribute("provider", "").equals("pacemaker")
                        && element.attribute("type", "").equals("remote"))
                .map(Element::id)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** A {@code <configuration>} without these connection resources, and without the references to them. */
    public static Element withoutConnections(Element configuration, Set<String> connections) {
        return ResourcePruning.without(configuration, connections);
    }

    /** The names of the remote nodes whose connection resource is disabled. */
    public static Set<String> disabled(Configuration whole) {
        return whole.remotes().stream()
                .filter(remote -> !remote.guest()
                        && whole.primitive(remote.connection())
                                .orElseThrow()
                                .meta("target-role", "")
                                .equalsIgnoreCase("stopped"))
                .map(remote -> remote.node().value())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The CIB for the scheduler. A worker whose connection resource is disabled is in standby. */
    static Element translate(Element cib, Configuration whole) {
        Set<String> workers = registered(cib);
        Set<String> connections = new TreeSet<>();
        Set<String> disabled = disabled(whole);
        for (RemoteNode remote : whole.remotes()) {
            String name = remote.node().value();
            if (!remote.guest() && workers.contains(name)) {
                connections.add(name);
            }
        }
        return cib.replacing(withoutConnections(cib.childOrEmpty("configuration"), connections)
                .mapChildren(section -> section.name().equals("nodes")
                        ? section.mapChildren(node -> workers.contains(node.attribute("uname", ""))
                                ? asWorker(node, disabled.contains(node.attribute("uname", "")))
                                : node)
                        : section));
    }

    private static Element asWorker(Element node, boolean standby) {
        Element worker = node.with("type", "worker");
        return standby
                ? worker.and(
                        Element.of("instance_attributes", "id", node.id() + "-connection-disabled", "score", "INFINITY")
                                .and(Element.of("nvpair", "name", "standby", "value", "on")))
                : worker;
    }
}
