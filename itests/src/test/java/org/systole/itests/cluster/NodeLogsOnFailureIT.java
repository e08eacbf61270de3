package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.TestCluster;

/** Runs cluster tests that fail on purpose, and reads their failures as a report would print them. */
@Tag("cluster")
@Timeout(value = 4, unit = TimeUnit.MINUTES)
class NodeLogsOnFailureIT {
    /** Its cluster is removed before the failure is reported. */
    static class FailsInSetUp {
        @BeforeAll
        static void start() throws IOException {
            try (TestCluster cluster = TestCluster.start("fails-in-set-up", ClusterSpec.empty(2))) {
                assertThat(cluster.status().online("node1")).isEmpty();
            }
        }

        @Test
        void isNeverReached() {
            throw new AssertionError("the set-up did not fail");
        }
    }

    /** Its cluster is still running when the failure is reported. */
    static class FailsWithSharedCluster {
        private static TestCluster cluster;

        @BeforeAll
        static void start() throws IOException {
            cluster = TestCluster.start("fails-with-shared-cluster", ClusterSpec.empty(1));
        }

        @AfterAll
        static void stop() {
            cluster.close();
        }

        @Test
        void fails() {
            assertThat(cluster.status().online("node1")).isEmpty();
        }
    }

    @Test
    void aFailureShowsTheLogOfEachNodeOfItsOwnClusterOnly() {
        assertThat(failuresOf(FailsInSetUp.class))
                .singleElement()
                .asString()
                .containsPattern("(?s)--- fails-in-set-up, node1: .* INFO .*--- fails-in-set-up, node2: .* INFO ");
        assertThat(failuresOf(FailsWithSharedCluster.class))
                .singleElement()
                .asString()
                .containsPattern("(?s)--- fails-with-shared-cluster, node1: .* INFO ")
                .doesNotContain("fails-in-set-up");
    }

    private static List<String> failuresOf(Class<?> test) {
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        // Without the registered listeners, so that these failures stay out of the real run's reports.
        LauncherFactory.create(LauncherConfig.builder()
                        .enableTestExecutionListenerAutoRegistration(false)
                        .build())
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(selectClass(test))
                                .build(),
                        listener);
        return listener.getSummary().getFailures().stream()
                .map(failure -> {
                    StringWriter text = new StringWriter();
                    failure.getException().printStackTrace(new PrintWriter(text));
                    return text.toString();
                })
                .toList();
    }
}
