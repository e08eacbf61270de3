package org.systole.simulator.check;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.state.ClusterState;
import org.systole.core.state.DuplicateMachines;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.Roll;
import org.systole.core.state.operation.ResourceRecord;
import org.systole.simulator.cluster.FenceDevices;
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

    /** The nodes that hear more than half of the voters. A node that was added has no vote before its first start. */
    private List<NodeId> majority() {
        Roll roll = facts.cluster.log.committed().roll();
        List<NodeId> started = facts.cluster.voters().stream()
                .filter(node -> !facts.cluster.log.committed().node(node).isAwaited()
                        || facts.cluster.process(node).isPresent())
                .toList();
        return facts.cluster.nodes().stream()
                .filter(node -> hearsMost(node, started) && (!roll.called() || hearsMost(node, roll.voters())))
                .toList();
    }

    private boolean hearsMost(NodeId node, Collection<NodeId> voters) {
        return 2
                        * voters.stream()
                                .filter(other -> facts.cluster.network.reaches(node, other))
                                .count()
                > voters.size();
    }

    /** A node that was cut off from the storage cannot prove its reboot if it is a worker, or had never joined. */
    private boolean needsConfirmation(NodeId node) {
        NodeRecord record = facts.cluster.log.committed().node(node);
        return record.fenced()
                && (record.incarnation().isEmpty() || facts.cluster.isWorker(node))
                && facts.configured().devices().stream()
                        .anyMatch(device -> !device.agent().endsWith(FenceDevices.POWER));
    }

    /** A worker that was switched off joins only when its device can be read. */
    private boolean needsReading(NodeId node) {
        return facts.cluster.isWorker(node)
                && facts.cluster.log.committed().node(node).fenced()
                && !facts.cluster.devices.canCutPower(node);
    }

    /** A worker that has left resources running, and is not fenced for them, rejoins only in the same boot. */
    private boolean hasUnprovenReboot(NodeId node) {
        NodeRecord record = facts.cluster.log.committed().node(node);
        return facts.cluster.isWorker(node)
                && record.hasLeftResources()
                && facts.configured().hasFencing()
                && facts.cluster.process(node).stream()
                        .noneMatch(process -> record.incarnation()
                                .filter(process.incarnation()::sameBoot)
                                .isPresent())
                && (!facts.cluster.devices.canFence(node)
                        || facts.isSet(node, "maintenance")
                        || facts.configured().primitives().stream()
                                .filter(primitive -> !record.certainlyInactive(new ResourceId(primitive.id())))
                                .anyMatch(primitive -> facts.isHeld(primitive)
                                        || facts.failures
                                                .of(primitive)
                                                .findAny()
                                                .isPresent()));
    }

    /** The exceptions of docs/how-to/workers.md. */
    private boolean mayStayUnfenced(NodeId worker) {
        List<NodeId> lost = facts.cluster.nodes().stream()
                .filter(node -> facts.cluster.isWorker(node) && !facts.isMember(node))
                .toList();
        boolean mayBeServing = lost.size() > 1
                || facts.cluster.log.committed().node(worker).resources().values().stream()
                        .anyMatch(ResourceRecord::runs);
        boolean canFailOver = facts.configured().primitives().stream()
                .anyMatch(primitive -> facts.isIndependent(primitive)
                        && facts.failures.of(primitive).findAny().isEmpty()
                        && facts.places(primitive.id(), false).stream().allMatch(worker::equals)
                        && new Permission(facts, primitive, worker, false).isGiven()
                        && facts.members().stream()
                                .anyMatch(node ->
                                        !facts.cluster.machine(node).faults.canFail()
                                                && new Permission(facts, primitive, node, false).isGiven()));
        return lost.size() > 3
                || DuplicateMachines.fencingObstacle(facts.cluster.log.committed(), worker)
                        .isPresent()
                || (mayBeServing && !canFailOver);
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
                .filter(node -> !facts.isMember(node)
                        && !needsConfirmation(node)
                        && !needsReading(node)
                        && !hasUnprovenReboot(node))
                .findFirst()
                .map(node -> new Violation("no-member", node + " reaches a majority, but is no working member"))
                .or(() -> facts.unclean().stream()
                        .filter(node -> !facts.members().isEmpty())
                        .findFirst()
                        .map(node ->
                                new Violation("not-fenced", node + " stays unclean, although it could be fenced")));
    }

    /** One that only its own files make a witness, and that was lost before it had published that. */
    private boolean isUnannouncedWitness(NodeId node) {
        ClusterState state = facts.cluster.log.committed();
        return facts.cluster.isWitness(node) && !state.layout().witnesses().contains(node);
    }

    /** The exceptions of docs/reference/failure-model.md. */
    private boolean mayStayUnclean(NodeId node) {
        boolean mayHaveTripped = facts.cluster.process(node).isPresent()
                && facts.failures.all().anyMatch(failure -> failure.node().equals(node))
                && !facts.cluster.log.committed().fencingHistory().isEmpty();
        return !facts.cluster.devices.canFence(node)
                || isUnannouncedWitness(node)
                || !facts.configured().hasFencing()
                || mayHaveTripped
                || (facts.fencesNothing()
                        && facts.cluster
                                .log
                                .committed()
                                .fencing()
                                .demand(node)
                                .filter(demand -> !demand.byCluster())
                                .isEmpty())
                || (facts.cluster.isWorker(node) && mayStayUnfenced(node))
                || facts.configured().is("maintenance-mode")
                || facts.isSet(node, "maintenance")
                || facts.members().stream()
                        .allMatch(other -> facts.cluster.isWitness(other) || facts.cluster.isWorker(other));
    }
}
