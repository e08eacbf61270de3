package org.systole.core.state.codec;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.core.state.ClusterState;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.Unusual;
import org.systole.core.state.operation.Intent;
import org.systole.core.state.operation.Known;
import org.systole.core.state.operation.OperationRecord;
import org.systole.core.state.operation.ResourceRecord;

/**
 * Copies of an anonymous clone that migrate. They have one name on every node, so that nothing in the operation
 * histories tells one copy that is on its way from two that run. For plans such a copy is with its sender, and being
 * sent, until what is left of it there has stopped.
 */
public final class SentCopies {
    private static final int NO_LIMIT = 0;
    private static final String MAINTENANCE = "maintenance";
    private static final Duration USUAL = Duration.ofSeconds(20);

    private SentCopies() {}

    /** The state as plans are to see it: the same one where no copy is on its way. */
    public static ClusterState withSenders(ClusterState state) {
        ClusterState seen = state;
        for (NodeRecord sender : state.nodes().values()) {
            for (var entry : sender.resources(Unusual.MIGRATING, state.facts()).entrySet()) {
                Optional<NodeId> target = target(state, sender, entry.getKey());
                if (target.isPresent()) {
                    seen = withSender(seen, sender.node(), target.get(), entry.getKey());
                }
            }
        }
        return withStopsOnTargets(state, seen);
    }

    /** A copy whose migration was given up is active on the target too, until its stop there has ended. */
    private static ClusterState withStopsOnTargets(ClusterState state, ClusterState withSenders) {
        ClusterState seen = withSenders;
        for (NodeRecord target : state.nodes().values()) {
            for (var entry : target.resources(Unusual.MIGRATING, state.facts()).entrySet()) {
                ResourceId resource = entry.getKey();
                ResourceRecord record = entry.getValue();
                Optional<Intent> stop = record.pending()
                        .map(ResourceRecord.Pending::intent)
                        .filter(intent -> intent.operation().equals("stop"));
                if (stop.isPresent()
                        && record.known() == Known.ARRIVING
                        && !state.facts().exclusive(resource)) {
                    seen = seen.withNode(seen.node(target.node())
                            .with(
                                    resource,
                                    record.asStarted(resource, stop.get().at())));
                }
            }
        }
        return seen;
    }

    /** The node to which this one has sent its copy, which is not stopped here yet; empty for none. */
    public static Optional<NodeId> target(ClusterState state, NodeRecord sender, ResourceId resource) {
        ResourceRecord record = sender.resources().get(resource);
        if (record == null
                || record.known() != Known.SENT
                || !sender.online()
                || state.facts().exclusive(resource)) {
            return Optional.empty();
        }
        return record.sentTo(resource)
                .map(state::node)
                .filter(t -> t.online() && t.resources().containsKey(resource))
                .map(NodeRecord::node);
    }

    /**
     * The next operation of a migration whose {@code migrate_to} has succeeded.
     *
     * @param node the target for its {@code migrate_from}, or the sender for the final stop
     */
    public record NextStep(ResourceId resource, NodeId sender, NodeId node, Duration timeout) {}

    /** A plan has these steps too, unless it wants the instance on its sender: for that plan it never left. */
    public static List<NextStep> nextSteps(ClusterState state) {
        List<NextStep> steps = new ArrayList<>();
        for (NodeRecord sender : state.nodes().values()) {
            sender.resources(Unusual.MIGRATING, state.facts())
                    .forEach((resource, sent) -> target(state, sender, resource)
                            .filter(target -> sent.pending().isEmpty() && !isLeftAlone(state, sender, resource))
                            .flatMap(target -> nextStep(state, resource, sender.node(), state.node(target)))
                            .ifPresent(steps::add));
        }
        return steps;
    }

    private static Optional<NextStep> nextStep(
            ClusterState state, ResourceId resource, NodeId sender, NodeRecord target) {
        ResourceRecord there = target.resources().get(resource);
        boolean receives = there.known() == Known.ARRIVING && !isLeftAlone(state, target, resource);
        if (there.pending().isPresent() || !(receives || there.known() == Known.STARTED)) {
            return Optional.empty();
        }
        Duration timeout = state.facts()
                .primitive(resource)
                .map(p -> p.operation(receives ? "migrate_from" : "stop", Duration.ZERO)
                        .timeout(USUAL))
                .orElse(USUAL);
        return Optional.of(new NextStep(resource, sender, receives ? target.node() : sender, timeout));
    }

    /** Whether somebody keeps the resource, its node or the cluster in his own hands. */
    private static boolean isLeftAlone(ClusterState state, NodeRecord node, ResourceId resource) {
        boolean configured = state.configuration()
                .childOrEmpty("nodes")
                .children("node")
                .filter(n -> n.attribute("uname", "").equals(node.node().value()))
                .flatMap(Element::descendants)
                .anyMatch(p ->
                        p.attribute("name", "").equals(MAINTENANCE) && ClusterState.isTrue(p.attribute("value", "")));
        return configured
                || ClusterState.isTrue(node.attributes().getOrDefault(MAINTENANCE, ""))
                || state.isEnabled("maintenance-mode", false)
                || state.facts()
                        .primitive(resource)
                        .filter(p -> !p.managed() || p.maintenance())
                        .isPresent();
    }

    private static ClusterState withSender(ClusterState state, NodeId from, NodeId to, ResourceId resource) {
        NodeRecord sender = state.node(from);
        ResourceRecord sent = sender.resources().get(resource);
        OperationRecord line = sent.history().get(resource + "_migrate_to_0");
        Intent sending = new Intent(
                line.operation(),
                resource,
                from,
                sender.incarnation().orElseThrow(),
                NO_LIMIT,
                line.targetRc(),
                line.digest(),
                line.at(),
                to.value(),
                Optional.empty());
        ResourceRecord leaving = new ResourceRecord(
                sent.agent(),
                Known.STARTED,
                sent.last(),
                Optional.of(new ResourceRecord.Pending(line.intent(), sending, sent.definition())),
                sent.history(),
                sent.definition());
        NodeRecord target = state.node(to);
        return state.withNode(sender.with(resource, leaving))
                .withNode(target.with(resource, before(target.resources().get(resource), resource)));
    }

    /** What the target knew before the copy came. */
    private static ResourceRecord before(ResourceRecord there, ResourceId resource) {
        TreeMap<String, OperationRecord> lines = new TreeMap<>(there.history());
        lines.values().removeIf(l -> l.intervalMillis() > 0);
        lines.keySet().removeAll(List.of(resource + "_migrate_from_0"));
        return new ResourceRecord(
                there.agent(), Known.STOPPED, there.last(), Optional.empty(), lines, Optional.empty());
    }
}
