package org.systole.testbed.watch;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class OperationsTest {
    @Test
    void readsWhatEndedWithoutMonitorsAndWithoutWhatIsToldAgain() {
        String log = """
                2026-12-22 07:58:42.651  INFO cluster: server0_daemon failed on node1: monitor returned 7
                2026-12-22 07:58:42.781  INFO cluster: stop server0_daemon begins
                2026-12-22 07:58:42.822  INFO cluster: stop server0_daemon ended DONE rc=0 after 26 ms
                2026-12-22 07:58:42.900  INFO cluster: monitor server0_daemon ended DONE rc=7 after 3 ms: not there
                2026-12-22 07:58:42.968  INFO cluster: start server0_daemon ended DONE rc=1 after 20 ms: no
                2026-12-22 07:59:42.968  INFO cluster: stop server0_daemon ended DONE rc=0 after 26 ms (again at 07:58:59)
                """;

        assertThat(Operations.in("node1", log).stream().map(Operations.Operation::toString))
                .containsExactly("stop server0_daemon on node1", "start server0_daemon on node1");
    }
}
