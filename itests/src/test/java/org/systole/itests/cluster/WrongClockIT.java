package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.systole.itests.fixture.TestCluster.LONG_LIMIT;

import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.testbed.story.StoryCluster;

/**
 * Five nodes, one of them two days ahead: its process runs under Debian's faketime. That shifts the monotonic clock as
 * well, by as much and for good, which measures durations all the same; where it is left alone, the JVM's waits spin.
 */
@Tag("cluster")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class WrongClockIT {
    private static final long TWO_DAYS = 172_800;
    private static final String AHEAD = "LD_PRELOAD=$(ls /usr/lib/*/faketime/libfaketimeMT.so.1) FAKETIME=+2d "
            + "setsid systole node --base /var/lib/systole"
            + " < /dev/null > /var/log/systole-console.log 2>&1 &";

    private StoryCluster cluster;

    @BeforeEach
    void start() {
        cluster = StoryCluster.create("wrong-clock", "cib-pvfs2.xml", List.of());
        assertThat(cluster.bed().exec("node3", "bash", "-c", AHEAD).exit()).isZero();
        cluster.bed().nodes().stream()
                .filter(n -> !n.equals("node3"))
                .parallel()
                .forEach(cluster.bed()::startNode);
    }

    @AfterEach
    void end() {
        if (cluster != null) {
            cluster.close();
        }
    }

    private String ask(String node, String... command) {
        return cluster.bed().exec(node, command).text();
    }

    @Test
    void itIsNamedAndTheClustersTimeIsTheOthers() {
        for (String node : List.of("node1", "node3")) {
            await().atMost(LONG_LIMIT)
                    .untilAsserted(() -> assertThat(ask(node, "systole", "status"))
                            .containsPattern("the clock of node3 is 17(27|28)\\d\\d s ahead"));
        }
        await().atMost(LONG_LIMIT)
                .untilAsserted(() -> assertThat(ask("node1", "crm_mon", "-1")).contains("the clock of node3 is"));

        await().atMost(LONG_LIMIT)
                .untilAsserted(() -> assertThat(newest(ask("node3", "cibadmin", "-Q")))
                        .as("when something happened last")
                        .isPositive()
                        .isLessThan(Instant.now().getEpochSecond() + TWO_DAYS / 2));
    }

    private static long newest(String cib) {
        return Pattern.compile("last-rc-change=\"(\\d+)\"")
                .matcher(cib)
                .results()
                .map((MatchResult r) -> Long.parseLong(r.group(1)))
                .max(Long::compare)
                .orElse(0L);
    }
}
