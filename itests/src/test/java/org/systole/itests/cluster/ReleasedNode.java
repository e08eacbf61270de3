package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.systole.testbed.Bed;
import org.systole.testbed.Programs;

/** The node of a test bed that runs the configuration of {@link StoredDirectories}. */
record ReleasedNode(Bed bed) {
    static final Duration LIMIT = Duration.ofMinutes(4);

    /** Runs a command that must succeed, and returns its output. */
    String require(String... words) {
        Programs.Ended ended = bed.exec(LIMIT, StoredDirectories.NODE, words);
        assertThat(ended.exit())
                .as("%s: %s", String.join(" ", words), ended.text())
                .isZero();
        return ended.output();
    }

    /** Waits until exactly these resources run. Their agent creates a file for each. */
    void awaitRunning(String... resources) {
        String node = StoredDirectories.NODE;
        List<String> files =
                Arrays.stream(resources).map(resource -> node + "-" + resource).toList();
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(bed.exec(node, "ls", "/run/systole-notify")
                                .output()
                                .lines())
                        .as(() -> bed.exec(node, "crm_mon", "-1", "-r").text())
                        .containsExactlyInAnyOrderElementsOf(files));
    }
}
