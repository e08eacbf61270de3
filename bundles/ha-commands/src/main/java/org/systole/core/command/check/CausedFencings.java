package org.systole.core.command.check;

import java.util.List;
import java.util.SortedSet;
import java.util.function.Supplier;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.controller.FailoverReadiness;
import org.systole.policy.Plan;

/** Finds the nodes that the cluster would fence after a change, and does not fence without it. */
public final class CausedFencings {
    private CausedFencings() {}

    /** Takes the {@code <cib>} after the change. The plans are made only if there is any cause for a fencing. */
    public static List<NodeId> of(Snapshot now, Element changed, Supplier<Plan> before, Supplier<Plan> after) {
        if (!arePossible(now, changed)) {
            return List.of();
        }
        FailoverReadiness live = now.status().readiness();
        SortedSet<NodeId> nodes =
                live.with(changed.childOrEmpty("configuration")).fencings(after.get());
        if (!nodes.isEmpty()) {
            nodes.removeAll(live.fencings(before.get()));
        }
        return List.copyOf(nodes);
    }

    /** Needs no plan. Only one of two nodes gains quorum by a fencing; any other refuses the change without quorum. */
    public static boolean arePossible(Snapshot now, Element changed) {
        return (now.quorate() || now.votes().twoNode().isPresent()) && hasCause(now, changed);
    }

    /** A node that is not a member, a recorded failure, a request by an attribute, or a ticket. */
    private static boolean hasCause(Snapshot now, Element cib) {
        Element configuration = cib.childOrEmpty("configuration");
        Element status = cib.childOrEmpty("status");
        long members = status.children("node_state")
                .filter(state -> state.attribute("join", "").equals("member")
                        && now.present().contains(new NodeId(state.attribute("uname", state.id()))))
                .count();
        return members
                        < Math.max(
                                configuration.childOrEmpty("nodes").children().size(),
                                status.children("node_state").count())
                || status.anyMatch(element -> element.id().endsWith("_last_failure_0")
                        || element.attribute("name", "").startsWith("fail-count-")
                        || element.attribute("name", "").equals("terminate"))
                || configuration
                        .childOrEmpty("nodes")
                        .anyMatch(pair -> pair.attribute("name", "").equals("terminate"))
                || configuration
                        .childOrEmpty("constraints")
                        .children("rsc_ticket")
                        .anyMatch(ticket -> ticket.attribute("loss-policy", "").equals("fence"));
    }
}
