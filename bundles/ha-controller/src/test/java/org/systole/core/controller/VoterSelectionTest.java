package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.api.model.NodeId;
import org.systole.core.controller.membership.ViewHistory;
import org.systole.core.state.Entry;

/** The selection as the coordinator, node3, applies it. */
class VoterSelectionTest {
    private CoordinatedCluster cluster;

    private static NodeId node(int number) {
        return new NodeId("node" + number);
    }

    private void start(int size, String... options) {
        List<NodeId> nodes = IntStream.rangeClosed(1, size)
                .mapToObj(VoterSelectionTest::node)
                .toList();
        cluster = new CoordinatedCluster(
                CoordinatedCluster.options(options) + "<resources>" + CoordinatedCluster.DEVICE + "</resources>",
                nodes);
        cluster.members.apply(new Entry.Voters(1, new TreeSet<>(nodes), 100));
        cluster.runFor(60);
    }

    /** Lets the voters settle, and returns their numbers. */
    private String voters() {
        NodeChanges changes = new NodeChanges(cluster.members.known);
        for (int step = 0; step < 10; step++) {
            int before = cluster.state().roll().voters().size();
            changes.decide();
            cluster.members.known.nowMillis += ViewHistory.VIEWS_APART_MILLIS;
            changes.decide(); // a voter that the majority needs is added when all nodes see it
            if (cluster.members.effects().isEmpty()) {
                return cluster.state().roll().voters().toString().replaceAll("\\D", "");
            }
            assertThat(cluster.state().roll().voters().size()).isIn(before - 1, before + 1);
        }
        throw new AssertionError("the voters keep changing");
    }

    private String votersAfterFencing(int number) {
        cluster.members.apply(new Entry.ReleaseBrake("test", "test", 100));
        cluster.cutOff(node(number)).confirmFencings();
        assertThat(cluster.state().node(node(number)).fenced()).isTrue();
        return voters();
    }

    @Test
    void byDefaultAllNodesKeepTheirVotes() {
        start(4);
        assertThat(votersAfterFencing(1)).isEqualTo("1234");
        start(5, "auto-tie-breaker=true");
        assertThat(votersAfterFencing(1)).isEqualTo("12345");
    }

    @ParameterizedTest
    @CsvSource({"1, 2, 4, true", "2, 1, 4, true", "4, 1, 2, false"})
    void exactlyOneHalfOfEveryEvenSplitHasQuorum(int partner, int first, int second, boolean wins) {
        start(4, "auto-tie-breaker=true");
        assertThat(voters()).isEqualTo("123");
        cluster.members.see(List.of(node(first), node(second)));
        assertThat(cluster.members.known.inMajority()).isEqualTo(!wins);
        cluster.members.see(List.of(node(3), node(partner)));
        assertThat(cluster.settle().fencings()).hasSize(wins ? 2 : 0);
    }

    @Test
    void theNodeWithoutAVoteReplacesAVoterThatIsDown() {
        start(4, "auto-tie-breaker=true");
        assertThat(voters()).isEqualTo("123");
        assertThat(votersAfterFencing(1)).isEqualTo("234");
    }

    @Test
    void nodesThatAreDownLoseTheirVotesUntilThreeVotersAreLeft() {
        start(5, "last-man-standing=true");
        cluster.cutOff(node(1));
        assertThat(voters()).as("lost, but not fenced").isEqualTo("12345");
        assertThat(votersAfterFencing(1)).isEqualTo("2345");
        assertThat(votersAfterFencing(5)).isEqualTo("234");
        assertThat(votersAfterFencing(2)).isEqualTo("234");
    }

    @Test
    void removingTheOptionRestoresTheVote() {
        start(4, "auto-tie-breaker=true");
        assertThat(voters()).isEqualTo("123");
        cluster.replace("<crm_config/>");
        assertThat(voters()).isEqualTo("1234");
    }
}
