package org.systole.core.plugin;

import java.util.Collections;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.systole.api.model.NodeId;

/**
 * A change of plug-ins that the nodes make one at a time.
 *
 * @param id chosen by the requester, who finds the result by it
 * @param changed the nodes that have the set; during a rollback, those that have yet to undo it
 * @param skipped the nodes that lost their turn; they catch up after the rollout
 * @param lostWhileActivating whether a node has been lost during its activation
 * @param failure why the rollout is being rolled back; empty while it proceeds
 */
public record Rollout(
        String id,
        PluginSet set,
        SortedSet<NodeId> changed,
        SortedSet<NodeId> skipped,
        Turn turn,
        boolean lostWhileActivating,
        Optional<String> failure) {
    /**
     * The permission of one node to change the plug-ins.
     *
     * @param number counts the turns of the rollout, so that a late report is not taken for a later turn
     * @param activating whether the node has the jars and may have run their code
     */
    public record Turn(int number, NodeId node, boolean activating) {}

    public Rollout {
        changed = Collections.unmodifiableSortedSet(new TreeSet<>(changed));
        skipped = Collections.unmodifiableSortedSet(new TreeSet<>(skipped));
    }

    public boolean isRollingBack() {
        return failure.isPresent();
    }

    /** Such as "the installation of example 1.0.0 (0123456789ab)". */
    public String describe() {
        return set.describe();
    }

    Rollout withTurn(Turn next) {
        return new Rollout(id, set, changed, skipped, next, lostWhileActivating, failure);
    }

    Rollout withChanged(NodeId node, boolean isChanged) {
        SortedSet<NodeId> next = new TreeSet<>(changed);
        if (isChanged) {
            next.add(node);
        } else {
            next.remove(node);
        }
        return new Rollout(id, set, next, skipped, turn, lostWhileActivating, failure);
    }

    Rollout withSkipped(NodeId node, boolean wasActivating) {
        SortedSet<NodeId> next = new TreeSet<>(skipped);
        next.add(node);
        return new Rollout(id, set, changed, next, turn, lostWhileActivating || wasActivating, failure);
    }

    Rollout withFailure(String reason) {
        return new Rollout(id, set, changed, skipped, turn, lostWhileActivating, Optional.of(reason));
    }
}
