package org.systole.core.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.systole.core.replication.TestCluster.Member;
import org.systole.core.replication.storage.LogStore;

/** Three nodes with the real transport, election and log, on disks that can hang. */
@Timeout(240)
class HangingDiskTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @TempDir
    Path base;

    private final List<FaultyFiles> disks =
            Stream.of(1, 2, 3).map(seed -> new FaultyFiles(new Random(seed))).toList();
    private TestCluster cluster;
    private Member leader;

    @BeforeEach
    void start() {
        cluster = new TestCluster(base, 3, LogStore.Limits.NORMAL);
        for (int number = 1; number <= 3; number++) {
            cluster.start(number, disks.get(number - 1));
        }
        await().atMost(LIMIT).until(() -> cluster.members().stream().allMatch(member -> viewSize(member) == 3));
        cluster.write("first");
        await().atMost(LIMIT).until(() -> cluster.members().stream().allMatch(member -> has(member, "first")));
        leader = cluster.leader();
    }

    @AfterEach
    void stop() {
        disks.forEach(FaultyFiles::thaw);
        cluster.close();
    }

    private static int viewSize(Member member) {
        return member.node.membership().view().members().size();
    }

    private static boolean has(Member member, String entry) {
        return member.machine.entries().contains(entry);
    }

    private static CompletableFuture<?> propose(Member member, String entry) {
        return member.node.log().propose(entry.getBytes(StandardCharsets.UTF_8));
    }

    private FaultyFiles diskOf(Member member) {
        return disks.get(cluster.members().indexOf(member));
    }

    private List<Member> others() {
        return cluster.members().stream()
                .filter(member -> !member.equals(leader))
                .toList();
    }

    @Test
    void aLeaderWhoseDiskHangsIsReplacedAndCatchesUpAfterwards() throws Exception {
        diskOf(leader).freeze();
        assertThat(propose(leader, "unconfirmed")).isNotDone();

        await().atMost(LIMIT).until(() -> others().stream().anyMatch(Member::leads));
        Member next = others().stream().filter(Member::leads).findFirst().orElseThrow();
        propose(next, "second").get(LIMIT.toSeconds(), TimeUnit.SECONDS);

        assertThat(viewSize(next)).as("replacing a leader removes nobody").isEqualTo(3);
        assertThat(next.node.stalledMembers())
                .containsExactly("n" + (cluster.members().indexOf(leader) + 1));
        diskOf(leader).thaw();
        await().atMost(LIMIT)
                .until(() -> has(leader, "second")
                        && !leader.leads()
                        && next.node.stalledMembers().isEmpty());
        assertThat(leader.blocked).isEmpty();
    }

    @Test
    @Tag("slow")
    void aNodeWhoseDiskKeepsHangingLeavesTheView() {
        diskOf(leader).freeze();
        assertThat(propose(leader, "unconfirmed")).isNotDone();

        await().atMost(LIMIT).until(() -> others().stream().allMatch(member -> viewSize(member) == 2));

        assertThat(viewSize(leader)).isOne();
        assertThat(leader.blocked).containsExactly(true);
        diskOf(leader).thaw();
        await().atMost(LIMIT).until(() -> leader.blocked.equals(List.of(true, false)));
    }

    @Test
    @Tag("slow")
    void aStallOfAllDisksCostsNeitherAMemberNorTheLeader() {
        long term = leader.node.log().leadership().term();
        disks.forEach(FaultyFiles::freeze);
        assertThat(propose(leader, "delayed")).isNotDone();

        await().during(StallMonitor.LEAVE_AFTER.plusSeconds(5))
                .atMost(LIMIT)
                .until(() -> cluster.members().stream().allMatch(member -> viewSize(member) == 3));
        disks.forEach(FaultyFiles::thaw);

        await().atMost(LIMIT).until(() -> cluster.members().stream().allMatch(member -> has(member, "delayed")));
        cluster.write("second");
        assertThat(cluster.leader().node.log().leadership().term()).isEqualTo(term);
        assertThat(cluster.members()).allMatch(member -> member.blocked.isEmpty());
    }
}
