package org.systole.core.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ElectionPaceTest {
    private static final long SECOND = 1_000_000_000L;

    @Test
    void electionsInARowComeEverMoreSeldomUntilThereIsCalm() {
        ElectionPace pace = new ElectionPace(0);
        List<Long> seconds = new ArrayList<>();
        for (long second = 0; second < 60; second++) {
            if (pace.mayDoubt(second * SECOND)) {
                pace.begins(second * SECOND);
                seconds.add(second);
            }
        }
        assertThat(seconds).containsExactly(0L, 1L, 2L, 4L, 8L, 16L, 32L, 48L);

        pace.begins(80 * SECOND);
        assertThat(pace.mayDoubt(80 * SECOND)).isTrue();
    }
}
