package org.systole.core.state.machine;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.model.NodeRanges;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.core.state.Capabilities;
import org.systole.core.state.Claims;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Life;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.operation.Intent;
import org.systole.core.state.operation.Known;
import org.systole.core.state.operation.ResourceRecord;

/**
 * What may be active on a node although this Raft log has no record of it, because the node has outlived another log.
 * Discovery scopes do not limit it. See docs/internals/workers.md.
 */
public final class UnrecordedActivity {

    private UnrecordedActivity() {}

    /** What a node publishes for a record that the log lacks. */
    public static Stream<String> words(ActiveResource record) {
        return Stream.concat(
                Stream.of(Capabilities.UNRECORDED + record.id()),
                Claims.clusterWide(record.definition())
                        .map(claim -> Capabilities.UNRECORDED_CLAIM + claim + ":" + record.id()));
    }

    /** Whether the node may run any resource, because it has not reported since a restore or a quorum recovery. */
    public static boolean isReportDue(ClusterState state, NodeId node) {
        return state.roll().unreported().contains(node) && state.node(node).life() != Life.DOWN;
    }

    /** Whether the node's resource records may be incomplete. */
    public static boolean isPossible(ClusterState state, NodeId node) {
        return isReportDue(state, node)
                || !state.node(node).capabilities().unrecorded().isEmpty();
    }

    /** Whether the coordinator leaves this probe to the node, which knows the parameters of the instance. */
    public static boolean isLeftToNode(ClusterState state, Intent intent) {
        NodeRecord node = state.node(intent.node());
        ResourceRecord record = node.resources().get(intent.resource());
        return intent.isProbe()
                && (record == null || record.known() == Known.UNHEARD)
                && (isReportDue(state, node.node()) || isUnrecorded(node, intent));
    }

    private static boolean isUnrecorded(NodeRecord node, Intent intent) {
        return node.capabilities().unrecorded().contains(intent.resource().value());
    }

    /** Why the intent could make a resource active twice. */
    static Optional<String> refusal(ClusterState state, Intent intent) {
        boolean promotes = intent.operation().equals("promote");
        if (!promotes && !intent.operation().equals("start") && !intent.sends()) {
            return Optional.empty();
        }
        boolean exclusive = promotes || state.facts().exclusive(intent.resource());

        for (NodeRecord node : state.nodes().values()) {
            if (exclusive || node.node().equals(intent.node())) {
                if (isReportDue(state, node.node())) {
                    return Optional.of(node.node() + " has not reported what it runs");
                }
                if (isUnrecorded(node, intent)) {
                    return Optional.of(node.node() + " reports that it may be running it");
                }
            }
        }
        return state.facts().exclusive(intent.resource()) ? claimed(state, intent) : Optional.empty();
    }

    private static Optional<String> claimed(ClusterState state, Intent intent) {
        return intent.definition().stream()
                .flatMap(Claims::clusterWide)
                .flatMap(claim -> state.nodes().values().stream()
                        .filter(node -> !node.node().equals(intent.node()))
                        .flatMap(node -> node.capabilities().values(Capabilities.UNRECORDED_CLAIM, claim).stream()
                                .map(other -> node.node() + " reports that it may be running " + other
                                        + " with the same device or address")))
                .findFirst();
    }

    public static List<Problem> problems(ClusterState state) {
        List<Problem> problems = new ArrayList<>();
        List<String> silent = state.roll().unreported().stream()
                .filter(node -> isReportDue(state, node))
                .map(NodeId::value)
                .toList();
        if (!silent.isEmpty()) {
            problems.add(ProblemCode.RECOVERY_BLOCKED
                    .of(
                            "",
                            "no resource can start until these workers have reported what they run, because the Raft log"
                                    + " may be older than their resources: " + NodeRanges.fold(silent))
                    .withRemedy("Start or reconnect them. If one is switched off, run: systole fence confirm NODE"));
        }
        for (NodeRecord node : state.nodes().values()) {
            for (String resource : node.capabilities().unrecorded()) {
                boolean configured = state.facts().of(new ResourceId(resource)).isPresent();
                Problem problem = ProblemCode.UNRECORDED_RESOURCE.of(
                        node.node(),
                        node.node() + " may be running " + resource
                                + (configured
                                        ? ", which cannot start elsewhere until it has been probed there"
                                        : ", which is not in the configuration, and is neither monitored nor recovered"));
                problems.add(problem.withRemedy(
                        configured
                                ? "If this lasts, check that the node has its agent."
                                : "Nothing with its device or address starts on another node. Add it to the"
                                        + " configuration, stop it manually, or run: systole drain "
                                        + node.node()));
            }
        }
        return problems;
    }
}
