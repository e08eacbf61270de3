package org.systole.itests.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CallComparisonTest {
    private static Call call(String subject, String action) {
        return CallTest.call(subject, action, 0, 1, Map.of());
    }

    @Test
    void theOrderMattersOnlyWithinAResource() {
        List<Call> calls = List.of(call("a", "stop"), call("a", "start"), call("b", "start"));

        assertThat(CallComparison.differences(calls, List.of(calls.get(2), calls.get(0), calls.get(1))))
                .isEmpty();
        assertThat(CallComparison.differences(calls, List.of(calls.get(1), calls.get(0), calls.get(2))))
                .containsExactly("resource a start node1 0: extra", "resource a start node1 0: missing");
    }

    @Test
    void reportsChangedMissingAndExtraValues() {
        Call pacemaker = CallTest.call("a", "start", 0, 1, Map.of("w", "1", "x", "1", "y", ""));
        Call systole = CallTest.call("a", "start", 0, 1, Map.of("w", "1", "x", "2", "z", "3"));

        assertThat(CallComparison.differences(List.of(pacemaker), List.of(systole)))
                .containsExactly(
                        "resource a start node1 0: x '1' -> '2'",
                        "resource a start node1 0: y '' -> unset",
                        "resource a start node1 0: z unset -> '3'");
    }
}
