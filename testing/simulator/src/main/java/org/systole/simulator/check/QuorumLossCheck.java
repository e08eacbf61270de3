package org.systole.simulator.check;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.systole.api.model.NodeId;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Life;
import org.systole.simulator.cluster.Machine;
import org.systole.simulator.cluster.NodeProcess;
import org.systole.simulator.cluster.Observation;
import org.systole.simulator.cluster.SimulatedCluster;
import org.systole.simulator.cluster.Violation;
import org.systole.simulator.story.Step;

/** The survivor of a healthy pair takes over, and other nodes without quorum follow {@code no-quorum-policy}. */
public final class QuorumLossCheck implements Check {
    private static final long SHORT_PAUSE_MILLIS = 10_000;

    private final Facts facts;
    private final SimulatedCluster cluster;

    /** When the episode began, if it began with a pair that can take over. */
    private OptionalLong healthyPairSince = OptionalLong.empty();

    private boolean beganComplete;

    public QuorumLossCheck(Facts facts) {
        this.facts = facts;
        this.cluster = facts.cluster;
    }

    @Override
    public void beforeStep(Step step) {
        if (facts.episode().steps.isEmpty()) {
            beganComplete = facts.members().containsAll(cluster.voters());
            boolean healthy = cluster.nodes().size() == 2
                    && facts.members().size() == 2
                    && cluster.log.committed().layout().voters().size() == 2
                    && cluster.nodes().stream().allMatch(cluster.devices::canCutPower);
            healthyPairSince = healthy ? OptionalLong.of(cluster.agenda.now()) : OptionalLong.empty();
        }
    }

    @Override
    public Optional<Violation> unmet() {
        return noTakeover()
                .or(this::needlessLoss)
                .or(() -> cluster.processes().stream()
                        .filter(this::followsPolicy)
                        .flatMap(process -> breach(process).stream())
                        .findFirst());
    }

    /** The exceptions are those of docs/how-to/two-nodes.md. */
    private Optional<Violation> noTakeover() {
        if (healthyPairSince.isEmpty()
                || !facts.members().isEmpty()
                || cluster.voters().size() > 2
                || cluster.nodes().stream().anyMatch(cluster::isWitness)
                || cluster.devices.hasFailedSince(healthyPairSince.getAsLong())
                || !cluster.nodes().stream().allMatch(cluster.devices::canCutPower)
                || !facts.episode().configurations.stream()
                        .allMatch(configured -> configured.is("two-node")
                                && configured.hasFencing()
                                && !configured.is("maintenance-mode"))) {
            return Optional.empty();
        }
        List<NodeId> unharmed = cluster.nodes().stream()
                .filter(node -> facts.episode()
                        .seen(Observation.Kind.PROCESS_ENDED, Observation.Kind.UNREACHABLE)
                        .noneMatch(seen -> seen.node().equals(node)))
                .filter(node -> cluster.log.committed().node(node).life() == Life.ONLINE
                        && !cluster.log.committed().node(node).draining())
                .toList();
        return Optional.of(new Violation("no-takeover", "neither node of a healthy pair has continued"))
                .filter(any -> !unharmed.isEmpty() || hasOnlyTheLinkBroken());
    }

    /** One short pause before or after it must not make both nodes fence at the same time either. */
    private boolean hasOnlyTheLinkBroken() {
        Episode episode = facts.episode();
        long cuts = episode.steps.stream()
                .filter(step -> step.startsWith("isolate|unplug"))
                .count();
        boolean paused = episode.steps.stream()
                .anyMatch(step ->
                        step.startsWith("pause") && Long.parseLong(step.words().get(2)) <= SHORT_PAUSE_MILLIS);
        boolean reset = episode.seen(Observation.Kind.POWER_LOST)
                .anyMatch(seen -> seen.detail().equals("watchdog"));
        return episode.beganCalm
                && cuts == 1
                && episode.steps.size() == (paused && !reset ? 2 : 1)
                && cluster.devices.switchMillis() < 5000;
    }

    /** With dynamic voters, two nodes keep quorum when the others shut down, even if they do so together. */
    private Optional<Violation> needlessLoss() {
        int all = cluster.voters().size();
        long staying = cluster.voters().stream()
                .filter(node -> cluster.process(node).isPresent())
                .count();
        boolean shrinks = (all == 4 && facts.configured().is("auto-tie-breaker"))
                || (all >= 4 && facts.configured().is("last-man-standing"));
        boolean onlyShutdowns = beganComplete
                && facts.episode().beganCalm
                && facts.episode().steps.stream().allMatch(step -> step.startsWith("shut-down|systole drain node\\d+"))
                && !facts.configured().is("maintenance-mode")
                && facts.episode()
                        .seen(Observation.Kind.POWER_LOST, Observation.Kind.FENCE_COMMAND)
                        .findAny()
                        .isEmpty();
        return shrinks && onlyShutdowns && staying >= 2 && facts.members().isEmpty()
                ? Optional.of(new Violation("shutdown-ends-quorum", staying + " nodes remain, and have no quorum"))
                : Optional.empty();
    }

    /** One of two nodes and a worker keep their resources. A third node counts when it has joined. */
    private boolean followsPolicy(NodeProcess process) {
        ClusterState state = process.controller().state();
        return !process.isPaused()
                && !process.controller().quorate()
                && !state.layout().isPair()
                && state.nodes().size() > 2
                && !state.isWorker(process.node());
    }

    private Optional<Violation> breach(NodeProcess process) {
        Configured configured = new Configured(process.controller().state().configuration());
        String policy = configured.option("no-quorum-policy", "stop");
        Machine machine = process.machine();
        if (policy.matches("freeze|ignore")
                || configured.is("maintenance-mode")
                || machine.faults.undeployed
                || !configured.xml().equals(facts.configured().xml())) {
            return Optional.empty();
        }
        return machine.services.keySet().stream()
                .flatMap(id -> configured.resource(id).stream())
                .filter(resource ->
                        !(policy.equals("demote") && resource.isPromotable()) || machine.isPromoted(resource.id()))
                .filter(resource -> configured.related(resource).stream().noneMatch(other -> mayStay(other, machine)))
                .findFirst()
                .map(resource -> new Violation(
                        "ignores-no-quorum-policy",
                        machine.node + " has no quorum, and runs " + resource.id() + " despite the policy " + policy));
    }

    /** With freeze, a loss of quorum stops only what is related to a ticket. Nothing else may have happened. */
    @Override
    public void observed(Observation seen) {
        boolean onlyNodesLost = facts.episode().steps.size() == 1
                && facts.episode().steps.getFirst().startsWith("power-cut|isolate")
                && beganComplete
                && facts.failures.isEmpty();
        if (seen.kind() != Observation.Kind.STOPPED
                || !onlyNodesLost
                || !facts.configured().option("no-quorum-policy", "stop").equals("freeze")
                || cluster.process(seen.node()).filter(this::followsPolicy).isEmpty()) {
            return;
        }
        Configured configured = facts.configured();
        configured
                .resource(seen.resource())
                .filter(resource -> configured.related(resource).stream()
                        .allMatch(other -> configured
                                .constraintsOn(other, "rsc_ticket")
                                .findAny()
                                .isEmpty()))
                .ifPresent(_ -> cluster.report("stopped-despite-freeze", seen + " without quorum"));
    }

    private boolean mayStay(Resource primitive, Machine machine) {
        return facts.mayBeUnmanaged(primitive)
                || primitive.meta("requires", "").equals("nothing")
                || facts.isSet(machine.node, "maintenance")
                || facts.failures.answeredWith(primitive, "block").findAny().isPresent()
                || facts.failures
                        .of(primitive)
                        .anyMatch(failure -> failure.detail().matches("stop|probe"));
    }
}
