package org.systole.simulator.check;

import java.util.List;
import java.util.Optional;
import org.systole.api.model.NodeId;
import org.systole.simulator.cluster.Observation;
import org.systole.simulator.cluster.Violation;

/** In the end, a connected majority has quorum, all its nodes are members, and each lost node is fenced. */
public final class MembershipCheck implements Check {
    private final Facts facts;
    private boolean hasLostQuorum;

    public MembershipCheck(Facts facts) {
        this.facts = facts;
    }

    @Override
    public void observed(Observation seen) {
        hasLostQuorum |= !facts.episode().steps.isEmpty()
                && seen.kind() != Observation.Kind.CALLED
                && majority().isEmpty();
    }

    @Override
    public void settled() {
        hasLostQuorum &= facts.members().size() < facts.cluster.nodes().size();
    }

    /** The nodes that hear more than half of all nodes. */
    private List<NodeId> majority() {
        List<NodeId> nodes = facts.cluster.nodes();
        return nodes.stream()
                .filter(node -> 2
                                * nodes.stream()
                                        .filter(other -> facts.cluster.network.reaches(node, other))
                                        .count()
                        > nodes.size())
                .toList();
    }

    @Override
    public Optional<Violation> unmet() {
        // With these options, quorum needs the nodes that voted last.
        boolean votersVary =
                facts.configured().is("last-man-standing") || facts.configured().is("auto-tie-breaker");
        if (votersVary && hasLostQuorum && facts.members().isEmpty()) {
            return Optional.empty();
        }
        if (facts.unclean().stream().anyMatch(this::mayStayUnclean)) {
            return Optional.empty();
        }
        return majority().stream()
                .filter(node -> !facts.isMember(node))
                .findFirst()
                .map(node -> new Violation("no-member", node + " reaches a majority, but is no working member"))
                .or(() -> facts.unclean().stream()
                        .filter(node -> !facts.members().isEmpty())
                        .findFirst()
                        .map(node ->
                                new Violation("not-fenced", node + " stays unclean, although it could be fenced")));
    }

    /** The exceptions of docs/reference/failure-model.md. */
    private boolean mayStayUnclean(NodeId node) {
        boolean mayHaveTripped = facts.cluster.process(node).isPresent()
                && facts.failures.all().anyMatch(failure -> failure.node().equals(node))
                && !facts.cluster.log.committed().fencingHistory().isEmpty();
        return !facts.cluster.devices.canFence(node)
                || !facts.configured().hasFencing()
                || mayHaveTripped
                || facts.configured().is("maintenance-mode")
                || facts.isSet(node, "maintenance")
                || facts.members().stream().allMatch(facts.cluster::isWitness);
    }
}
