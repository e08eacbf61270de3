package org.systole.core.controller.event;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;

/** One node's view of the clocks of all; its monotonic clock began at {@link #START} of right time. */
class ClusterClockTest {
    private static final long START = 1_700_000_000L;
    private static final long TWO_DAYS = 172_800;
    private static final List<NodeId> NODES =
            Stream.of("n1", "n2", "n3", "n4", "n5").map(NodeId::new).toList();

    private ClusterClock clock;
    private int all;
    private long log;

    private void cluster(int size, long logged) {
        clock = new ClusterClock(NODES.get(0));
        all = size;
        log = logged;
    }

    /** What cluster time is so many seconds after the start, where the clocks of n1, n2, ... are wrong by so much. */
    private long at(long second, long... wrong) {
        for (int i = 1; i < wrong.length; i++) {
            clock.read(NODES.get(i), (START + second + wrong[i]) * 1000 + 300, second * 1000);
        }
        clock.follow(second * 1000, START + second + wrong[0], new TreeSet<>(NODES.subList(0, wrong.length)), all, log);
        return clock.seconds() - START;
    }

    @Test
    void followsTheMedianAndNamesWhoIsWrong() {
        cluster(3, START);
        assertThat(at(10, TWO_DAYS, 0, 1)).isEqualTo(11);
        assertThat(clock.problems())
                .singleElement()
                .asString()
                .contains("the clock of n1 is 172799 s ahead", "follows the median");

        assertThat(at(20, 0, 0, -3600)).isEqualTo(20);
        assertThat(clock.problems()).singleElement().asString().contains("the clock of n3 is 3600 s behind");

        at(30, 0, 4, -4);
        assertThat(clock.problems()).isEmpty();
    }

    @Test
    void believesNeitherOfTwoThatDifferAndGoesOnAtItsOwnPace() {
        cluster(2, START);
        assertThat(at(10, 0, 0)).isEqualTo(10);

        assertThat(at(20, 0, TWO_DAYS)).isEqualTo(20);
        assertThat(at(30, -TWO_DAYS, 0)).isEqualTo(30);
        assertThat(clock.problems())
                .singleElement()
                .asString()
                .contains("the clock of n2 is 172800 s ahead of that of n1", "follows neither");

        assertThat(at(40, TWO_DAYS, TWO_DAYS)).as("both say so").isEqualTo(40 + TWO_DAYS);
    }

    @Test
    void anEvenSplitIsNoMajority() {
        cluster(4, START);
        at(10, 0, 0, 0, 0);
        assertThat(at(20, 0, TWO_DAYS, 0, TWO_DAYS)).isEqualTo(20);
        assertThat(at(30, 0, TWO_DAYS, 0, 0)).isEqualTo(30);
    }

    @Test
    void whileFewClocksAreKnownItGoesOnFromTheLog() {
        cluster(3, 0);
        assertThat(at(1, TWO_DAYS)).as("nothing else is known yet").isEqualTo(1 + TWO_DAYS);

        log = START - 500;
        assertThat(at(2, TWO_DAYS)).as("a node that starts with a wrong clock").isEqualTo(-500);
        assertThat(at(12, TWO_DAYS)).isEqualTo(-490);

        assertThat(at(13, TWO_DAYS, 0, 0)).isEqualTo(13);
        assertThat(at(100, TWO_DAYS)).as("alone again").isEqualTo(100);
    }

    @Test
    void oneNodeAloneHasItsOwnClock() {
        cluster(1, START);
        assertThat(at(10, 0)).isEqualTo(10);
        assertThat(at(20, 3600)).isEqualTo(3620);
        assertThat(clock.problems()).isEmpty();
    }

    @Test
    void aLogThatWasDrivenAheadIsToBeSetBackAndTimePassesMeanwhile() {
        cluster(3, START + TWO_DAYS);
        assertThat(at(10, 0, 0, 0)).isEqualTo(TWO_DAYS);
        assertThat(at(310, 0, 0, 0)).as("five minutes later").isEqualTo(TWO_DAYS + 300);
        assertThat(clock.setBackTo()).hasValue(START + 310);

        log = START + 310;
        assertThat(at(320, 0, 0, 0)).isEqualTo(320);
        assertThat(clock.setBackTo()).isEmpty();
    }

    @Test
    void theSameDifferenceIsToldInTheSameWords() {
        cluster(3, START);
        at(10, 0, 0, 100);
        List<String> told = clock.problems();
        at(20, 0, 0, 101);
        assertThat(clock.problems()).isEqualTo(told);
        at(30, 0, 0, 103);
        assertThat(clock.problems()).isNotEqualTo(told);
    }
}
