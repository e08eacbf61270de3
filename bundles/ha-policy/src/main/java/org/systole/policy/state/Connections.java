package org.systole.policy.state;

import java.time.Duration;
import java.util.Set;
import org.systole.api.model.ResourceId;
import org.systole.cib.settings.Literals;
import org.systole.cib.view.resource.Primitive;
import org.systole.policy.ClusterSnapshot;

/** What the future of its connection means for a remote node (Pacemaker Remote, Remote Nodes and Guest Nodes). */
final class Connections {
    private Connections() {}

    /** How long a connection that broke is not made anew (parameter {@code reconnect_interval}); zero for at once. */
    static Duration interval(Primitive primitive) {
        return primitive.connection()
                ? Literals.duration(primitive.parameters().getOrDefault("reconnect_interval", "0"))
                        .orElse(Duration.ZERO)
                : Duration.ZERO;
    }

    /** Whether it is a connection that broke and is made anew only after a while. */
    static boolean cutOff(Primitive primitive, ResourceState state) {
        return state.failed()
                && state.failure().recurring()
                && !interval(primitive).isZero();
    }

    /** Whether nothing need be done about the node behind a connection that broke before that is made anew. */
    static boolean seenTo(ClusterSnapshot snapshot, Primitive connection) {
        return !snapshot.configuration().options().fencingEnabled()
                || snapshot.reports().stream()
                        .anyMatch(r -> r.fenced()
                                && r.node().id().value().equals(connection.id().value()));
    }

    static NodeStatus after(NodeStatuses health, NodeStatus node, Set<ResourceId> seated) {
        RemoteNodeState life = node.remote();
        boolean assignment = seated.contains(life.remote().connection());
        return switch (life.state()) {
            case ONLINE -> assignment ? staying(node) : leaving(health, node);
            case OFFLINE, CUT -> node.connected(false, assignment, node.uncleanReason());
            case LOST -> assignment ? node.connected(false, true, node.uncleanReason()) : lost(node);
            case UNREACHED -> node.connected(false, assignment, assignment ? node.uncleanReason() : unreached(node));
            case FAILED -> node.connected(false, assignment && life.guest(), node.uncleanReason());
        };
    }

    /** A guest in which a failure asks for fencing comes back with what contains it. */
    private static NodeStatus staying(NodeStatus node) {
        return node.guest() && node.unclean() ? node.connected(false, true, node.uncleanReason()) : node;
    }

    /** What could not be reached, and will not be tried again, may run anything. */
    private static String unreached(NodeStatus node) {
        return node.uncleanReason().isEmpty() ? "the connection is unrecoverable" : node.uncleanReason();
    }

    private static NodeStatus leaving(NodeStatuses health, NodeStatus node) {
        RemoteNodeState life = node.remote();
        boolean reached = life.host() != null && !health.node(life.host()).unclean();
        if (life.unseen() && node.uncleanReason().isEmpty()) {
            return node.connected(true, false, "node is unclean"); // which nobody minded while it was reached
        }
        if (reached || life.guest() || !node.uncleanReason().isEmpty()) {
            return node.connected(true, false, node.uncleanReason());
        }
        String what = !life.active().isEmpty()
                ? "resources are active but connection is unrecoverable"
                : life.asked() ? "" : "resources are in unknown state and connection is unrecoverable";
        return node.connected(true, false, what);
    }

    /** Whoever keeps the connection in his own hands keeps what is behind it there as well. */
    private static NodeStatus lost(NodeStatus node) {
        String active = node.remote().active();
        if (!node.report().known()) {
            return node.connected(false, false, "node is unclean");
        }
        return active.isEmpty() || node.maintenance()
                ? node
                : node.connected(
                        false,
                        false,
                        active + " is active there (fencing will be revoked if remote connection can be re-established"
                                + " elsewhere)");
    }
}
