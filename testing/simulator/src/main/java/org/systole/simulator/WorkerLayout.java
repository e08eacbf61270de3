package org.systole.simulator;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.systole.api.model.NodeId;

/** A simulated cluster in which node1 to node3 vote, and the others are workers: four, or 16 in chassis of four. */
final class WorkerLayout {
    static final int VOTERS = 3;
    static final int NODES = 7;
    static final int NODES_WITH_CHASSIS = 19;
    static final int CHASSIS = 4;

    /** With chassis, this runs on all nodes, and the services need it as they would a storage network. */
    static final String NETWORK = "network";

    static final String NETWORK_CLONE = "networks";

    private WorkerLayout() {}

    static NodeId node(int number) {
        return new NodeId("node" + number);
    }

    static String nodesSection(Options options) {
        return IntStream.rangeClosed(VOTERS + 1, options.hasWorkers() ? options.nodes() : 0)
                .mapToObj(number -> "<node id='node%1$d' uname='node%1$d' type='remote'/>".formatted(number))
                .collect(Collectors.joining("", "<nodes>", "</nodes>"));
    }

    /** Confines the resource to a node and the next one. */
    static String pair(String resource, int first) {
        return scope(resource, 0, first) + scope(resource, 1, first + 1);
    }

    static String scope(String resource, int slot, int node) {
        return "<rsc_location id='scope-%1$s-%2$d' rsc='%1$s' node='node%3$d' score='0' resource-discovery='exclusive'/>"
                .formatted(resource, slot, node);
    }

    /** Four workers, of which no two form a pair. */
    static List<NodeId> chassis(int index) {
        int first = VOTERS + 1 + index % 2 + 8 * (index / 2);
        return IntStream.range(0, 4).mapToObj(slot -> node(first + 2 * slot)).toList();
    }

    /** The service of the pair that begins with this node, in a {@link Site}. */
    static String service(int first) {
        return first == 6 ? Site.NEIGHBOR : "store" + first;
    }

    /** The services of all pairs but the first, which has the group. */
    static List<String> services() {
        return pairs().mapToObj(WorkerLayout::service).toList();
    }

    private static IntStream pairs() {
        return IntStream.iterate(6, first -> first < NODES_WITH_CHASSIS, first -> first + 2);
    }

    static String networkClone(String primitive) {
        return "<clone id='%s'><meta_attributes id='networks-m'>%s</meta_attributes>%s</clone>"
                .formatted(NETWORK_CLONE, Site.pair(NETWORK_CLONE, "interleave", true), primitive);
    }

    private static String needsNetwork(String resource) {
        return ("<rsc_order id='after-%1$s' first='%2$s' then='%1$s'/>"
                        + "<rsc_colocation id='with-%1$s' rsc='%1$s' with-rsc='%2$s' score='INFINITY'/>")
                .formatted(resource, NETWORK_CLONE);
    }

    /** What a {@link Site} with chassis adds. The last pair's service starts after that of the second pair. */
    static String chassisConstraints() {
        return pair("web", 4)
                + needsNetwork("web")
                + services().stream().map(WorkerLayout::needsNetwork).collect(Collectors.joining())
                + pairs().mapToObj(first -> pair(service(first), first)).collect(Collectors.joining())
                + "<rsc_order id='metadata' first='%s' then='%s'/>"
                        .formatted(Site.NEIGHBOR, service(NODES_WITH_CHASSIS - 1));
    }

    static String scopes(Options options) {
        return (options.hasWorkers() ? pair("g0", 4) + pair("g1", 6) + pair("v0", 5) : "")
                + (options.hasChassis() ? needsNetwork("g0") + needsNetwork("g1") : "");
    }
}
