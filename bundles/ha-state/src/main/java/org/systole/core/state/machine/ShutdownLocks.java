package org.systole.core.state.machine;

import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.systole.api.model.ResourceId;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Life;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.StateCause;
import org.systole.core.state.operation.Intent;
import org.systole.core.state.operation.ResourceRecord;

/**
 * The rules about resources that wait for their node when it was shut down (Pacemaker Explained, Cluster Options,
 * shutdown-lock): which are locked to it, and what is kept of it meanwhile. The policy decides what a lock means, and
 * {@code controller.Cleanups} when it is over.
 */
public final class ShutdownLocks {
    private ShutdownLocks() {}

    /** What is known of a resource that was just stopped: locked to the node if that was because the node leaves. */
    static ResourceRecord stopped(ClusterState state, NodeRecord node, Intent stop, ResourceRecord after) {
        String since = node.attributes().getOrDefault(NodeRecord.SHUTDOWN, "");
        boolean locks = node.draining()
                && isWanted(state)
                && state.facts().single(stop.resource())
                && since.matches("\\d{1,15}")
                && stop.at() >= Long.parseLong(since); // what was on its way already may go on
        return locks ? after.locked(Long.parseLong(since)) : after;
    }

    /** The node after it has left, with only what is locked to it and what it has left running. */
    static NodeRecord left(NodeRecord node) {
        TreeMap<ResourceId, ResourceRecord> kept = locked(node, Function.identity());
        node.resources().forEach((id, record) -> {
            if (NodeRecord.isLeft(record) && !record.isFenceDevice()) {
                kept.put(id, record);
            }
        });
        NodeRecord left = node.down("", StateCause.DRAINED.text).withResources(kept);
        return left.hasLeftResources()
                ? left.withAttribute(
                        "maintenance", Optional.ofNullable(node.attributes().get("maintenance")))
                : left;
    }

    /** What is locked to a node that comes back; whether it runs there now has to be asked. */
    static TreeMap<ResourceId, ResourceRecord> back(NodeRecord before) {
        return locked(before, record -> ResourceRecord.unheard(record.agent()).locked(record.lockedSince()));
    }

    private static TreeMap<ResourceId, ResourceRecord> locked(
            NodeRecord node, Function<ResourceRecord, ResourceRecord> form) {
        TreeMap<ResourceId, ResourceRecord> locked = new TreeMap<>();
        node.resources().forEach((id, record) -> {
            if (record.lockedSince() > 0) {
                locked.put(id, form.apply(record));
            }
        });
        return locked;
    }

    /**
     * The node after somebody cleaned a resource up. A lock ends only where he names the node: else to forget failures
     * would start what waits for its node.
     */
    static NodeRecord cleanedUp(NodeRecord node, ResourceId resource, boolean named) {
        if (node.life() == Life.DOWN && !node.certainlyInactive(resource)) {
            return node; // it was left running, and no probe could follow
        }
        ResourceRecord before = node.resources().get(resource);
        if (!named && before != null && StrayDelivery.isIncomplete(before)) {
            return node; // another probe would report it as running
        }
        NodeRecord forgotten = node.withoutHistoryOf(resource);
        boolean stays = !named && before != null && before.lockedSince() > 0;
        return stays ? forgotten.with(resource, node.online() ? asked(before) : before) : forgotten;
    }

    private static ResourceRecord asked(ResourceRecord before) {
        return before.pending().isPresent()
                ? before
                : ResourceRecord.unheard(before.agent()).locked(before.lockedSince());
    }

    /** The state after a change of the configuration, which may not want any lock. */
    static ClusterState configured(ClusterState state) {
        boolean any = state.nodes().values().stream()
                .anyMatch(n -> n.resources().values().stream().anyMatch(r -> r.lockedSince() > 0));
        return any && !isWanted(state) ? none(state) : state;
    }

    private static boolean isWanted(ClusterState state) {
        return state.isEnabled("shutdown-lock", false);
    }

    /** The state without any lock. */
    public static ClusterState none(ClusterState state) {
        return state.mapNodes(node -> {
            TreeMap<ResourceId, ResourceRecord> all = new TreeMap<>(node.resources());
            if (node.life() == Life.DOWN) {
                all.values().removeIf(ResourceRecord::certainlyInactive);
            }
            all.replaceAll((id, record) -> record.lockedSince() > 0 ? record.locked(0) : record);
            return all.equals(node.resources()) ? node : node.withResources(all);
        });
    }
}
