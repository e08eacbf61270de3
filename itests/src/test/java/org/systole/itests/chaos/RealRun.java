package org.systole.itests.chaos;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.systole.api.model.NodeId;
import org.systole.itests.fixture.BackgroundTasks;
import org.systole.simulator.check.Check;
import org.systole.simulator.check.DisturbanceCheck;
import org.systole.simulator.check.ExclusionCheck;
import org.systole.simulator.check.ObservedFacts;
import org.systole.simulator.check.PlacementCheck;
import org.systole.simulator.check.ServiceCheck;
import org.systole.simulator.cluster.Setup;
import org.systole.simulator.cluster.Violation;
import org.systole.simulator.story.CommandLine;
import org.systole.simulator.story.Script;
import org.systole.simulator.story.Step;
import org.systole.simulator.story.Story;
import org.systole.simulator.story.Timing;
import org.systole.testbed.Programs;
import org.systole.testbed.story.StoryCluster;

/** Plays one story on real nodes, under the load of clients. It ends at the first violation. */
final class RealRun implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(400);
    private static final Duration COMMAND_LIMIT = Duration.ofSeconds(60);

    /** Covers a boot, and the two minutes after which TCP retries a link that was broken for long. */
    private static final Duration LIMIT = Duration.ofMinutes(4);

    private static final long QUIET_MILLIS = 1500;

    /** Long enough for a wrong verdict about a node. */
    private static final long AFTER_FAULT_MILLIS = 12_000;

    /** How long a cluster that owes nothing is left to itself. */
    private static final long UNSETTLED_MILLIS = 25_000;

    private static final int INTERNAL_ERROR = 70;

    final ChaosCluster cluster;

    private final RealCluster world;
    private final List<String> configuration;
    private final ObservedFacts facts;
    private final RealChecks realChecks;
    private final List<Check> checks;
    private final FaultInjector injector;
    private final RegisterClients clients;
    private final StatusMonitor monitor;
    private final Random random;
    private final BackgroundTasks load = new BackgroundTasks();
    private final List<Step> played = new ArrayList<>();
    private final List<Running> commands = new ArrayList<>();

    private long stepEnded;
    private long notBefore;
    private long waitingSince;

    /** Whether the services have been as they should since the last step. Nodes may take longer to rejoin. */
    private boolean recovered;

    private record Running(Step step, Future<?> task, List<Programs.Ended> result) {}

    private RealRun(Setup setup, List<String> configuration, ChaosCluster cluster, Consumer<String> trace) {
        this.cluster = cluster;
        this.configuration = configuration;
        this.world = new RealCluster(setup, cluster, trace);
        world.look();
        this.facts = new ObservedFacts(world);
        this.realChecks = new RealChecks(world, facts, configuration.isEmpty());
        this.checks = List.of(
                new ExclusionCheck(facts),
                realChecks,
                new PlacementCheck(facts),
                new ServiceCheck(facts),
                new DisturbanceCheck(facts));
        world.observe(seen -> checks.forEach(check -> check.observed(seen)));
        this.injector = new FaultInjector(world, realChecks::beforeFault);
        this.clients = new RegisterClients(cluster.bed());
        this.monitor = new StatusMonitor(cluster.story());
        this.random = new Random(setup.seed());
    }

    /** Starts the nodes, and returns when they are healthy. The name is that of the directory for the logs. */
    static RealRun start(String name, Setup setup, List<String> configuration, Consumer<String> trace)
            throws IOException {
        ChaosCluster cluster = ChaosCluster.start(name, ChaosSettings.of(setup));
        try {
            cluster.awaitHealthy();
            return new RealRun(setup, configuration, cluster, trace);
        } catch (RuntimeException | AssertionError e) {
            cluster.close();
            throw e;
        }
    }

    /** Plays the script while {@code goesOn} holds, then repairs all nodes, and returns the violations. */
    List<Violation> play(Script script, BooleanSupplier goesOn) throws IOException, InterruptedException {
        try {
            begin();
            for (Optional<Timing> next = script.nextTiming();
                    next.isPresent() && goesOn.getAsBoolean() && awaitMoment(next.get());
                    next = script.nextTiming()) {
                take(new Step(next.get(), script.nextEvent(world)));
            }
            finish();
        } catch (RuntimeException | AssertionError e) {
            world.report("exception/" + e.getClass().getSimpleName(), e + " at " + List.of(e.getStackTrace()));
        }
        if (hasFailed()) {
            world.trace(cluster.statuses());
        }
        return world.violations();
    }

    /** The steps that were played. */
    Story story() {
        return new Story(world.setup(), configuration, played);
    }

    private boolean hasFailed() {
        return !world.violations().isEmpty();
    }

    private void begin() throws IOException, InterruptedException {
        for (String node : cluster.bed().nodes()) {
            cluster.disks().snapshot(node);
        }
        for (String line : configuration) {
            String whole = line.matches("(systole|crm_\\w+) .*") ? line : "systole " + line;
            Programs.Ended ended =
                    execute(CommandLine.parse("root@" + world.setup().founders().get(0) + "$ " + whole)
                            .orElseThrow());
            if (ended.exit() != 0) {
                world.report("configuration-refused", whole + ": " + ended.text());
                return;
            }
        }
        clients.start(load, random.nextInt());
        monitor.start(load);
        settle(() -> false);
    }

    private boolean awaitMoment(Timing timing) throws IOException, InterruptedException {
        long since = stepEnded;
        if (timing.trigger() != Timing.Trigger.THEN && !played.isEmpty()) {
            settle(() -> facts.episode().observations.stream()
                            .filter(seen ->
                                    seen.at() >= since && timing.trigger().matches(seen))
                            .count()
                    >= timing.count());
        }
        pause(timing.delayMillis());
        return !hasFailed();
    }

    private void take(Step step) throws IOException, InterruptedException {
        world.trace("==== " + step);
        played.add(step);
        checks.forEach(check -> check.beforeStep(step));
        facts.begin(step);
        if (step.command().isPresent()) {
            if (step.startsWith("systole drain") && !step.words().contains("--dry-run")) {
                world.nodes().stream()
                        .filter(node -> step.words().contains(node.value())
                                || step.words().contains("--all"))
                        .forEach(injector::expectShutdown);
            }
            clients.expectOtherChanges();
            List<Programs.Ended> result = new ArrayList<>();
            CommandLine command = step.command().get();
            commands.add(new Running(step, load.after(Duration.ZERO, () -> result.add(execute(command))), result));
        } else if (step.startsWith("wait")) {
            pause(1000 * Long.parseLong(step.words().get(1)));
        } else {
            injector.inject(step.words());
            if (!step.startsWith("repair|crash|escape-sequence|remove-program")) {
                notBefore = world.now() + AFTER_FAULT_MILLIS;
            }
        }
        stepEnded = world.now();
    }

    private Programs.Ended execute(CommandLine command) {
        List<String> words = command.arguments().stream().map(world::forBed).toList();
        return cluster.bed().command(COMMAND_LIMIT, command.node().value(), words);
    }

    private void look() throws IOException, InterruptedException, ExecutionException {
        world.faults.repairExpired(world.now());
        for (Running command :
                commands.stream().filter(one -> one.task().isDone()).toList()) {
            command.task().get();
            commands.remove(command);
            stepEnded = world.now();
            Programs.Ended ended = command.result().get(0);
            world.trace(("exit " + ended.exit() + ": " + ended.text()).strip().replace("\n", "\n          | "));
            if (ended.exit() == INTERNAL_ERROR) {
                world.report("command-crashed", command.step() + ": " + ended.text());
            }
        }
        for (NodeId node : world.nodes()) {
            if (world.faults.isSuspect(node) && !world.faults.isLost(node)) {
                restart(node);
            }
        }
        world.look();
        realChecks.requireSafety();
        monitor.expect(realChecks::isExpected);
        monitor.violations().stream().findFirst().ifPresent(text -> world.report("wrong-status", text));
        load.check();
        cluster.tasks().check();
    }

    /** What systemd does. A shutdown that ends only after its repair needs the operator again. */
    private void restart(NodeId node) {
        var machine = cluster.machine(node.value());
        machine.restartIfFailed();
        if (world.machine(node).power
                && cluster.bed()
                                .nodeProcess(node.value())
                                .orElseThrow()
                                .exitValue()
                                .orElse(1)
                        == 0) {
            machine.ensureRunning();
        }
    }

    /** Keeps looking until the condition holds, a check fails, or the time is over. */
    private void watch(Duration limit, BooleanSupplier condition) throws InterruptedException {
        StoryCluster.await(limit, limit.compareTo(POLL) < 0 ? limit : POLL, () -> {
            try {
                look();
            } catch (IOException | InterruptedException | ExecutionException e) {
                throw new IllegalStateException(e);
            }
            return hasFailed() || condition.getAsBoolean();
        });
    }

    private void pause(long millis) throws InterruptedException {
        if (millis > 0) {
            watch(Duration.ofMillis(millis), () -> false);
        }
    }

    /** Waits until the cluster is at rest and the checks have passed, unless the next step is due before. */
    private void settle(BooleanSupplier due) throws IOException, InterruptedException {
        recovered = false;
        waitingSince = world.now();
        watch(Duration.ofDays(1), () -> due.getAsBoolean() || isOver());
        if (!hasFailed() && !due.getAsBoolean()) {
            endEpisode();
        }
    }

    /** Whether the episode has ended, or has reached its limit. */
    private boolean isOver() {
        if (!commands.isEmpty() || world.faults.any(fault -> fault.length().isPresent())) {
            waitingSince = world.now();
            return false;
        }
        Duration waited = Duration.ofMillis(world.now() - waitingSince);
        boolean owes = world.faults.leaveQuorum();
        Optional<Violation> unmet = checks.stream()
                .flatMap(check -> check.unmet().stream())
                .findFirst()
                .filter(_ -> owes);
        recovered |= unmet.isEmpty() && world.now() >= notBefore;
        if (unmet.isEmpty() && world.now() >= Math.max(notBefore, quietAt())) {
            unmet = owes ? realChecks.unhealthy().or(this::busy) : Optional.empty();
            if (unmet.isEmpty() && ((owes && facts.isMembershipSettled()) || waited.toMillis() > UNSETTLED_MILLIS)) {
                return true;
            }
        }
        if (waited.compareTo(recovered ? LIMIT : realChecks.recoveryLimit().orElse(LIMIT)) <= 0) {
            return false;
        }
        if (!isHeldByTheBreaker()) {
            Violation last = unmet.orElse(new Violation("never-settles", "the cluster keeps acting"));
            world.report(last.kind(), last.text() + ", " + waited.toSeconds() + " s after the last step");
        }
        return true;
    }

    private long quietAt() {
        return Math.max(stepEnded, world.lastActivity()) + QUIET_MILLIS;
    }

    /** The wait can last for a reason that the status gives, as long as a hold does. */
    private Optional<Violation> busy() {
        return !realChecks.hasHold() && world.isBusy()
                ? Optional.of(new Violation("never-settles", "crm_resource --wait does not succeed"))
                : Optional.empty();
    }

    /** The circuit breaker delays the fencing of a member that has stalled again, so that has no recovery limit. */
    private boolean isHeldByTheBreaker() {
        return world.faults.any(fault -> !fault.kind().detection().isZero())
                && played.stream()
                                .filter(step -> step.startsWith("disk-hang|large-packet-loss"))
                                .count()
                        > 2
                && cluster.statuses().contains("circuit-breaker");
    }

    private void endEpisode() throws IOException {
        checks.forEach(Check::settled);
        facts.members().forEach(world.faults::acquit);
        if (world.nodes().stream().noneMatch(node -> world.isDamaged(node) || world.faults.isSuspect(node))) {
            clients.readEverywhere();
            cluster.disks()
                    .snapshot(
                            Setup.node(1 + random.nextInt(world.nodes().size())).value());
        }
        facts.beginEpisode();
        world.trace("at rest");
    }

    private void finish() throws IOException, InterruptedException {
        settle(() -> false);
        List<String> damaged = world.nodes().stream()
                .filter(world::isDamaged)
                .map(NodeId::value)
                .toList();
        if (!damaged.isEmpty() && !hasFailed()) {
            take(new Step(Timing.IDLE, "repair " + String.join(" ", damaged)));
            settle(() -> false);
        }
        if (!hasFailed()) {
            load.close();
            clients.readEverywhere();
            world.trace(monitor.summary() + "; register " + clients.counts());
            clients.violation().ifPresent(text -> world.report("not-linearizable", text));
        }
    }

    @Override
    public void close() {
        try (cluster) {
            load.close();
        }
    }
}
