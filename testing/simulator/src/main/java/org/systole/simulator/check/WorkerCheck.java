package org.systole.simulator.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.systole.api.model.NodeId;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Fencing;
import org.systole.core.state.FencingEffect;
import org.systole.core.state.Life;
import org.systole.core.state.NodeRecord;
import org.systole.simulator.cluster.FenceDevices;
import org.systole.simulator.cluster.NodeProcess;
import org.systole.simulator.cluster.Observation;
import org.systole.simulator.cluster.SimulatedCluster;
import org.systole.simulator.cluster.WorkerCopy;
import org.systole.simulator.story.Step;

/** The promises of docs/how-to/workers.md: about the loss of voters, about reboots, and about copies. */
public final class WorkerCheck implements Check {
    private static final long SAMPLE_MILLIS = 500;

    private final Facts facts;
    private final SimulatedCluster cluster;
    private final List<Watched> copies = new ArrayList<>();

    /** The machines that ran what must not run twice, at the last reset. */
    private final List<NodeId> ranServices = new ArrayList<>();

    private boolean confirmedByHand;

    /** A copy, and whether the voters have had the chance to recognize it. */
    private static final class Watched {
        final WorkerCopy copy;
        final int restores;
        List<NodeProcess> witnesses = List.of();
        long togetherMillis;
        boolean recognizable;
        boolean workerWasDown;
        boolean beganWhileOff;

        /** The term of the coordinator that had the copy in its view when it ordered the worker's power off. */
        long orderedOffInTerm = -1;

        /** Whether that coordinator has also lasted a moment beyond the confirmation. */
        boolean outlivedFencing;

        Watched(WorkerCopy copy, int restores) {
            this.copy = copy;
            this.restores = restores;
        }
    }

    public WorkerCheck(Facts facts) {
        this.facts = facts;
        this.cluster = facts.cluster;
        cluster.log.listen((before, entry, after) -> {
            for (WorkerCopy copy : List.copyOf(cluster.provisioning.copies)) {
                if (!before.fencings().containsKey(copy.name) && isOrderedOffBeside(copy, after)) {
                    watch(copy).orderedOffInTerm = after.coordinatorTerm();
                }
                if (!before.node(copy.name).fenced() && after.node(copy.name).fenced()) {
                    fenced(watch(copy));
                }
                committed(watch(copy), after);
            }
        });
    }

    @Override
    public void beforeStep(Step step) {
        confirmedByHand |= step.text().matches(".*(confirm|stonith_admin -C).*");
        if (step.startsWith("reset|reset-diskless")) {
            ranServices.clear();
            cluster.machines().stream()
                    .filter(machine -> machine.services.keySet().stream().anyMatch(this::isExclusive))
                    .forEach(machine -> ranServices.add(machine.node));
        }
        if (step.startsWith("copy")) {
            cluster.agenda.after(0, () -> cluster.provisioning.copies.forEach(this::watch));
        }
    }

    private boolean isExclusive(String service) {
        return facts.configured()
                .resource(service)
                .filter(resource -> !resource.isCloned() || resource.isPromotable())
                .isPresent();
    }

    private Watched watch(WorkerCopy copy) {
        return copies.stream()
                .filter(known -> known.copy.equals(copy))
                .findFirst()
                .orElseGet(() -> {
                    Watched watched = new Watched(copy, cluster.provisioning.restores());
                    watched.beganWhileOff = isSwitchedOff(copy.name);
                    copies.add(watched);
                    sample(watched);
                    return watched;
                });
    }

    private void sample(Watched watched) {
        NodeId name = watched.copy.name;
        List<NodeProcess> heard = cluster.processes().stream()
                .filter(process -> facts.isMember(process.node()) && watched.copy.isLinkedTo(process.machine()))
                .toList();
        boolean together = heard.equals(watched.witnesses)
                && heard.stream().anyMatch(process -> process.node().equals(name))
                && heard.stream().anyMatch(process -> cluster.log.leader().equals(Optional.of(process.node())));
        watched.witnesses = heard;
        watched.togetherMillis = together ? watched.togetherMillis + SAMPLE_MILLIS : 0;
        long deadtime =
                heard.stream().mapToLong(NodeProcess::deadtimeMillis).max().orElse(0);
        watched.recognizable =
                watched.togetherMillis >= 2500 + (watched.copy.sameIdentifiers ? deadtime / 2 : 3 * deadtime);
        if (!watched.recognizable && watched.copy.isRunning()) {
            cluster.agenda.after(SAMPLE_MILLIS, () -> sample(watched));
        }
    }

    /** The run ends when a copy joins, because it has no controller. */
    private void committed(Watched watched, ClusterState state) {
        WorkerCopy copy = watched.copy;
        NodeRecord record = state.node(copy.name);
        if (record.incarnation().filter(copy.incarnation::sameBoot).isEmpty()) {
            watched.workerWasDown |= watched.recognizable
                    && (record.life() == Life.DOWN
                            || watched.witnesses.stream()
                                    .filter(process -> process.node().equals(copy.name))
                                    .noneMatch(process -> record.incarnation()
                                            .filter(process.incarnation()::sameBoot)
                                            .isPresent()));
            return;
        }
        boolean forgotten = copy.sameIdentifiers
                && watched.workerWasDown
                && cluster.processes().stream()
                        .anyMatch(process -> !cluster.isWorker(process.node()) && !watched.witnesses.contains(process));
        if (watched.recognizable && !forgotten && watched.restores == cluster.provisioning.restores()) {
            cluster.report("copy-joined", "a copy that had run beside " + copy.name + " has taken its place");
        }
        if (watched.outlivedFencing && !confirmedByHand) {
            cluster.report("copy-outlived-fencing", "a copy of " + copy.name + " has joined after a power fencing");
        }
        boolean awaitsDevice = isLeftOff(state, copy.name)
                && (state.coordinator().filter(cluster::isWitness).isEmpty() || !cluster.devices.hasFault());
        if (watched.beganWhileOff && isOff(copy.name) && (awaitsDevice || hasOnlyFaults())) {
            cluster.report("copy-joined-while-off", "a copy has joined, although " + copy.name + " is switched off");
        }
        if (isProtected(copy.name)) {
            cluster.machine(copy.name).services.keySet().stream()
                    .filter(service -> facts.configured()
                            .resource(service)
                            .filter(resource -> !resource.isCloned())
                            .isPresent())
                    .findFirst()
                    .ifPresent(service -> cluster.report(
                            "copy-released", "a copy of " + copy.name + " has joined, which still runs " + service));
        }
        cluster.halt();
    }

    private void fenced(Watched watched) {
        cluster.agenda.after(SAMPLE_MILLIS, () -> {
            ClusterState state = cluster.log.committed();
            watched.outlivedFencing |= watched.orderedOffInTerm == state.coordinatorTerm()
                    && state.coordinator().filter(facts::isMember).isPresent();
        });
    }

    private boolean isOrderedOffBeside(WorkerCopy copy, ClusterState state) {
        return state.fencings().containsKey(copy.name)
                && state.fencings().get(copy.name).order().effect() == FencingEffect.POWER_CUT
                && state.coordinator()
                        .flatMap(cluster::process)
                        .filter(process -> copy.incarnation.equals(
                                process.controller().view().members().get(copy.name)))
                        .isPresent();
    }

    /** Whether a device that works has switched the worker off. */
    private boolean isSwitchedOff(NodeId worker) {
        return isOff(worker) && cluster.devices.canCutPower(worker);
    }

    private boolean isOff(NodeId worker) {
        return facts.configured().hasFencing() && !cluster.devices.suppliesPower(cluster.machine(worker));
    }

    /** Then even a device that fails must not let the copy in, unless a witness coordinates. */
    private boolean isLeftOff(ClusterState state, NodeId worker) {
        return !confirmedByHand
                && facts.episode().configurations.size() == 1
                && state.fencingHistory().stream()
                        .filter(attempt -> attempt.target().equals(worker))
                        .reduce((_, later) -> later)
                        .filter(last -> last.how().equals("off") && last.outcome() == Fencing.Outcome.CONFIRMED)
                        .isPresent();
    }

    /** A command could confirm that the worker is off, or change its devices. One that is switching is not read. */
    private boolean hasOnlyFaults() {
        return !confirmedByHand
                && !cluster.devices.hasFault()
                && facts.episode()
                        .seen(Observation.Kind.FENCE_COMMAND)
                        .findAny()
                        .isEmpty()
                && facts.episode().steps.stream().allMatch(step -> step.startsWith("copy|wait|power-cut|isolate|kill"));
    }

    /** The limits in the manual: disabled fencing, restored voters that miss the worker, and a wrong confirmation. */
    private boolean isProtected(NodeId worker) {
        return facts.configured().hasFencing()
                && (cluster.provisioning.restores() == 0 || isOnlyRestored())
                && !confirmedByHand
                && cluster.machine(worker).power;
    }

    private boolean isOnlyRestored() {
        Episode episode = facts.episode();
        return episode.beganCalm
                && episode.steps.stream().anyMatch(step -> step.startsWith("restore-voters"))
                && episode.steps.stream().allMatch(step -> step.startsWith("restore-voters|copy|wait"));
    }

    @Override
    public void settled() {
        Episode episode = facts.episode();
        episode.onlyCause()
                .filter(step -> step.startsWith("reset-diskless")
                        || (step.startsWith("reset") && step.words().size() == 2))
                .map(step -> new NodeId(step.words().get(1)))
                .filter(node -> cluster.isWorker(node) && hasRebootedInTime(node) && !ranServices.contains(node))
                .ifPresent(worker -> forbidFencing(worker, "rebooted-worker-fenced"));
        if (episode.beganCalm
                && !episode.steps.isEmpty()
                && episode.steps.stream().allMatch(this::concernsOnlyVoters)) {
            cluster.nodes().stream()
                    .filter(node -> cluster.isWorker(node) && !hasResetItself(node))
                    .forEach(worker -> forbidFencing(worker, "worker-fenced-for-voters"));
            episode.seen(Observation.Kind.STOPPED)
                    .filter(this::isInterruption)
                    .findFirst()
                    .ifPresent(stop -> cluster.report("worker-interrupted", stop + ", although only voters failed"));
        }
    }

    /** With tickets or without a power device, a worker follows the quorum policy. Its new boot may be a copy. */
    private boolean hasResetItself(NodeId worker) {
        return (hasTickets() || !cluster.devices.canCutPower(worker))
                && facts.episode()
                        .seen(Observation.Kind.POWER_LOST)
                        .anyMatch(seen ->
                                seen.node().equals(worker) && seen.detail().equals("reset"));
    }

    private boolean hasRebootedInTime(NodeId worker) {
        List<Observation> seen = facts.episode()
                .seen(Observation.Kind.POWER_LOST, Observation.Kind.PROCESS_STARTED)
                .filter(one -> one.node().equals(worker))
                .toList();
        return seen.size() > 1
                && seen.get(0).kind() == Observation.Kind.POWER_LOST
                && seen.get(1).at() - seen.get(0).at()
                        < cluster.pace().deadtimeMillis() - cluster.pace().keepaliveMillis() - 300;
    }

    private void forbidFencing(NodeId worker, String kind) {
        if (facts.episode()
                .seen(Observation.Kind.FENCE_COMMAND)
                .anyMatch(seen -> seen.node().equals(worker) && seen.detail().matches("off|disconnect"))) {
            cluster.report(kind, worker + " was fenced without a reason");
        }
    }

    private boolean concernsOnlyVoters(Step step) {
        return step.startsWith("wait|power-cut|reset|kill|pause|repair")
                && cluster.nodes().stream()
                        .filter(cluster::isWorker)
                        .noneMatch(worker -> step.words().contains(worker.value()));
    }

    private boolean hasTickets() {
        return facts.configured().constraints("rsc_ticket").findAny().isPresent();
    }

    /** A move is none: the placement may change when a voter's services need room. */
    private boolean isInterruption(Observation stop) {
        return cluster.isWorker(stop.node())
                && !hasTickets()
                && facts.configured().devices().stream()
                        .allMatch(device -> device.agent().endsWith(FenceDevices.POWER))
                && facts.configured()
                        .resource(stop.resource())
                        .filter(facts::isIndependent)
                        .isPresent()
                && facts.episode()
                        .seen(Observation.Kind.CALLED)
                        .noneMatch(call -> call.resource().equals(stop.resource())
                                && !call.node().equals(stop.node())
                                && call.detail().matches("start|migrate_from"));
    }
}
