package org.systole.core.state.machine;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.resource.Definition;
import org.systole.core.state.ClusterState;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.Unusual;
import org.systole.core.state.operation.Intent;
import org.systole.core.state.operation.Known;
import org.systole.core.state.operation.ResourceRecord;

/**
 * The rules of live migration. From the moment a resource is to be sent it may be active on both its nodes, and nobody
 * else may have it, until it has arrived and the sender has stopped what is left of it. Where one of the two forgets
 * what it knew, the other's knowledge is void as well: what may be sent and is not expected is probed, what was sent
 * and did not arrive has failed.
 */
final class LiveMigration {
    private LiveMigration() {}

    /** Who is sending the resource to the node of the intent now; while that is so, nothing else is done there. */
    static Optional<NodeId> sender(ClusterState state, Intent intent) {
        return state.nodesWithRecordOf(intent.resource()).stream()
                .filter(n -> n.resources()
                        .get(intent.resource())
                        .pending()
                        .filter(p -> sendsTo(p.intent(), intent.node()))
                        .isPresent())
                .map(NodeRecord::node)
                .findFirst();
    }

    private static boolean sendsTo(Intent intent, NodeId node) {
        return intent.sends() && intent.peer().equals(node.value());
    }

    /** Whether the node is one end of a migration whose other end is sending or receiving the resource now. */
    static boolean awaitsPeer(ClusterState state, NodeRecord node, ResourceId resource) {
        ResourceRecord record = node.resources().get(resource);
        if (record == null || !node.online()) {
            return false;
        }
        return state.nodes().values().stream()
                .filter(NodeRecord::online)
                .flatMap(peer -> Stream.ofNullable(peer.resources().get(resource)))
                .flatMap(there -> there.pending().stream())
                .map(ResourceRecord.Pending::intent)
                .filter(intent -> intent.peer().equals(node.node().value()))
                .anyMatch(intent -> (intent.sends() && record.known() == Known.ARRIVING)
                        || (intent.receives() && record.known() == Known.SENT));
    }

    /** Whether the peer of the intent has sent the resource to the intent's node, and does nothing else with it. */
    static boolean isSent(ClusterState state, Intent intent) {
        return Optional.ofNullable(state.nodes().get(new NodeId(intent.peer())))
                .map(n -> n.resources().get(intent.resource()))
                .filter(r -> r.pending().isEmpty())
                .flatMap(r -> r.sentTo(intent.resource()))
                .filter(intent.node()::equals)
                .isPresent();
    }

    /** The state in which the peer of an admitted intent that sends expects the resource, as it was started. */
    static ClusterState begun(ClusterState state, Intent intent) {
        if (!intent.sends()) {
            return state;
        }
        NodeRecord target = state.node(new NodeId(intent.peer()));
        ResourceRecord there = target.resources().get(intent.resource());
        Optional<Definition> sent =
                state.node(intent.node()).resources().get(intent.resource()).definition();
        ClusterState next = state.withNode(target.with(intent.resource(), there.arriving(sent)));
        return sent.map(definition -> SecretLifetimes.sentAlong(next, intent, definition))
                .orElse(next);
    }

    /**
     * The state after an entry without migrations of which one side is void. Only what a changed node has to do with
     * is looked at, as this is asked for every entry.
     */
    static ClusterState settled(ClusterState before, ClusterState after, long at, StrayDelivery strays) {
        ClusterState next = after;
        for (ResourceId resource : moving(before, after)) {
            next = strays.recorded(before, next, resource, at);
            for (NodeRecord node : List.copyOf(next.nodes().values())) {
                next = withoutVainSending(next, node, resource);
            }
            for (NodeRecord node : List.copyOf(next.nodes().values())) {
                next = withoutVainWaiting(next, node, resource);
            }
        }
        return next;
    }

    private static SortedSet<ResourceId> moving(ClusterState before, ClusterState after) {
        SortedSet<ResourceId> moving = new TreeSet<>();
        if (before.nodes() == after.nodes()) {
            return moving;
        }
        after.nodes().forEach((name, now) -> {
            NodeRecord was = before.node(name);
            if (was != now) {
                moving.addAll(was.resources(Unusual.MIGRATING, after.facts()).keySet());
                moving.addAll(now.resources(Unusual.MIGRATING, after.facts()).keySet());
            }
        });
        return moving;
    }

    private static ClusterState withoutVainSending(ClusterState state, NodeRecord sender, ResourceId resource) {
        ResourceRecord record = sender.resources().get(resource);
        Optional<NodeId> target = record == null ? Optional.empty() : record.sentTo(resource);
        if (target.isEmpty() || isExpected(state.node(target.get()), resource)) {
            return state;
        }
        String why = target.get() + " does not have it, or not any more";
        return state.withNode(sender.with(resource, record.sentInVain(resource, why)));
    }

    /** Whether the node waits for it or has it; of one that is to be fenced nobody knows yet. */
    private static boolean isExpected(NodeRecord target, ResourceId resource) {
        ResourceRecord there = target.resources().get(resource);
        return there != null && (there.known() == Known.ARRIVING || there.runs());
    }

    private static ClusterState withoutVainWaiting(ClusterState state, NodeRecord target, ResourceId resource) {
        ResourceRecord record = target.resources().get(resource);
        boolean waits = record != null
                && record.known() == Known.ARRIVING
                && record.pending().isEmpty();
        if (!waits || state.nodes().values().stream().anyMatch(n -> isSending(n, resource, target.node()))) {
            return state;
        }
        return state.withNode(target.with(resource, record.stray()));
    }

    /** What is being sent to the node now. */
    static Optional<ResourceId> underWayTo(ClusterState state, NodeId target) {
        return state.nodes().values().stream()
                .flatMap(n -> n.resources().entrySet().stream())
                .filter(r -> r.getValue()
                        .pending()
                        .filter(p -> sendsTo(p.intent(), target))
                        .isPresent())
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /** What may still turn up on the node, whatever state it is in: it is being sent there, or was. */
    static Optional<ResourceId> mayArrive(ClusterState state, NodeId target) {
        Stream<ResourceId> brought = state.node(target).resources().entrySet().stream()
                .filter(r -> r.getValue().known().brought())
                .map(Map.Entry::getKey);
        Stream<ResourceId> sent = state.nodes().values().stream()
                .flatMap(n -> n.resources().keySet().stream().filter(r -> isSending(n, r, target)));
        return Stream.concat(brought, sent).findFirst();
    }

    private static boolean isSending(NodeRecord node, ResourceId resource, NodeId target) {
        ResourceRecord record = node.resources().get(resource);
        return record != null
                && (record.pending().filter(p -> sendsTo(p.intent(), target)).isPresent()
                        || record.sentTo(resource).filter(target::equals).isPresent());
    }
}
