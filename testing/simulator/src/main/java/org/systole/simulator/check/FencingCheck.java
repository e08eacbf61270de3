package org.systole.simulator.check;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.systole.api.model.NodeId;
import org.systole.core.state.Demand;
import org.systole.core.state.Entry;
import org.systole.core.state.Life;
import org.systole.simulator.cluster.Machine;
import org.systole.simulator.cluster.Observation;
import org.systole.simulator.cluster.SimulatedCluster;
import org.systole.simulator.story.Step;

/** No node is fenced or reset without a cause, or by an attempt that is out of date. */
public final class FencingCheck implements Check {
    static final String ORDER = "(systole fence( reboot| off)?|stonith_admin --(reboot|fence))";

    private final Facts facts;
    private final SimulatedCluster cluster;

    /** The nodes that have had a fault, or were named in a request, since they last were members of a quiet cluster. */
    private final Set<NodeId> suspects = new TreeSet<>();

    /**
     * The nodes that were down when a switch last accepted a command to cut them off. A lost node, in contrast, may
     * reboot and join before its switch acts, as docs/reference/fencing.md says.
     */
    private final Set<NodeId> downWhenCut = new TreeSet<>();

    /** The boot in which each machine last lost its storage. */
    private final SortedMap<NodeId, Integer> disconnectedIn = new TreeMap<>();

    private final SortedMap<NodeId, Integer> restoresAtDisconnection = new TreeMap<>();

    /** The machines that ran services then, and were not members. */
    private final Set<NodeId> cutOffWhileServing = new TreeSet<>();

    /** The failures whose resources have been unmanaged or in maintenance ever since. */
    private final List<Observation> heldFailures = new ArrayList<>();

    public FencingCheck(Facts facts) {
        this.facts = facts;
        this.cluster = facts.cluster;
        suspects.addAll(cluster.setup.machines());
        cluster.log.listen((before, entry, after) -> {
            if (entry instanceof Entry.Configure && !heldFailures.isEmpty()) {
                Configured changed = new Configured(after.configuration());
                heldFailures.removeIf(failure -> !isHeld(changed, failure));
            }
            if (entry instanceof Entry.FenceRequest request && request.who().endsWith(" systole") && isDrilling()) {
                suspects.add(request.node());
            }
            if (entry instanceof Entry.FenceRequest request
                    && Demand.isCluster(request.who())
                    && before.node(request.node()).hasLeftResources()) {
                requireNothingBlocked(cluster.machine(request.node()));
            }
        });
    }

    private boolean isDrilling() {
        return facts.episode().steps.stream().anyMatch(step -> step.startsWith("systole drill .*--fence"));
    }

    /** A node that has shut down is not fenced for a resource that waits for the operator. */
    private void requireNothingBlocked(Machine machine) {
        facts.configured().primitives().stream()
                .filter(primitive -> machine.runs(primitive.id())
                        && !primitive.onFail("stop").isEmpty())
                .filter(primitive -> facts.failures
                        .of(primitive)
                        .anyMatch(failure -> failure.detail().equals("stop")
                                && failure.node().equals(machine.node)))
                .findFirst()
                .ifPresent(primitive -> cluster.report(
                        "fenced-despite-block",
                        machine.node + " is fenced for " + primitive.id()
                                + ", whose stop has failed with on-fail=block"));
    }

    /** The node that a fence command names, if the step is such a command. */
    static Optional<NodeId> target(Step step, String commands) {
        return firstNode(step)
                .filter(node ->
                        step.startsWith(commands + " " + node) && !step.words().contains("--dry-run"));
    }

    private static Optional<NodeId> firstNode(Step step) {
        return step.words().stream()
                .filter(word -> word.matches("node\\d+"))
                .findFirst()
                .map(NodeId::new);
    }

    @Override
    public void beforeStep(Step step) {
        target(step, ORDER).ifPresent(suspects::add);
    }

    @Override
    public void observed(Observation seen) {
        NodeId node = seen.node();
        switch (seen.kind()) {
            case FENCE_COMMAND -> {
                if (seen.detail().matches("off|disconnect")) {
                    downWhenCut.remove(node);
                    if (cluster.log.committed().node(node).life() == Life.DOWN) {
                        downWhenCut.add(node);
                    }
                    requireCause(seen);
                }
            }
            case FAILED -> {
                if (isHeld(facts.configured(), seen)) {
                    heldFailures.add(seen);
                }
            }
            case POWER_LOST -> powerLost(seen);
            case PROCESS_ENDED, UNREACHABLE -> {
                suspects.add(node);
                suspectMinorities(node);
            }
            case STORAGE -> storageChanged(seen);
            case STARTED, MIGRATED -> {
                if (!cluster.machine(node).storage
                        && facts.isMember(node)
                        && facts.configured().devices().stream()
                                .anyMatch(device -> device.agent().matches(".*(san|reservation)"))
                        && disconnectedIn.getOrDefault(node, 0) < cluster.machine(node).boot) {
                    cluster.report("starts-before-unfencing", seen + " without its storage");
                }
                if (seen.kind() == Observation.Kind.MIGRATED
                        && cluster.machine(node).faults.withoutProgram.contains(seen.resource())
                        && facts.episode().steps.stream().noneMatch(step -> step.startsWith("remove-\\w+"))) {
                    cluster.report("migrated-without-program", seen + ", where its stop must fail");
                }
            }
            default -> {}
        }
    }

    private void powerLost(Observation seen) {
        NodeId node = seen.node();
        if (seen.detail().matches("watchdog|reset")) {
            requireCause(seen);
        } else if (seen.detail().equals("fencing")
                && downWhenCut.contains(node)
                && facts.isMember(node)
                && !cluster.machine(node).services.isEmpty()) {
            cluster.report(
                    "fenced-after-join",
                    node + " has joined and runs "
                            + cluster.machine(node).services.keySet() + ", and an earlier command switches it off");
        }
        suspects.add(node);
        suspectMinorities(node);
    }

    /** A node that is cut off from a majority may be reset, or fenced by the majority that forms next. */
    private void suspectMinorities(NodeId failed) {
        Collection<NodeId> voters = cluster.log.committed().layout().voters();
        boolean gone = cluster.process(failed).isEmpty() || !cluster.machine(failed).power;
        for (NodeId node : cluster.nodes()) {
            long reached = voters.stream()
                    .filter(voter -> cluster.network.reaches(node, voter) && !(gone && voter.equals(failed)))
                    .count();
            if (2 * reached <= voters.size() || cluster.machine(node).partition != 0) {
                suspects.add(node);
            }
        }
    }

    private void requireCause(Observation seen) {
        NodeId node = seen.node();
        boolean failed = facts.failures.all().anyMatch(failure -> failure.node().equals(node) && mayFence(failure));
        boolean ticket = facts.episode().configurations.stream()
                .flatMap(configured -> configured.constraints("rsc_ticket"))
                .anyMatch(constraint -> constraint.attribute("loss-policy", "").equals("fence"));
        if (failed || ticket) {
            suspects.add(node);
        } else if (!suspects.contains(node)) {
            cluster.report("fenced-without-cause", seen + ", although it has had no fault");
        }
    }

    private static boolean isHeld(Configured configured, Observation failure) {
        return configured
                .resource(failure.resource())
                .filter(resource -> resource.metaValues("maintenance").equals(List.of("true"))
                        || resource.metaValues("is-managed").equals(List.of("false")))
                .isPresent();
    }

    private boolean mayFence(Observation failure) {
        if (heldFailures.contains(failure)) {
            return false;
        }
        return failure.detail().equals("stop")
                || facts.episode().configurations.stream()
                        .flatMap(configured -> configured.resource(failure.resource()).stream())
                        .anyMatch(resource ->
                                facts.failures.answeredWith(resource, "fence").anyMatch(failure::equals));
    }

    /** Restored voters do not know of the fencing, and no other node has taken over an instance of a clone. */
    private boolean isForgottenByRestore(Machine machine) {
        return cluster.provisioning.restores() > restoresAtDisconnection.get(machine.node)
                && machine.services.keySet().stream()
                        .allMatch(id -> facts.configured()
                                .resource(id)
                                .filter(Resource::isCloned)
                                .isPresent());
    }

    private void storageChanged(Observation seen) {
        Machine machine = cluster.machine(seen.node());
        if (!machine.storage) {
            disconnectedIn.put(machine.node, machine.boot);
            restoresAtDisconnection.put(machine.node, cluster.provisioning.restores());
            if (!machine.services.isEmpty() && !facts.isMember(machine.node)) {
                cutOffWhileServing.add(machine.node);
            }
        } else if (cutOffWhileServing.remove(machine.node)
                && disconnectedIn.get(machine.node) == machine.boot
                && !machine.services.isEmpty()
                && !isForgottenByRestore(machine)) {
            cluster.report(
                    "unfenced-before-reboot",
                    machine.node + " gets its storage back while it runs " + machine.services.keySet());
        }
    }

    @Override
    public void settled() {
        if (facts.isMembershipSettled()) {
            suspects.removeIf(node -> facts.isMember(node)
                    && cluster.log.committed().fencing().demand(node).isEmpty());
            facts.failures.all().filter(this::mayFence).forEach(failure -> suspects.add(failure.node()));
        }
    }
}
