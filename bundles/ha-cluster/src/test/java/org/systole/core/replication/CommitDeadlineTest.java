package org.systole.core.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntToLongFunction;
import org.junit.jupiter.api.Test;

class CommitDeadlineTest {
    private static List<Integer> secondsSteppedDown(boolean waiting, IntToLongFunction commitIndex) {
        CommitDeadline deadline = new CommitDeadline();
        List<Integer> seconds = new ArrayList<>();
        for (int second = 0; second < 30; second++) {
            long now = Duration.ofSeconds(second).toNanos();
            if (deadline.sample(commitIndex.applyAsLong(second), waiting, now)) {
                seconds.add(second);
            }
        }
        return seconds;
    }

    @Test
    void aLeaderThatCommitsSlowlyOrHasNothingToCommitStays() {
        assertThat(secondsSteppedDown(true, second -> second / 6)).isEmpty();
        assertThat(secondsSteppedDown(false, second -> 5)).isEmpty();
    }

    @Test
    void theLimitDoublesWhileNothingIsCommitted() {
        assertThat(secondsSteppedDown(true, second -> 5)).containsExactly(7, 8, 9, 24, 25, 26);
    }

    @Test
    void aCommitRestoresTheFirstLimit() {
        assertThat(secondsSteppedDown(true, second -> second < 12 ? 5 : 6)).containsExactly(7, 8, 9, 19, 20, 21);
    }
}
