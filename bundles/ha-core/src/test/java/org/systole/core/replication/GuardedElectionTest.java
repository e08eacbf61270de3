package org.systole.core.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.core.replication.TestCluster.Member;

class GuardedElectionTest {
    private static final Duration SOON = Duration.ofSeconds(60);

    @TempDir
    Path base;

    @Test
    void aLeaderThatIsSlowForAMomentStaysWhenANewMemberMissesIt() {
        try (TestCluster cluster = new TestCluster(base, 5, LogStore.Limits.NORMAL)) {
            Member leader = ledByAnotherThanTheFirstOfTheView(cluster);
            Member first = cluster.member(1);
            long term = leader.node.log().leadership().term();

            synchronized (leader.machine) { // it does not get done with this entry meanwhile
                leader.node.log().propose("slow".getBytes(StandardCharsets.UTF_8));
                cluster.start(5);
                sees(first, 5);
                await().during(Duration.ofMillis(1500))
                        .atMost(Duration.ofSeconds(10))
                        .until(() -> first.node.log().leadership().term() == term);
            }

            await().atMost(SOON).until(() -> cluster.member(5).machine.entries().contains("slow"));
            assertThat(leader.leads()).isTrue();
        }
    }

    /** Four of five, of which the first has missed an entry. */
    private static Member ledByAnotherThanTheFirstOfTheView(TestCluster cluster) {
        cluster.startAll();
        cluster.write("all");
        await().atMost(SOON).until(() -> cluster.members().stream()
                .allMatch(member -> member.machine.entries().contains("all")));
        cluster.stop(1);
        cluster.write("missed");
        List.of(2, 3, 4, 5).forEach(cluster::stop);
        for (int node = 1; node <= 4; node++) {
            sees(cluster.start(node), node);
        }
        cluster.write("again");
        await().atMost(SOON).until(() -> cluster.members().stream()
                .allMatch(member -> member.machine.entries().contains("again")));
        return cluster.leader();
    }

    private static void sees(Member member, int count) {
        await().atMost(SOON)
                .pollInterval(Duration.ofMillis(10))
                .until(() -> member.node.membership().view().members().size() == count);
    }
}
