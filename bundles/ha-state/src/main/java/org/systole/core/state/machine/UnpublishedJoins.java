package org.systole.core.state.machine;

import java.util.Optional;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Fencing;
import org.systole.core.state.Life;
import org.systole.core.state.LogLevel;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.operation.Known;
import org.systole.core.state.operation.ResourceRecord;

/**
 * The time between a node's join and its first {@code Entry.Agents}. The log knows neither its watchdog nor its role as
 * a witness yet, so it may be impossible to fence. If it joined with nothing active and has been given nothing since,
 * its loss leaves it down, as a loss just before the join would have.
 */
public final class UnpublishedJoins {
    private static final String ATTRIBUTE = NodeRecord.PRIVATE + "#joined-idle";

    private UnpublishedJoins() {}

    /** The record of a node that has just joined. The state is the one before the join. */
    static NodeRecord joined(ClusterState state, NodeRecord node, boolean sameBoot) {
        NodeRecord before = state.node(node.node());
        // A new boot keeps what was published, except for the watchdog.
        boolean losesWatchdog = !sameBoot
                && before.life() != Life.UNSEEN
                && (before.certainlyOffMillis().isPresent() || isMarked(before));
        // A device may still switch the new boot off. Only another fencing would switch it on again.
        Fencing attempt = state.fencings().get(node.node());
        boolean usesDevice = attempt != null && !attempt.devices().contains(NodeRecord.WATCHDOG_DEVICE);
        boolean idle = before.isDownAndIdle() || (losesWatchdog && !usesDevice);
        return idle && state.level() >= LogLevel.UNPUBLISHED_JOINS && !state.isWorker(node.node())
                ? node.withAttribute(ATTRIBUTE, Optional.of("true"))
                : node;
    }

    static NodeRecord published(NodeRecord node) {
        return isMarked(node) ? node.withAttribute(ATTRIBUTE, Optional.empty()) : node;
    }

    /** Whether the node needs no fencing. The survivor of a pair gets quorum only by fencing its peer. */
    static boolean hasRunNothing(ClusterState state, NodeRecord node) {
        return state.level() >= LogLevel.UNPUBLISHED_JOINS
                && node.online()
                && isMarked(node)
                && !state.layout().isTwoNodeModeFor(node.node())
                && !UnrecordedActivity.isPossible(state, node.node())
                && node.resources().values().stream().allMatch(UnpublishedJoins::isAtMostProbed);
    }

    private static boolean isAtMostProbed(ResourceRecord record) {
        return (record.known() == Known.UNHEARD || record.certainlyInactive())
                && record.pending().stream()
                        .allMatch(pending -> pending.intent().isProbe());
    }

    /** Whether the node must publish its agents, even if the state already has the same. */
    public static boolean isMarked(NodeRecord node) {
        return node.attributes().containsKey(ATTRIBUTE);
    }
}
