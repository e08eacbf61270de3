package org.systole.core.executor;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class RecurringMonitorsTest {
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    private final ManualTimers time = new ManualTimers();
    private final List<CompletableFuture<String>> runs = new ArrayList<>();
    private final List<String> results = new ArrayList<>();
    private final RecurringMonitors<String, String> monitors =
            new RecurringMonitors<>(key -> newRun(), (key, result) -> results.add(key + "=" + result), time);

    private CompletableFuture<String> newRun() {
        CompletableFuture<String> run = new CompletableFuture<>();
        runs.add(run);
        return run;
    }

    private CompletableFuture<String> last() {
        return runs.get(runs.size() - 1);
    }

    private void begin() {
        monitors.begin("m", INTERVAL);
        time.advance(RecurringMonitors.FIRST);
    }

    @Test
    void runsSoonAndThenAnIntervalAfterEachEnd() {
        begin();
        assertThat(runs).hasSize(1);

        time.advance(Duration.ofSeconds(60));
        assertThat(runs).as("none while one runs").hasSize(1);

        last().complete("0");
        time.advance(INTERVAL);
        assertThat(runs).hasSize(2);
        last().complete("0");
        time.advance(INTERVAL.minusMillis(1));
        assertThat(runs).hasSize(2);
        time.advance(Duration.ofMillis(1));
        assertThat(runs).hasSize(3);
        assertThat(results).containsExactly("m=0", "m=0");
    }

    @Test
    void passesEveryResultOn() {
        begin();
        last().complete("0");
        time.advance(INTERVAL);
        last().complete("0");
        time.advance(INTERVAL);
        last().complete("7");

        assertThat(results).containsExactly("m=0", "m=0", "m=7");
    }

    @Test
    void endsTheRunUnderWayAndPassesNothingOnAnyMore() {
        begin();
        CompletableFuture<String> run = last();

        monitors.end("m");

        assertThat(run).isCancelled();
        time.advance(INTERVAL.multipliedBy(3));
        assertThat(runs).hasSize(1);
        assertThat(results).isEmpty();
        assertThat(time.planned()).isZero();
    }

    @Test
    void endsBetweenTwoRuns() {
        begin();
        last().complete("0");

        monitors.end("m");

        time.advance(INTERVAL.multipliedBy(3));
        assertThat(runs).hasSize(1);
    }

    @Test
    void beginsAnewWithoutRunningTwice() {
        begin();
        begin();
        assertThat(runs.get(0)).isCancelled();

        last().complete("0");
        time.advance(INTERVAL);

        assertThat(runs).hasSize(3);
        assertThat(results).containsExactly("m=0");
    }

    @Test
    void goesOnAfterARunThatCouldNotBeMade() {
        begin();
        last().completeExceptionally(new IllegalStateException("no configuration"));
        time.advance(INTERVAL);

        assertThat(runs).hasSize(2);
        assertThat(results).isEmpty();
    }

    @Test
    void runsAtOnceWhenHurried() {
        begin();
        last().complete("0");
        monitors.begin("other", INTERVAL);

        monitors.hurry("m"::equals);
        time.advance(Duration.ZERO);

        assertThat(runs).hasSize(2);
        last().complete("7");
        assertThat(results).containsExactly("m=0", "m=7");
    }

    @Test
    void runsOnceMoreWhenHurriedInTheMiddleOfARun() {
        begin();
        monitors.hurry("m"::equals);
        monitors.hurry("m"::equals);
        assertThat(runs).hasSize(1);

        last().complete("0");
        time.advance(Duration.ZERO);
        assertThat(runs).hasSize(2);

        last().complete("0");
        time.advance(Duration.ZERO);
        assertThat(runs).hasSize(2);
    }

    @Test
    void whatBeganTogetherIsSpreadOverTheInterval() {
        RecurringMonitors<Integer, String> quick = new RecurringMonitors<>(
                key -> {
                    newRun().complete("0");
                    return last();
                },
                (key, result) -> {},
                time);
        for (int monitor = 0; monitor < 100; monitor++) {
            quick.begin(monitor, INTERVAL);
        }
        time.advance(RecurringMonitors.FIRST.plus(INTERVAL.multipliedBy(2)));
        for (int second = 0; second < 20; second++) {
            int before = runs.size();
            time.advance(Duration.ofSeconds(1));
            assertThat(runs.size() - before).as("in second %s", second).isBetween(8, 12);
        }
    }

    /** As after a new life, when all that runs here is watched anew. */
    @Test
    void hundredsThatBeginTogetherDoNotRunTogether() {
        for (int monitor = 0; monitor < 400; monitor++) {
            monitors.begin("m" + monitor, INTERVAL);
        }
        time.advance(RecurringMonitors.FIRST);
        assertThat(runs).hasSize(1);
        time.advance(Duration.ofSeconds(1));
        assertThat(runs).hasSizeBetween(150, 250);
        time.advance(Duration.ofSeconds(1));
        assertThat(runs).hasSize(400);

        monitors.begin("later", INTERVAL);
        time.advance(RecurringMonitors.FIRST);
        assertThat(runs).as("nothing else begins with it").hasSize(401);
    }

    private void begin(Duration startDelay, Optional<Instant> origin) {
        InstantSource clusterTime = () -> Instant.ofEpochSecond(time.nanos() / 1_000_000_000);
        monitors.begin("m", new MonitorSchedule(Duration.ofSeconds(100), startDelay, origin, clusterTime));
    }

    @Test
    void nothingRunsAMonitorBeforeItsStartDelayIsOver() {
        begin(Duration.ofSeconds(300), Optional.empty());
        monitors.hurry(key -> true);
        time.advance(Duration.ofSeconds(299));
        assertThat(runs).isEmpty();

        time.advance(Duration.ofSeconds(1));
        assertThat(runs).hasSize(1);
    }

    @Test
    void everyRunKeepsToTheOriginHoweverLongTheLastOneTook() {
        begin(Duration.ZERO, Optional.of(Instant.ofEpochSecond(1030)));
        time.advance(Duration.ofSeconds(29));
        assertThat(runs).isEmpty();
        time.advance(Duration.ofSeconds(1));
        last().complete("0");

        time.advance(Duration.ofSeconds(99));
        assertThat(runs).hasSize(1);
        time.advance(Duration.ofSeconds(41));
        last().complete("0");

        time.advance(Duration.ofSeconds(59));
        assertThat(runs).hasSize(2);
        time.advance(Duration.ofSeconds(1));
        assertThat(runs).hasSize(3);
    }

    @Test
    void retriesAMonitorForWhichNoThreadCouldBeStarted() {
        AtomicInteger attempts = new AtomicInteger();
        RecurringMonitors<String, String> limited = new RecurringMonitors<>(
                key -> {
                    if (attempts.incrementAndGet() == 1) {
                        throw new OutOfMemoryError("unable to create native thread");
                    }
                    return newRun();
                },
                (key, result) -> results.add(result),
                time);
        limited.begin("m", INTERVAL);
        time.advance(RecurringMonitors.FIRST);
        time.advance(INTERVAL);

        last().complete("7");
        assertThat(results).containsExactly("7");
    }
}
