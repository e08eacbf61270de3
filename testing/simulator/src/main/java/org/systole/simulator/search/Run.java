package org.systole.simulator.search;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.core.command.ExitCode;
import org.systole.simulator.check.Check;
import org.systole.simulator.check.CrashLoopCheck;
import org.systole.simulator.check.DisturbanceCheck;
import org.systole.simulator.check.EditCheck;
import org.systole.simulator.check.EvidenceCheck;
import org.systole.simulator.check.ExclusionCheck;
import org.systole.simulator.check.Facts;
import org.systole.simulator.check.FenceResultCheck;
import org.systole.simulator.check.FencingCheck;
import org.systole.simulator.check.ForecastCheck;
import org.systole.simulator.check.HoldCheck;
import org.systole.simulator.check.JoinCheck;
import org.systole.simulator.check.MembershipCheck;
import org.systole.simulator.check.NodeChangeCheck;
import org.systole.simulator.check.OrderCheck;
import org.systole.simulator.check.OutageCheck;
import org.systole.simulator.check.OutcomeCheck;
import org.systole.simulator.check.PlacementCheck;
import org.systole.simulator.check.PreviewCheck;
import org.systole.simulator.check.ProcedureCheck;
import org.systole.simulator.check.QuorumLossCheck;
import org.systole.simulator.check.RecoveryCheck;
import org.systole.simulator.check.RightsCheck;
import org.systole.simulator.check.SecretCheck;
import org.systole.simulator.check.SecretLifeCheck;
import org.systole.simulator.check.ServiceCheck;
import org.systole.simulator.check.WaitCheck;
import org.systole.simulator.check.WorkerCheck;
import org.systole.simulator.cluster.Observation;
import org.systole.simulator.cluster.Setup;
import org.systole.simulator.cluster.Shell;
import org.systole.simulator.cluster.SimulatedCluster;
import org.systole.simulator.cluster.Violation;
import org.systole.simulator.generate.StoryGenerator;
import org.systole.simulator.story.CommandLine;
import org.systole.simulator.story.Faults;
import org.systole.simulator.story.Script;
import org.systole.simulator.story.Step;
import org.systole.simulator.story.Story;
import org.systole.simulator.story.Timing;

/** Plays one story on a simulated cluster under all checks. It ends at the first violation that leaves damage. */
public final class Run {
    /** Longer than the monitors' interval and the controller's short delays. */
    private static final long QUIET_MILLIS = 4500;

    /** Longer than the head start of a pair, {@code initdead} and {@code no-quorum-grace}. */
    private static final long QUIET_WITHOUT_MEMBERS_MILLIS = 100_000;

    /** Longer than the longest pause between two retries. */
    private static final long LIMIT_MILLIS = 700_000;

    /** Within this time, the cluster answers a change with its next step. */
    private static final long PENDING_MILLIS = 50;

    /** A story ends early at this length, as it would with a fencing that fails every two seconds. */
    private static final int LONGEST_LOG = 1000;

    private static final long TRIGGER_MILLIS = 40_000;
    private static final int MOST_ATTEMPTS = 5;
    private static final int MOST_ENTRIES = 600;
    private static final int MOST_OBSERVATIONS = 700;
    private static final Pattern BATCH_LINE =
            Pattern.compile("(resource|group|clone|constraint|stonith|alert|property) .*");

    /** These are set before the resources exist, so that they affect the first start. */
    private static final Pattern NODE_ATTRIBUTE = Pattern.compile("systole attribute set .*");

    private final SimulatedCluster cluster;
    private final List<String> configuration;
    private final Script script;
    private final Facts facts;
    private final List<Check> checks;
    private final List<Step> played = new ArrayList<>();
    private final List<Violation> violations = new ArrayList<>();
    private Optional<Timing> upcoming = Optional.empty();
    private int awaitedTriggers;
    private int scheduled;
    private long stepBegan;

    private int whileBusy;
    private int runningCommands;

    /**
     * What a run has found.
     *
     * @param story the steps that were played
     * @param whileBusy how many of them came while something was in progress
     * @param requests the types of the requests that commands have sent
     * @param entries the length of the Raft log, which is a measure of the cost
     */
    public record Outcome(Story story, List<Violation> violations, int whileBusy, Set<String> requests, int entries) {
        public Optional<Violation> failure() {
            return violations.stream().findFirst();
        }
    }

    private Run(Setup setup, List<String> configuration, Script script, Optional<Consumer<String>> trace) {
        this.cluster = new SimulatedCluster(setup, this::violated, trace);
        this.configuration = configuration;
        this.script = script;
        this.facts = new Facts(cluster);
        this.checks = List.of(
                new ExclusionCheck(facts),
                new OrderCheck(facts),
                new MembershipCheck(facts),
                new JoinCheck(facts),
                new WorkerCheck(facts),
                new NodeChangeCheck(facts),
                new FencingCheck(facts),
                new FenceResultCheck(facts),
                new QuorumLossCheck(facts),
                new PlacementCheck(facts),
                new ServiceCheck(facts),
                new WaitCheck(facts),
                new DisturbanceCheck(facts),
                new RecoveryCheck(facts),
                new CrashLoopCheck(facts),
                new OutageCheck(facts),
                new OutcomeCheck(facts),
                new EditCheck(facts),
                new ProcedureCheck(facts),
                new RightsCheck(facts),
                new HoldCheck(facts),
                new SecretCheck(facts),
                new SecretLifeCheck(facts),
                new EvidenceCheck(facts),
                new PreviewCheck(facts),
                new ForecastCheck(facts));
        cluster.observe(this::observed);
    }

    public static Outcome of(long seed) {
        StoryGenerator generator = new StoryGenerator(seed);
        return new Run(generator.setup(), generator.configuration(), generator, Optional.empty()).play();
    }

    public static Outcome of(Story story, Optional<Consumer<String>> trace) {
        return new Run(story.setup(), story.configuration(), story.script(), trace).play();
    }

    private Outcome play() {
        try {
            start();
            upcoming = script.nextTiming().map(first -> Timing.IDLE);
            while (upcoming.isPresent() && !cluster.isHalted()) {
                awaitStep();
            }
            endEpisode();
        } catch (RuntimeException | StackOverflowError e) {
            cluster.report(
                    "exception/" + e.getClass().getSimpleName(),
                    e
                            + Stream.of(e.getStackTrace())
                                    .limit(8)
                                    .map(frame -> "\n    at " + frame)
                                    .collect(Collectors.joining()));
        }
        Set<String> requests = cluster.requests.stream()
                .map(verb -> verb.getClass().getSimpleName())
                .collect(Collectors.toCollection(TreeSet::new));
        return new Outcome(
                new Story(cluster.setup, configuration, played),
                List.copyOf(violations),
                whileBusy,
                requests,
                cluster.log.size());
    }

    private void violated(Violation violation) {
        if (!cluster.isHalted()) {
            violations.add(violation);
        }
        cluster.halt();
    }

    private void start() {
        cluster.setup.founders().forEach(cluster::boot);
        cluster.advanceUntil(
                LIMIT_MILLIS, () -> facts.members().containsAll(cluster.setup.founders()) && isQuiet(1000));
        startWorkers();
        configuration.stream().filter(NODE_ATTRIBUTE.asMatchPredicate()).forEach(this::configure);
        List<String> batch =
                configuration.stream().filter(BATCH_LINE.asMatchPredicate()).toList();
        if (!batch.isEmpty()) {
            configure("systole batch --force --yes <<< " + String.join(" ;; ", batch));
        }
        configuration.stream()
                .filter(BATCH_LINE
                        .asMatchPredicate()
                        .or(NODE_ATTRIBUTE.asMatchPredicate())
                        .negate())
                .forEach(this::configure);
        cluster.records.configuredEpoch = cluster.log.committed().version().epoch();
    }

    private void startWorkers() {
        for (NodeId worker : cluster.setup.workers()) {
            while (!cluster.nodes().contains(worker) && !cluster.isHalted()) {
                configure("systole worker add " + worker + " --new");
            }
            cluster.boot(worker);
        }
        cluster.advanceUntil(LIMIT_MILLIS, () -> facts.members().containsAll(cluster.setup.members()) && isQuiet(1000));
    }

    /** The simulated log loses some requests and some answers, so a command is repeated unless it has had an effect. */
    private void configure(String line) {
        CommandLine command = CommandLine.parse("root@node1$ " + line).orElseThrow();
        Element before = cluster.log.committed().configuration();
        BooleanSupplier applied = () -> !cluster.log.committed().configuration().equals(before);
        Shell.Result result = command.run(cluster);
        for (int attempt = 1; result.code() == ExitCode.TIMEOUT && attempt < MOST_ATTEMPTS; attempt++) {
            if (!applied.getAsBoolean()) {
                cluster.advanceUntil(LIMIT_MILLIS, () -> applied.getAsBoolean() || isQuiet(1000));
            }
            if (applied.getAsBoolean()) {
                return;
            }
            cluster.log.dropUncommitted();
            result = command.run(cluster);
        }
        if (!result.succeeded()) {
            cluster.report("configuration-refused", result.errors().strip());
        }
    }

    // ---- steps

    private void awaitStep() {
        int before = played.size();
        if (upcoming.orElseThrow().isIdle()) {
            endEpisode();
            step();
        } else {
            cluster.advanceUntil(
                    TRIGGER_MILLIS + upcoming.get().delayMillis(),
                    () -> played.size() > before || (awaitedTriggers > 0 && isAtRest()));
            if (played.size() == before) {
                // The trigger has not come, so the step meets an idle cluster. It keeps its timing, for a replay.
                awaitedTriggers = 0;
                scheduled++;
                endEpisode();
                step();
            }
        }
    }

    /** The next step is scheduled first, because it may come while a command waits. */
    private void step() {
        if (cluster.isHalted()) {
            return;
        }
        Step step = new Step(upcoming.orElseThrow(), script.nextEvent(cluster));
        cluster.trace(() -> "==== " + step);
        upcoming = Optional.empty();
        awaitedTriggers = 0;
        whileBusy += !step.timing().isIdle() && (runningCommands > 0 || !isQuiet(PENDING_MILLIS)) ? 1 : 0;
        played.add(step);
        checks.forEach(check -> check.beforeStep(step));
        facts.begin(step);
        stepBegan = cluster.agenda.now();
        upcoming = cluster.log.size() < LONGEST_LOG ? script.nextTiming() : Optional.empty();
        upcoming.filter(timing -> !timing.isIdle()).ifPresent(timing -> {
            awaitedTriggers = timing.trigger() == Timing.Trigger.THEN ? 0 : timing.count();
            scheduleIfTriggered();
        });
        step.command().ifPresentOrElse(command -> execute(step, command), () -> Faults.inject(cluster, step.words()));
    }

    private void execute(Step step, CommandLine command) {
        runningCommands++;
        Shell.Result result = command.run(cluster);
        runningCommands--;
        facts.episode().finished(step, result);
        checks.forEach(check -> check.afterCommand(step, result));
    }

    private void scheduleIfTriggered() {
        int number = ++scheduled;
        if (awaitedTriggers == 0) {
            cluster.agenda.after(upcoming.orElseThrow().delayMillis(), () -> {
                if (scheduled == number) {
                    step();
                }
            });
        }
    }

    private void observed(Observation seen) {
        checks.forEach(check -> check.observed(seen));
        if (awaitedTriggers > 0 && upcoming.orElseThrow().trigger().matches(seen)) {
            awaitedTriggers--;
            scheduleIfTriggered();
        }
        if (facts.episode().observations.size() == MOST_OBSERVATIONS) {
            cluster.report("never-settles", "the cluster keeps acting, last with " + seen);
        }
    }

    // ---- episodes

    private boolean isQuiet(long millis) {
        return !cluster.isBusy() && cluster.agenda.now() - cluster.lastActivity() >= millis;
    }

    private boolean isAtRest() {
        return isQuiet(QUIET_MILLIS) && cluster.agenda.now() - stepBegan >= QUIET_MILLIS;
    }

    private void endEpisode() {
        long begun = cluster.agenda.now();
        int entries = cluster.log.size();
        Optional<Violation> unmet = Optional.empty();
        for (long pause = 500; !cluster.isHalted(); cluster.advance(pause)) {
            long waited = cluster.agenda.now() - begun;
            boolean complete = facts.isMembershipSettled() && !cluster.devices.keepsFailing();
            // A fencing that keeps failing fills the log, so that the cluster never becomes quiet.
            boolean rests = complete ? isAtRest() : waited >= QUIET_WITHOUT_MEMBERS_MILLIS && machinesRest();
            if (rests) {
                unmet = checks.stream().flatMap(check -> check.unmet().stream()).findFirst();
                if (unmet.isEmpty()) {
                    checks.forEach(Check::settled);
                    cluster.log.dropUncommitted();
                    facts.beginEpisode();
                    return;
                }
                pause = Math.min(2 * pause, 16_000);
            }
            if (cluster.agenda.now() - Math.max(begun, lastCrash()) > LIMIT_MILLIS
                    || (complete && cluster.log.size() - entries > MOST_ENTRIES)) {
                Violation last =
                        unmet.orElse(new Violation("never-settles", "the last entries are " + cluster.log.newest()));
                cluster.report(last.kind(), last.text());
                cluster.halt();
            }
        }
    }

    /** A fault can make a service crash after each start. Each crash can cost another wait for the circuit breaker. */
    private long lastCrash() {
        return facts.episode().observations.stream()
                .filter(seen -> seen.is(Observation.Kind.DIED, "crashed"))
                .mapToLong(Observation::at)
                .max()
                .orElse(0);
    }

    /** A node keeps probing a resource that it runs and the configuration lacks. */
    private boolean machinesRest() {
        return facts.episode().observations.reversed().stream()
                .takeWhile(seen -> cluster.agenda.now() - seen.at() < 10 * QUIET_MILLIS)
                .allMatch(seen -> seen.is(Observation.Kind.CALLED, "probe")
                        && facts.configured().resource(seen.resource()).isEmpty());
    }
}
