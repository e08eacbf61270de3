package org.systole.cib.view;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.view.resource.Bundle;
import org.systole.cib.view.resource.BundleReader;
import org.systole.cib.view.resource.Primitive;
import org.systole.cib.view.resource.RemoteNode;
import org.systole.cib.view.resource.Resource;
import org.systole.cib.view.resource.ResourceReader;
import org.systole.cib.view.rule.Score;

/**
 * Finds the nodes that exist because of resources: an {@code ocf:pacemaker:remote} primitive is a remote node of its
 * name, and a {@code remote-node} meta-attribute makes a primitive the container of a guest node, whose connection is
 * not written down anywhere (Pacemaker Remote, Remote Nodes and Guest Nodes).
 */
final class RemoteNodeReader {
    private static final String AGENT = "ocf:pacemaker:remote";

    private final List<RemoteNode> remotes = new ArrayList<>();
    private final List<Resource> implied = new ArrayList<>();

    RemoteNodeReader(List<Resource> resources, ResourceReader reader) {
        List<Primitive> candidates = Configuration.primitives(resources).stream()
                .filter(p -> p.connection() || p.meta().containsKey("remote-node"))
                .toList();
        Set<String> names = new TreeSet<>();
        if (!candidates.isEmpty()) {
            resources.stream().flatMap(Resource::all).forEach(r -> names.add(r.id().value()));
        }
        candidates.forEach(p -> {
            String guest = p.meta("remote-node", "");
            if (p.agent().equals(AGENT) && !p.cloned() && !p.implied()) {
                remotes.add(new RemoteNode(new NodeId(p.id().value()), p.id(), Optional.empty(), false));
            } else if (!guest.isBlank() && !p.cloned() && names.add(guest)) {
                ResourceId connection = new ResourceId(guest);
                remotes.add(new RemoteNode(new NodeId(guest), connection, Optional.of(p.id()), false));
                implied.add(reader.primitive(connection(p, guest)));
            }
        });
        resources.stream()
                .filter(Bundle.class::isInstance)
                .forEach(b -> remotes.addAll(BundleReader.guests((Bundle) b)));
    }

    /** The remote nodes, in document order. */
    List<RemoteNode> remotes() {
        return remotes;
    }

    /** Their connections as far as they are not written down. */
    List<Resource> implied() {
        return implied;
    }

    /** Nobody may touch the connection where nobody may touch what contains the guest; maintenance does not count. */
    private static Element connection(Primitive container, String name) {
        Element parameters = Element.of("instance_attributes", "id", name + "-instance_attributes");
        for (String part : List.of("addr", "port")) {
            String value = container.meta("remote-" + part, "");
            if (!value.isBlank()) {
                parameters = parameters.and(pair(name, part, value));
            }
        }
        Element meta = Element.of("meta_attributes", "id", name + "-meta_attributes")
                .and(pair(name, "container", container.id().value()))
                .and(pair(name, "is-managed", Boolean.toString(container.managed())))
                .and(pair(name, "allow-migrate", container.meta("remote-allow-migrate", "false")));
        Element operations = Element.of("operations")
                .and(Element.of("op", "id", name + "-m", "name", "monitor", "interval", "30s", "timeout", "30s"))
                .and(Element.of(
                        "op",
                        "id",
                        name + "-s",
                        "name",
                        "start",
                        "interval",
                        "0",
                        "timeout",
                        container.meta("remote-connect-timeout", "60s")));
        return Element.of("primitive", "id", name, "class", "ocf", "provider", "pacemaker", "type", "remote")
                .and(meta)
                .and(parameters)
                .and(operations);
    }

    private static Element pair(String owner, String name, String value) {
        return Element.of("nvpair", "id", owner + "-" + name, "name", name, "value", value);
    }

    /** The nodes, those of resources among them, each of its type. */
    List<Node> among(List<Node> nodes) {
        List<Node> all = new ArrayList<>();
        Set<NodeId> known = new TreeSet<>();
        for (Node node : nodes) {
            RemoteNode remote = remotes.stream()
                    .filter(r -> r.node().equals(node.id()))
                    .findFirst()
                    .orElse(null);
            all.add(remote == null ? node : typed(node, remote));
            known.add(node.id());
        }
        remotes.stream()
                .filter(r -> known.add(r.node()))
                .map(r -> typed(unlisted(r.node()), r))
                .forEach(all::add);
        return all;
    }

    private static Node unlisted(NodeId id) {
        return new Node(id, id.value(), "", new TreeMap<>(), new TreeMap<>(), false, 0);
    }

    private static Node typed(Node node, RemoteNode remote) {
        return new Node(
                node.id(),
                node.uuid(),
                remote.guest() ? "guest" : "remote",
                node.attributes(),
                node.utilization(),
                node.listed(),
                node.score());
    }

    /** A remote node whose connection was deleted still exists while that connection runs. */
    void addDeleted(Element status, List<Node> written) {
        Set<String> deleted = new TreeSet<>();
        status.children("node_state").forEach(s -> deleted.add(s.id()));
        written.forEach(n -> deleted.remove(n.uuid()));
        remotes.forEach(r -> deleted.remove(r.node().value()));
        for (String name : deleted) {
            status.descendants()
                    .filter(h -> h.name().equals("lrm_resource") && h.id().equals(name) && connected(h))
                    .findFirst()
                    .ifPresent(h -> remotes.add(new RemoteNode(
                            new NodeId(name),
                            new ResourceId(name),
                            h.attribute("container").map(ResourceId::new),
                            false)));
        }
    }

    private static boolean connected(Element history) {
        return history.attribute("type", "").equals("remote")
                && history.children("lrm_rsc_op")
                        .max(Comparator.comparingInt(op -> Score.of(op.attribute("call-id", "0"), 0)))
                        .filter(op -> !op.attribute("operation", "").equals("stop")
                                && op.attribute("rc-code", "").equals("0"))
                        .isPresent();
    }
}
