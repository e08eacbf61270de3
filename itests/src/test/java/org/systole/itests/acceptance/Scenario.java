package org.systole.itests.acceptance;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.ClusterStack;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.Bed;
import org.systole.testbed.story.StoryCluster;

/**
 * An incident on a new cluster whose service runs on node2. No step repairs the cluster's state.
 *
 * @param mayFence the nodes whose fencing has a cause
 */
record Scenario(String name, ClusterSpec spec, Set<String> mayFence, Steps steps) {
    /** After the last step, the service has this long to return. */
    private static final Duration RECOVERY_LIMIT = Duration.ofSeconds(90);

    /** It has returned when it responds for this long without a gap. */
    private static final Duration STABLE = Duration.ofSeconds(5);

    interface Steps {
        void run(Incident incident) throws Exception;
    }

    /** The scenarios whose whole names match the regular expression. */
    static List<Scenario> matching(String pattern) {
        return Stream.of(TwoNodeScenarios.all(), ThreeNodeScenarios.all(), NetworkScenarios.all())
                .flatMap(Function.identity())
                .filter(scenario -> scenario.name().matches(pattern))
                .toList();
    }

    Outcome run(String product, Function<Bed, ClusterStack> software) throws Exception {
        try (TestCluster cluster = TestCluster.start("acceptance-" + product + "-" + name, spec, software)) {
            Incident incident = new Incident(cluster);
            steps.run(incident);
            long lastStep = System.nanoTime();
            boolean recovered = StoryCluster.await(RECOVERY_LIMIT.plus(STABLE), Duration.ofMillis(200), () -> {
                long since = System.nanoTime() - STABLE.toNanos();
                return since > lastStep && cluster.longestOutage(since).compareTo(Outcome.SHORTEST_OUTAGE) < 0;
            });
            if (recovered) {
                incident.verifyForecast();
            }
            return new Outcome(recovered, incident.longestOutage(), incident.fencings(), cluster.ranTwice());
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
