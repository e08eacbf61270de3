package org.systole.itests.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class AcceptedDifferenceTest {
    @Test
    void noneExplainsAFault() throws IOException {
        List<String> faults = List.of(
                "standby/2 resource a start node1 0: extra",
                "standby/2 resource a stop node3 0: missing",
                "standby/1 resource a probe node3 7: missing",
                "standby/1 resource a monitor node3 0: missing",
                "standby/2 resource a start node1 0: OCF_RESKEY_fixed '1' -> unset",
                "standby/2 resource a start node1 0: OCF_RESKEY_CRM_meta_timeout '20000' -> '20'",
                "node-loss/2 fence power off node1 0: missing",
                "node-loss/2 fence power on node1 0: extra",
                "node-loss/2 fence power off node1 0: stdin:plug 'node3' -> 'node2'",
                "node-loss/2 fence power off node1 0: (arguments) '' -> '--password=x'",
                "node-loss/2 unmet on systole: power off < a start",
                "alert-resource/2 alert log resource/a/start node1 0: missing",
                "alert-resource/2 alert log resource/a/start node1 0: (user) 'hacluster' -> 'root'");

        assertThat(ConformanceRun.unexplained(faults)).isEqualTo(faults);
    }
}
