package org.systole.core.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.systole.core.replication.OrderedCluster.SOON;

import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.IntStream;
import org.jgroups.Header;
import org.jgroups.Message;
import org.jgroups.ObjectMessage;
import org.jgroups.protocols.raft.AppendEntriesRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.core.replication.OrderedCluster.Member;

class GuardedElectionTest {
    @TempDir
    Path base;

    @Test
    void aLeaderThatIsSlowForAMomentStaysWhenAMemberMissesIt() throws Exception {
        try (OrderedCluster cluster = new OrderedCluster(base)) {
            cluster.start(1, 2, 3);
            cluster.write("all");
            cluster.stop(1);
            cluster.write("missed by the first");
            cluster.stop(2, 3);
            cluster.start(1, 2, 3);
            cluster.write("again");
            Member leader = cluster.leader();
            Member first = cluster.member(1);
            Member third = cluster.member(leader == cluster.member(2) ? 3 : 2);
            assertThat(leader).isNotSameAs(first);
            long term = leader.leadership().term();

            leader.engine().alone(() -> {
                long before = third.sent(GuardedElectionTest::isStanding);
                third.election().tellCoordinator();
                await().atMost(SOON)
                        .pollInterval(Duration.ofMillis(10))
                        .until(() -> third.sent(GuardedElectionTest::isStanding) > before);
                await("the term stays although a majority could vote")
                        .during(Duration.ofSeconds(1))
                        .atMost(Duration.ofSeconds(10))
                        .until(() -> first.leadership().term() == term);
                return null;
            });

            cluster.write("afterwards");
            assertThat(leader.leadership().self()).isTrue();
            assertThat(leader.leadership().term()).isEqualTo(term);
        }
    }

    /** As after two nodes held elections at once while their views merged, and the lower term won. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aMemberWithAHigherTermThanTheLeaderGetsALeader(boolean coordinatesTheView) throws Exception {
        try (OrderedCluster cluster = new OrderedCluster(base)) {
            cluster.start(1, 2, 3);
            cluster.write("all");
            if (coordinatesTheView) {
                cluster.stop(1);
                cluster.write("missed by the first, which therefore does not lead");
                cluster.stop(2, 3);
                cluster.start(1, 2, 3);
                cluster.write("again");
            }
            Member ahead = cluster.member(coordinatesTheView ? 1 : cluster.leader() == cluster.member(3) ? 2 : 3);
            long term = cluster.leader().leadership().term() + 3;

            ahead.engine().setLeaderAndTerm(null, term);
            ahead.election().tellCoordinator();

            await().atMost(SOON)
                    .until(
                            ahead::leadership,
                            now -> now.term() > term && now.leader().isPresent());
            cluster.write("afterwards");
        }
    }

    /** The message was queued when the view without its sender was installed, and no further view follows. */
    @Test
    void aLateMessageFromADepartedLeaderDoesNotBlockTheElection() throws Exception {
        try (OrderedCluster cluster = new OrderedCluster(base)) {
            cluster.start(1, 2, 3);
            cluster.write("all");
            GuardedRaft leader = cluster.leader().engine();
            int survivorNumber = cluster.leader() == cluster.member(3) ? 2 : 3;
            Member survivor = cluster.member(survivorNumber);
            long term = leader.currentTerm();
            AppendEntriesRequest header = leader.request(0, 0, term);
            Message late = new ObjectMessage(survivor.engine().getAddress(), null).setSrc(leader.getAddress());
            cluster.stop(IntStream.rangeClosed(1, 3)
                    .filter(number ->
                            number != survivorNumber && cluster.member(number).engine() != leader)
                    .toArray());
            cluster.stop(Integer.parseInt(leader.raftId().substring(1)));
            await().atMost(SOON).until(() -> survivor.leadership().leader().isEmpty());

            survivor.engine().alone(() -> {
                // An election may have begun while the others left, and a message of an older term is ignored.
                header.currTerm(survivor.engine().currentTerm());
                survivor.engine().handleUpRequest(late, header);
                assertThat(survivor.engine().leader()).isEqualTo(late.getSrc());
                return null;
            });
            survivor.keepOnlyOwnVote();

            await().atMost(Duration.ofSeconds(20))
                    .until(() -> survivor.leadership().self());
            cluster.write("afterwards");
        }
    }

    private static boolean isStanding(Header header) {
        return header instanceof ElectionNotice notice && notice.kind() == ElectionNotice.Kind.STANDING;
    }
}
