package org.systole.core.state.machine;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.Unusual;
import org.systole.core.state.operation.Intent;
import org.systole.core.state.operation.IntentId;
import org.systole.core.state.operation.ResourceRecord;

/**
 * Keeps two resources from using one disk on different nodes. Only a node can tell which disk a name refers to, so it
 * commits a claim between the intent to start and the start. A claim is held while its resource may be active. A
 * refused claim stays in the record, so that {@link Admission} delays the next attempt until the holder has stopped.
 */
public final class ExclusiveClaims {
    private static final String REMEDY = ", which only one node may use; correct or stop one of the two resources";

    private ExclusiveClaims() {}

    /** Whether this refusal of {@link Admission} is caused by a claim, and so may need an operator. */
    public static boolean isConflict(String refusal) {
        return refusal.endsWith(REMEDY);
    }

    /** Reports resources that were found running with one identity on different nodes. */
    public static List<String> problems(ClusterState state) {
        record Holder(NodeId node, ResourceId resource) {}
        Map<String, Holder> holders = new TreeMap<>();
        List<String> problems = new ArrayList<>();
        for (NodeRecord node : state.nodes().values()) {
            node.resources(Unusual.CLAIMING, state.facts()).forEach((id, record) -> {
                String identity = record.claim().orElseThrow().identity();
                Holder first = record.runs() ? holders.putIfAbsent(identity, new Holder(node.node(), id)) : null;
                if (first != null
                        && !first.node().equals(node.node())
                        && !state.facts().sameResource(first.resource(), id)) {
                    problems.add(first.resource() + " on " + first.node() + " and " + id + " on " + node.node()
                            + " are both using " + identity + REMEDY);
                }
            });
        }
        return problems;
    }

    /** Describes a resource on another node that holds the identity; empty if there is none. */
    public static Optional<String> conflict(ClusterState state, NodeId node, ResourceId resource, String identity) {
        return state.nodes().values().stream()
                .filter(other -> !other.node().equals(node) && !other.isDownAndIdle())
                .flatMap(other -> other.resources(Unusual.CLAIMING, state.facts()).entrySet().stream()
                        .filter(held ->
                                held.getValue().claim().orElseThrow().identity().equals(identity))
                        .filter(held -> !state.facts().sameResource(held.getKey(), resource))
                        .map(held -> held.getKey() + " on " + other.node() + " is using " + identity + REMEDY))
                .findFirst();
    }

    /** The operation that a claim belongs to. A delayed claim of an earlier one must not replace a newer claim. */
    public static IntentId currentIntent(ResourceRecord record) {
        return record.pending().map(ResourceRecord.Pending::id).orElse(record.last());
    }

    static Optional<String> refusal(ClusterState state, Intent intent) {
        return Optional.ofNullable(state.node(intent.node()).resources().get(intent.resource()))
                .flatMap(ResourceRecord::claim)
                .filter(claim ->
                        intent.operation().equals("start") && claim.digest().equals(intent.digest()))
                .flatMap(claim -> conflict(state, intent.node(), intent.resource(), claim.identity()));
    }

    static Applier.Applied apply(ClusterState state, Entry.Claim entry) {
        NodeRecord node = state.node(entry.node());
        ResourceRecord record = node.resources().get(entry.resource());
        if (!node.isLiving(entry.incarnation())
                || record == null
                || record.certainlyInactive()
                || !currentIntent(record).equals(entry.intent())) {
            return new Applier.Applied(state, Verdict.refused("the claim of " + entry.resource() + " is outdated"));
        }
        String digest =
                record.pending().map(pending -> pending.intent().digest()).orElse("");
        ResourceRecord claiming = record.withClaim(Optional.of(new ResourceRecord.Claim(entry.identity(), digest)));
        return new Applier.Applied(
                state.withNode(node.with(entry.resource(), claiming)).counted(0, entry.at()),
                conflict(state, entry.node(), entry.resource(), entry.identity())
                        .map(Verdict::refused)
                        .orElse(Verdict.DONE));
    }
}
