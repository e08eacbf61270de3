package org.systole.core.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class LookoutsTest {
    @Test
    void areTheFirstThreeOfEightAndNoneOfSeven() {
        assertThat(Lookouts.of(List.of(8, 7, 6, 5, 4, 3, 2, 1))).containsExactly(8, 7, 6);
        assertThat(Lookouts.of(List.of(7, 6, 5, 4, 3, 2, 1))).isEmpty();
    }
}
