package org.systole.itests.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ExpectationTest {
    private static boolean holds(String text) {
        return new Expectation(text)
                .holds(
                        "systole",
                        List.of(
                                CallTest.call("a", "start", 1, 3, Map.of()),
                                CallTest.call("b", "start", 2, 4, Map.of()),
                                CallTest.call("c", "start", 5, 6, Map.of())));
    }

    @Test
    void anOrderNeedsBothCallsWithoutOverlap() {
        assertThat(holds("[ab] start < c start")).isTrue();
        assertThat(List.of("a start < b start", "c start < a start", "a start < d start"))
                .noneMatch(ExpectationTest::holds);
    }

    @Test
    void everyOtherFormCanHoldAndFail() {
        assertThat(List.of(
                        "no a stop",
                        "count 3 . start",
                        "concurrency 2 . start",
                        "seconds 4-6 c start",
                        "pacemaker: a stop"))
                .allMatch(ExpectationTest::holds);
        assertThat(List.of(
                        "no a start",
                        "count 2 . start",
                        "concurrency 1 . start",
                        "seconds 4-6 . start",
                        "systole: a stop"))
                .noneMatch(ExpectationTest::holds);
    }
}
