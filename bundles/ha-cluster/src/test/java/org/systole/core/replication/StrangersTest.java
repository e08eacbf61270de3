package org.systole.core.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.systole.core.membership.Passport;

/** A node with the right key and a name of the list, whose log is another cluster's. */
@Timeout(120)
class StrangersTest {
    @TempDir
    Path base;

    @Test
    void itStaysAloneUntilItsLogIsMovedAway() throws IOException {
        try (TestCluster cluster = new TestCluster(base, 3, LogStore.Limits.NORMAL)) {
            cluster.startWith(new Passport("ours", 1, 1, ""));
            cluster.start(1);
            cluster.start(2);
            cluster.write("ours");

            cluster.startWith(new Passport("theirs", 1, 1, ""));
            TestCluster.Member stranger = cluster.start(3);
            await().during(Duration.ofSeconds(4))
                    .atMost(Duration.ofSeconds(10))
                    .until(() -> stranger.node.membership().view().members().size() == 1);
            assertThat(stranger.machine.entries()).isEmpty();

            cluster.stop(3);
            Files.move(base.resolve("n3/var/raft"), base.resolve("aside"));
            cluster.startWith(new Passport("", 1, 1, ""));
            TestCluster.Member emptied = cluster.start(3);
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> emptied.machine.entries().contains("ours"));
        }
    }
}
