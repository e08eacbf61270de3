package org.systole.core.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.systole.core.replication.OrderedCluster.SOON;

import java.nio.file.Path;
import org.jgroups.Address;
import org.jgroups.protocols.raft.AppendEntriesResponse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.core.replication.OrderedCluster.Member;

class GuardedFollowerTest {
    private static final int ENTRIES = 200;

    @TempDir
    Path base;

    @Test
    void answersEachEntryAndOfTheCommitsLittleMoreThanTheLast() throws Exception {
        try (OrderedCluster cluster = new OrderedCluster(base)) {
            cluster.start(1, 2, 3);
            cluster.write("first");
            Member leader = cluster.leader();
            Member follower = cluster.member(leader == cluster.member(2) ? 3 : 2);
            long before = follower.sent(AppendEntriesResponse.class::isInstance);
            long begun = System.nanoTime();

            for (int entry = 0; entry < ENTRIES; entry++) {
                leader.write("entry " + entry);
            }

            GuardedRaft engine = leader.engine();
            Address address = follower.engine().getAddress();
            await("the leader learns how far the follower has committed")
                    .atMost(SOON)
                    .until(() -> engine.alone(() -> engine.table().get(address).commitIndex() == engine.commitIndex()));
            long ticks = 1 + (System.nanoTime() - begun) / 100_000_000L;
            assertThat(follower.sent(AppendEntriesResponse.class::isInstance) - before)
                    .as("beside those, one on its own tick, and one to what the leader's tick sends again")
                    .isBetween((long) ENTRIES, ENTRIES + 2 * ticks);
        }
    }
}
