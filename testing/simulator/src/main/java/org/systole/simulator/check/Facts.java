package org.systole.simulator.check;

import java.util.List;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.model.Wait;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.Life;
import org.systole.core.state.secret.MissingSecrets;
import org.systole.simulator.cluster.Machine;
import org.systole.simulator.cluster.SimulatedCluster;

/** The facts of a simulated cluster, whose state machine and controllers the checks can read too. */
public final class Facts extends ObservedFacts {
    public final SimulatedCluster cluster;

    public Facts(SimulatedCluster cluster) {
        super(cluster);
        this.cluster = cluster;
        cluster.log.listen((before, entry, after) -> {
            if (entry instanceof Entry.CleanUp cleanUp && !cleanUp.retry()) {
                failures.cleanedUp(cleanUp.resource().value(), cleanUp.node(), cluster.now());
                if (isCleaningUp()) {
                    endHidden(cleanUp.resource().value());
                }
            }
        });
    }

    private boolean isCleaningUp() {
        return episode().steps.stream()
                .anyMatch(step -> step.text().matches(".*(cleanup|crm_failcount|failcount reset).*"));
    }

    /** Before a cleanup, an operator ends what a failed stop has left. */
    private void endHidden(String resource) {
        for (Machine machine : cluster.machines()) {
            if (machine.runs(resource) && machine.services.get(resource).hidden) {
                cluster.endService(machine.node, resource, "was ended by the operator");
            }
        }
    }

    /** The nodes that the cluster has lost, and not yet fenced. */
    public List<NodeId> unclean() {
        return cluster.nodes().stream()
                .filter(node -> cluster.log.committed().node(node).life() == Life.UNCLEAN)
                .toList();
    }

    @Override
    boolean awaitsFencing(NodeId node) {
        return isHeldForQuorum(node) || isHeldInFenceLoop(node);
    }

    /** A start that fails with {@code on-fail=fence} can do so on the next node too, and trip the breaker again. */
    private boolean isHeldInFenceLoop(NodeId node) {
        return cluster.processes().stream()
                        .flatMap(process -> process.controller().waits().stream())
                        .anyMatch(wait -> wait.kind() == Wait.Kind.CIRCUIT_BREAKER
                                && wait.nodes().contains(node.value()))
                && configured().primitives().stream()
                        .flatMap(primitive -> failures.answeredWith(primitive, "fence"))
                        .anyMatch(failure ->
                                failure.node().equals(node) && failure.detail().equals("start"));
    }

    /** With {@code stonith-action=off}, the circuit breaker holds the fencing of a member that the quorum needs. */
    private boolean isHeldForQuorum(NodeId node) {
        return configured().option("stonith-action", "").equals("off")
                && configured().hasFencing()
                && isMember(node)
                && cluster.voters().contains(node)
                && 2 * (cluster.voters().stream().filter(this::isMember).count() - 1)
                        <= cluster.voters().size()
                && configured().primitives().stream().anyMatch(primitive -> requiresFencing(primitive, node));
    }

    private boolean requiresFencing(Resource primitive, NodeId node) {
        return Stream.concat(
                        failures.answeredWith(primitive, "fence"),
                        failures.of(primitive)
                                .filter(failure -> failure.detail().equals("stop")))
                .anyMatch(failure -> failure.node().equals(node));
    }

    /** While no resource is managed, only a pair fences a lost node; see docs/reference/fencing.md. */
    boolean fencesNothing() {
        return cluster.voters().size() != 2
                && configured().primitives().stream()
                        .allMatch(primitive -> mayBeUnmanaged(primitive)
                                || places(primitive.id(), false).stream().anyMatch(node -> isSet(node, "maintenance")))
                && configured().devices().stream()
                        .allMatch(device -> device.mayBeUnmanaged() || isMonitoredInMaintenance(device));
    }

    /** A fence device has no service on a machine, so only the state tells where it runs. */
    private boolean isMonitoredInMaintenance(Resource device) {
        return cluster.log.committed().nodes().values().stream()
                .filter(node -> isSet(node.node(), "maintenance"))
                .map(node -> node.resources().get(new ResourceId(device.id())))
                .anyMatch(record -> record != null && record.runs());
    }

    @Override
    boolean isLeftRunning(Resource primitive) {
        return cluster.log.committed().nodes().values().stream()
                .anyMatch(node -> node.hasLeftResources() && !node.certainlyInactive(new ResourceId(primitive.id())));
    }

    @Override
    boolean isMarkedAsFailed(Resource primitive) {
        return cluster.log.committed().nodes().values().stream()
                .flatMap(node -> Stream.ofNullable(node.resources().get(new ResourceId(primitive.id()))))
                .anyMatch(record -> record.known().failed());
    }

    @Override
    boolean hasLostSecret(Resource primitive) {
        return SecretCheck.isLost(cluster.log.committed(), primitive);
    }

    @Override
    boolean isActiveWithoutSecret(Resource primitive) {
        ClusterState state = cluster.log.committed();
        return hasLostSecret(primitive)
                && state.nodes().keySet().stream()
                        .anyMatch(node ->
                                MissingSecrets.isActiveWithoutSecret(state, node, new ResourceId(primitive.id())));
    }

    @Override
    public boolean hasRejectedValue(Resource primitive) {
        return SecretCheck.rejection(cluster.log.committed(), primitive).isPresent();
    }

    @Override
    boolean cannotUnfence(NodeId node) {
        return cluster.devices.cannotUnfence(node);
    }

    @Override
    boolean knowsTickets(NodeId node) {
        return cluster.process(node)
                .filter(process -> !process.isPaused())
                .filter(process -> {
                    ClusterState known = process.controller().state();
                    return known.node(node).isLiving(process.incarnation())
                            && known.tickets().equals(cluster.tickets())
                            && known.configuration().equals(configured().xml());
                })
                .isPresent();
    }

    @Override
    boolean isCalm(NodeId node) {
        return cluster.devices.canFence(node) && (isMember(node) || !cluster.isRunning(node));
    }
}
