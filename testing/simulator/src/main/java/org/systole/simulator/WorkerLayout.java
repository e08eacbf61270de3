package org.systole.simulator;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.systole.api.model.NodeId;

/** The configuration of a simulated cluster in which node1 to node3 vote, and node4 to node7 are workers. */
final class WorkerLayout {
    static final int VOTERS = 3;
    static final int NODES = 7;

    private WorkerLayout() {}

    static NodeId node(int number) {
        return new NodeId("node" + number);
    }

    static String nodesSection(Options options) {
        return IntStream.rangeClosed(VOTERS + 1, options.hasWorkers() ? NODES : 0)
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

    static String scopes(Options options) {
        return options.hasWorkers() ? pair("g0", 4) + pair("g1", 6) + pair("v0", 5) : "";
    }
}
