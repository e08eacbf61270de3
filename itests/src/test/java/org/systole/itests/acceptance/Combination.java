package org.systole.itests.acceptance;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.awaitility.core.ConditionTimeoutException;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.ClusterStack;
import org.systole.itests.fixture.Layout;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.Bed;

/** One scenario on one layout. */
record Combination(Scenario scenario, Layout layout) {
    /** After the last step, the service has this long to return. */
    private static final Duration RECOVERY_LIMIT = Duration.ofSeconds(90);

    /** It has returned when it responds for this long without a gap. */
    private static final Duration STABLE = Duration.ofSeconds(5);

    /** The host's load can cause shorter gaps than a stop and a start. */
    private static final Duration INTERRUPTION = Duration.ofSeconds(2);

    /** The combinations whose whole names match the regular expression. */
    static List<Combination> matching(String pattern) {
        return Scenario.LAYOUTS.stream()
                .flatMap(layout -> Scenario.all()
                        .filter(scenario -> scenario.layouts().contains(layout))
                        .map(scenario -> new Combination(scenario, layout)))
                .filter(combination -> combination.name().matches(pattern))
                .toList();
    }

    String name() {
        return layout + "-" + scenario.name();
    }

    String bedName(String product) {
        return "acceptance-" + product + "-" + name();
    }

    ClusterSpec spec() {
        return scenario.spec(layout);
    }

    /** Throws only if the cluster does not start, or the thread is interrupted. */
    Outcome run(String product, Function<Bed, ClusterStack> software) throws IOException {
        try (TestCluster cluster = TestCluster.start(bedName(product), spec(), software)) {
            Incident incident = new Incident(cluster);
            boolean recovered = false;
            Optional<Throwable> failedStep = Optional.empty();
            try {
                scenario.play(incident);
                recovered = awaitRecovery(cluster);
                if (recovered) {
                    incident.verifyForecast();
                }
            } catch (AssertionError | RuntimeException e) {
                if (Thread.currentThread().isInterrupted()) {
                    throw e;
                }
                failedStep = Optional.of(e);
            }
            return new Outcome(
                    recovered, incident.longestOutage(), incident.fencings(), cluster.ranTwice(), failedStep);
        }
    }

    private static boolean awaitRecovery(TestCluster cluster) {
        try {
            await().pollDelay(STABLE)
                    .pollInterval(Duration.ofMillis(200))
                    .atMost(RECOVERY_LIMIT.plus(STABLE))
                    .until(() -> cluster.longestOutage(System.nanoTime() - STABLE.toNanos())
                                    .compareTo(Outcome.SHORTEST_OUTAGE)
                            < 0);
            return true;
        } catch (ConditionTimeoutException stillDown) {
            return false;
        }
    }

    /** Empty if the combination has passed. */
    Optional<Symptom> symptom(Outcome outcome) {
        if (outcome.ranTwice()) {
            return Optional.of(Symptom.RAN_TWICE);
        }
        if (outcome.failedStep().isPresent()) {
            return Optional.of(Symptom.STEP_FAILED);
        }
        if (!outcome.recovered()) {
            return Optional.of(Symptom.NO_RECOVERY);
        }
        if (!scenario.fenceableNodes(layout).containsAll(outcome.fencings())) {
            return Optional.of(Symptom.FENCED_WITHOUT_CAUSE);
        }
        boolean interrupted = scenario.isUninterrupted() && outcome.outage().compareTo(INTERRUPTION) >= 0;
        return interrupted ? Optional.of(Symptom.INTERRUPTED) : Optional.empty();
    }

    @Override
    public String toString() {
        return name();
    }
}
