package org.systole.itests.chaos;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.systole.api.model.NodeId;
import org.systole.itests.chaos.FaultKind.Scope;
import org.systole.simulator.check.Check;
import org.systole.simulator.check.Episode;
import org.systole.simulator.check.ObservedFacts;
import org.systole.simulator.check.Resource;
import org.systole.simulator.cluster.Observation;
import org.systole.simulator.cluster.Observation.Kind;
import org.systole.simulator.cluster.Violation;
import org.systole.simulator.story.Step;
import org.systole.testbed.Bed;
import org.systole.testbed.story.StoryCluster;

/** The promises about real nodes that the simulator's checks cannot judge, or only from its insides. */
final class RealChecks implements Check {
    /** For the monitor interval, the detection of a dead node, its fencing, and the start of a group. */
    private static final Duration RECOVERY = Duration.ofSeconds(45);

    /** For the reset of a node that stops feeding, and the wait that proves it. */
    private static final Duration WATCHDOG_ALLOWANCE = Duration.ofSeconds(40);

    /** For nodes to boot when the majority returns, and for the timeouts of a daemon that hangs. */
    private static final Duration BOOT_ALLOWANCE = Duration.ofSeconds(45);

    private final RealCluster world;
    private final ObservedFacts facts;
    private final StoryCluster story;
    private final Bed bed;

    /** For each fault that must cost a machine its power, the boots of which one must end. */
    private final Map<Fault, Map<String, OptionalLong>> doomed = new HashMap<>();

    /** What ran during a hold, and so may outlive its resource. */
    private final Set<String> abandoned = new HashSet<>();

    private Duration detection = Duration.ZERO;
    private boolean onlyFaults;

    /** @param onlyExample whether the story adds nothing to the example's configuration */
    RealChecks(RealCluster world, ObservedFacts facts, boolean onlyExample) {
        this.world = world;
        this.facts = facts;
        this.story = world.cluster.story();
        this.bed = story.bed();
        this.onlyFaults = onlyExample;
    }

    void beforeFault(Fault fault) {
        if (fault.kind().detection().compareTo(detection) > 0) {
            detection = fault.kind().detection();
        }
        if (fault.kind().scope() == Scope.NODE
                && fault.kind() != FaultKind.SHUT_DOWN
                && fault.length().isEmpty()
                && !world.faults.isSuspect(new NodeId(fault.nodeName()))) {
            List<String> nodes = world.faults.splitsPair(fault) ? bed.nodes() : List.of(fault.nodeName());
            doomed.put(fault, nodes.stream().collect(Collectors.toMap(node -> node, bed::pid1)));
        }
    }

    @Override
    public void beforeStep(Step step) {
        onlyFaults &= step.command().isEmpty();
    }

    @Override
    public void observed(Observation seen) {
        if (seen.is(Kind.POWER_LOST, "fencing") && !world.faults.isSuspect(seen.node())) {
            world.report("fenced-without-cause", seen + ", although it has had no fault");
        }
    }

    /** What must never be, not even for a moment. */
    void requireSafety() {
        story.doublings().stream().findFirst().ifPresent(twice -> world.report("runs-twice", twice.toString()));
        world.nodes().stream()
                .filter(node -> !world.isRunning(node) && !world.faults.isSuspect(node))
                .findFirst()
                .ifPresent(node -> world.report("ends-by-itself", "Systole has ended on " + node + " without a fault"));
        if (hasHold()) {
            world.nodes().forEach(node -> world.items(node).forEach(item -> abandoned.add(item.name())));
        }
    }

    /** A hold can postpone fencing and shutdowns, as docs/reference/fencing.md says. */
    boolean hasHold() {
        return facts.configured().is("maintenance-mode")
                || facts.configured().primitives().stream().anyMatch(Resource::mayBeUnmanaged)
                || world.nodes().stream()
                        .anyMatch(node -> facts.attributes(node)
                                .getOrDefault("maintenance", "")
                                .matches("on|true"));
    }

    /** Whether the status must notice if this server does not answer. */
    boolean isExpected(int group) {
        return facts.episode().seen(Kind.DIED).noneMatch(seen -> seen.detail().equals("hangs"))
                && !hasHold()
                && server(group).stream()
                        .flatMap(member -> member.metaValues("target-role").stream())
                        .noneMatch("Stopped"::equals);
    }

    private List<Resource> server(int group) {
        return facts.configured().primitives().stream()
                .filter(primitive -> primitive.id().startsWith("server" + group + "_"))
                .toList();
    }

    /** How long after the last step the services may be missing. Empty if commands have a part in it. */
    Optional<Duration> recoveryLimit() {
        Episode episode = facts.episode();
        boolean hangs = episode.steps.stream().anyMatch(step -> step.startsWith("hang|remove-program"));
        boolean hasWatchdogs = world.cluster.settings().fencing() != ChaosSettings.Fencing.POWER;
        return Optional.of(RECOVERY.plus(detection)
                        .plusMillis(world.setup().number("deadtime-ms", 0))
                        .plus(hasWatchdogs ? WATCHDOG_ALLOWANCE : Duration.ZERO)
                        .plus(world.faults.mayHaveLostQuorum() ? BOOT_ALLOWANCE : Duration.ZERO))
                .filter(_ -> !hangs
                        && !episode.steps.isEmpty()
                        && episode.steps.stream()
                                .allMatch(step -> step.command().isEmpty()));
    }

    @Override
    public Optional<Violation> unmet() {
        return unfenced().or(this::unanswered).or(this::leftOver);
    }

    private Optional<Violation> unfenced() {
        if (hasHold()) {
            return Optional.empty();
        }
        doomed.keySet().removeIf(fault -> !world.faults.any(fault::equals));
        return doomed.entrySet().stream()
                .filter(entry -> entry.getValue().entrySet().stream()
                        .allMatch(boot ->
                                boot.getValue().isPresent() && boot.getValue().equals(bed.pid1(boot.getKey()))))
                .findFirst()
                .map(entry -> new Violation("not-fenced", "no machine has lost its power for " + entry.getKey()))
                .or(() -> Optional.of(new Violation("no-quorum", "the members are " + facts.members()))
                        .filter(_ -> !facts.isMembershipSettled()));
    }

    /** {@code ServiceCheck} decides what must run. A server that runs must answer the client. */
    private Optional<Violation> unanswered() {
        return IntStream.range(0, story.groups())
                .filter(group -> story.serving(group).isEmpty()
                        && server(group).stream().noneMatch(facts::isHeld)
                        && facts.members().stream()
                                .anyMatch(node -> server(group).stream()
                                        .allMatch(member -> world.machine(node).runs(member.id()))))
                .mapToObj(group -> new Violation("no-answer", "server" + group + " runs, but does not answer"))
                .findFirst();
    }

    private Optional<Violation> leftOver() {
        Set<String> wanted = new HashSet<>(abandoned);
        facts.configured().primitives().forEach(primitive -> wanted.add(Kernel.nameOf(primitive)));
        return facts.members().stream()
                .flatMap(node -> world.items(node).stream()
                        .filter(item -> !wanted.contains(item.name()))
                        .map(item -> new Violation("left-over", item.name() + " on " + node + " has no resource")))
                .findFirst();
    }

    /** No operator helps. A process that has exited is restarted only if systemd would restart it. */
    Optional<Violation> unhealthy() {
        boolean damaged = world.nodes().stream().anyMatch(world::isDamaged);
        for (NodeId node : world.nodes()) {
            // The loser of a broken link between two nodes has no fault of its own.
            if (!world.isMember(node)
                    && !world.faults.isLost(node)
                    && !world.faults.any(world.faults::splitsPair)
                    && !(damaged && hasHold())) {
                return Optional.of(new Violation("stays-away", node + " has no fault, but is no member"));
            }
            if (!damaged
                    && world.cluster.settings().fencing() != ChaosSettings.Fencing.POWER
                    && !world.cluster.machine(node.value()).isWatchdogRunning()) {
                return Optional.of(new Violation("unhealthy", node + " does not use its watchdog"));
            }
            if (!damaged && onlyFaults && !isHealthy(world.cluster.status(node.value()))) {
                return Optional.of(new Violation("unhealthy", node + " does not report HEALTHY"));
            }
        }
        return Optional.empty();
    }

    private static boolean isHealthy(String status) {
        return StatusMonitor.isHealthy(status)
                || (status.contains("DEGRADED (1 problem)") && status.contains("[warning circuit-breaker]"));
    }

    /** Each step explains one start on a node, and a lost node another one when it returns. */
    @Override
    public void settled() {
        Episode episode = facts.episode();
        int most = Math.max(1, episode.steps.size()) * (episode.hasNodeFault() ? 2 : 1);
        if (facts.configured().primitives().stream().noneMatch(facts::hasRejectedValue)
                && episode.seen(Kind.FAILED).noneMatch(seen -> seen.detail().equals("start"))
                && !episode.steps.isEmpty()) {
            episode.seen(Kind.CALLED)
                    .filter(call -> call.detail().equals("start"))
                    .collect(Collectors.groupingBy(Observation::toString, Collectors.counting()))
                    .forEach((call, count) -> {
                        if (count > most + episode.seen(Kind.FAILED).count()) {
                            world.report("starts-too-often", call + " " + count + " times");
                        }
                    });
        }
        detection = Duration.ZERO;
    }
}
