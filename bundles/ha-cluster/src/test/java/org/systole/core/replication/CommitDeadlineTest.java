package org.systole.core.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntToLongFunction;
import org.junit.jupiter.api.Test;

class CommitDeadlineTest {
    private static List<Integer> secondsSteppedDown(int seconds, IntToLongFunction commit, IntToLongFunction last) {
        CommitDeadline deadline = new CommitDeadline();
        List<Integer> steppedDown = new ArrayList<>();
        for (int second = 0; second < seconds; second++) {
            long committed = commit.applyAsLong(second);
            long appended = last.applyAsLong(second);
            if (deadline.sample(
                    committed,
                    appended,
                    appended > committed,
                    Duration.ofSeconds(second).toNanos())) {
                steppedDown.add(second);
            }
        }
        return steppedDown;
    }

    @Test
    void aLeaderThatCommitsEachEntryInTimeOrHasNothingToCommitStays() {
        assertThat(secondsSteppedDown(30, second -> second / 6, second -> second / 6 + 1))
                .isEmpty();
        assertThat(secondsSteppedDown(30, second -> second, second -> second + 6))
                .isEmpty();
        assertThat(secondsSteppedDown(30, second -> 5, second -> 5)).isEmpty();
    }

    @Test
    void aLeaderThatKeepsCommittingButFallsBehindStepsDown() {
        assertThat(secondsSteppedDown(12, second -> second / 2, second -> 100)).containsExactly(7, 8, 9);
    }

    @Test
    void theLimitDoublesSoThatASlowClusterKeepsItsLeader() {
        assertThat(secondsSteppedDown(30, second -> 5, second -> 6)).containsExactly(7, 8, 9, 24, 25, 26);
        assertThat(secondsSteppedDown(200, second -> second, second -> second + 10))
                .containsExactly(7, 8, 9);
    }

    @Test
    void aTimelyCommitAMinuteLaterRestoresTheFirstLimit() {
        assertThat(secondsSteppedDown(
                        90, second -> second < 12 ? 5 : Math.min(second, 70), second -> Math.max(6, second)))
                .containsExactly(7, 8, 9, 78, 79, 80);
    }
}
