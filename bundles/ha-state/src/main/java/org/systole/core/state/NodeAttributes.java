package org.systole.core.state;

import org.systole.api.model.NodeId;
import org.systole.cib.view.Turns;
import org.systole.support.Booleans;

/** Reads a node attribute as the scheduler does: a transient value overrides a permanent one. */
public final class NodeAttributes {
    private NodeAttributes() {}

    public static boolean isStandby(ClusterState state, NodeId node) {
        return isTrue(state, node, "standby")
                || Turns.of(state.configuration()).ofNode(node.value()).isPresent();
    }

    public static boolean isTrue(ClusterState state, NodeId node, String name) {
        String permanent = state.view().nodes().stream()
                .filter(configured -> configured.id().equals(node))
                .findFirst()
                .map(configured -> configured.attributes().get(name))
                .orElse("");
        return Booleans.isTrue(state.node(node).attributes().getOrDefault(name, permanent));
    }
}
