package org.systole.core.node.snapshot;

import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.core.model.Incarnation;
import org.systole.core.model.View;
import org.systole.core.state.ClusterState;
import org.systole.core.state.NodeRecord;

/**
 * Corrects the displayed status by the view while the log does not record losses and reboots: without a majority,
 * during maintenance and during a cold start.
 */
final class ObservedStatus {
    private ObservedStatus() {}

    static Element of(Element cib, ClusterState state, View view) {
        Element status = cib.childOrEmpty("status");
        return cib.replacing(status.withChildren(status.children().stream()
                .map(child -> child.name().equals("node_state") ? corrected(child, state, view) : child)
                .toList()));
    }

    private static Element corrected(Element nodeState, ClusterState state, View view) {
        NodeRecord record = state.node(new NodeId(nodeState.attribute("uname", nodeState.id())));
        Incarnation present = view.members().get(record.node());
        if (!record.online()) {
            return nodeState;
        }
        if (present == null) {
            return nodeState
                    .with("in_ccm", "false")
                    .with("crmd", "offline")
                    .with("join", "down")
                    .with("unreachable", "true");
        }
        boolean rebooted = record.incarnation()
                .filter(recorded -> !recorded.boot().equals(present.boot()))
                .isPresent();
        return rebooted
                ? nodeState.withChildren(nodeState.children().stream()
                        .filter(child -> !child.name().equals("lrm"))
                        .toList())
                : nodeState;
    }
}
