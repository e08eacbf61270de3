package org.systole.cli.migrate;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.cib.Element;

/** What a migration needs from the XML output of {@code crm_mon}, which both cluster managers print alike. */
record CrmMonStatus(Element xml) {
    /** Why the cluster is not complete; empty if it has quorum and all these nodes are online. */
    Optional<String> incomplete(List<String> nodes) {
        if (CibEdits.all(xml, "current_dc").noneMatch(dc -> is(dc, "with_quorum"))) {
            return Optional.of("has no coordinator with quorum");
        }
        SortedSet<String> missing = new TreeSet<>(nodes);
        xml.childOrEmpty("nodes").children("node").forEach(node -> {
            String name = node.attribute("name", "");
            boolean online = is(node, "online")
                    && Stream.of("pending", "unclean", "shutdown").noneMatch(flag -> is(node, flag));
            if (!online || !missing.remove(name)) {
                missing.add(name);
            }
        });
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "needs all nodes online and listed in corosync.conf; check " + String.join(", ", missing));
    }

    /** One line, such as "db Promoted on node1", for each instance that runs without a failure. */
    SortedSet<String> running() {
        return services()
                .filter(resource -> !is(resource, "failed"))
                .flatMap(resource -> resource.children("node")
                        .map(node -> resource.id() + " "
                                + resource.attribute("role", "")
                                        .replace("Master", "Promoted")
                                        .replace("Slave", "Unpromoted")
                                + " on " + node.attribute("name", "")))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** One node for each resource that is active. */
    SortedMap<String, String> activeNodes() {
        SortedMap<String, String> nodes = new TreeMap<>();
        services()
                .forEach(resource -> resource.children("node")
                        .forEach(node -> nodes.putIfAbsent(resource.id(), node.attribute("name", ""))));
        return nodes;
    }

    List<String> managed() {
        return services()
                .filter(resource -> is(resource, "managed"))
                .map(Element::id)
                .distinct()
                .toList();
    }

    List<String> failures() {
        return CibEdits.all(xml, "failure")
                .map(failure -> failure.attribute("op_key", "") + " on " + failure.attribute("node", ""))
                .toList();
    }

    private Stream<Element> services() {
        return CibEdits.all(xml.childOrEmpty("resources"), "resource")
                .filter(resource -> !resource.attribute("resource_agent", "").startsWith("stonith"));
    }

    private static boolean is(Element element, String flag) {
        return element.attribute(flag, "").equals("true");
    }
}
