package org.systole.itests.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.systole.itests.cluster.Released;

/** Version 0.2.0 and this one take turns on one directory, with its recycled segments and padded files. */
@Tag("cluster")
@Tag("extended")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class DowngradedStorageIT {
    /** With 100 kB each, these fill a segment and cause a snapshot. */
    private static final int CHANGES = 45;

    @Test
    void eachVersionReadsWhatTheOtherHasWritten(@TempDir Path work) throws Exception {
        Path released = Released.LOG_FORMAT_5.distribution(work.resolve("released"));
        NodeUnderTest node = new NodeUnderTest(work);
        node.configuration("");
        Files.writeString(
                node.base().resolve("management.conf"), "jolokia.port=0\njmx.port=0\nconsole.port=0\nmetrics.port=0\n");
        try {
            for (int round = 0; round < 3; round++) {
                node.start(round == 1 ? released : Shipped.home());
                String earlier = round == 0 ? "<cib" : "round-" + (round - 1);
                await().atMost(NodeUnderTest.SOON).untilAsserted(() -> assertThat(
                                node.ask("cibadmin", "-Q").text().contains(earlier))
                        .as("%s is stored; the node printed: %s", earlier, node.printed())
                        .isTrue());
                for (int change = 0; round < 2 && change < CHANGES; change++) {
                    setNote(node, change + "x".repeat(100_000));
                }
                setNote(node, "round-" + round);
                assertThat(node.terminate()).isZero();
                assertThat(node.base().resolve("var/raft/snapshot")).exists();
                assertThat(node.base().resolve("var/raft.damaged-1")).doesNotExist();
            }
        } finally {
            node.kill();
        }
    }

    private static void setNote(NodeUnderTest node, String value) {
        await().atMost(NodeUnderTest.SOON)
                .pollDelay(0, TimeUnit.SECONDS)
                .until(() -> node.ask("crm_attribute", "-N", "n1", "-n", "note", "-v", value)
                                .code()
                        == 0);
    }
}
