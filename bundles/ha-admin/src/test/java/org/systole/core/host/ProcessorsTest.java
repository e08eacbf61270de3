package org.systole.core.host;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProcessorsTest {
    @ParameterizedTest
    @CsvSource({"'0.20 0.18 0.12 24/914 11206\n', 23", "0.20 0.18 0.12 0/914 1, 0", "'', 0", "a b c d/e, 0"})
    void readsHowManyThreadsWantOne(String loadavg, int wanted) {
        assertThat(Processors.wanted(loadavg)).isEqualTo(wanted);
    }

    @Test
    void knowsThoseOfThisMachine() {
        assertThat(Processors.local().count()).isPositive();
        assertThat(Processors.local().wanted()).isNotNegative();
    }
}
