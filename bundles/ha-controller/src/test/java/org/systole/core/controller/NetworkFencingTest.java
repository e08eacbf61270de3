package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.core.state.FencingEffect;
import org.systole.core.state.FencingOrder;
import org.systole.core.state.LogLevel;

class NetworkFencingTest {
    @ParameterizedTest
    @CsvSource({"true, off, ACCESS_CUT", "false, reboot, POWER_CUT"})
    void anAzureMachineWhoseNetworkWasBlockedStaysOff(String enabled, String action, FencingEffect effect) {
        CoordinatedCluster cluster =
                new CoordinatedCluster("<resources><primitive id='power' class='stonith' type='fence_azure_arm'>"
                        + "<instance_attributes id='i'><nvpair id='n' name='network_fencing' value='" + enabled
                        + "'/></instance_attributes></primitive></resources>");
        Members.NODES.forEach(node -> cluster.offers(node, LogLevel.NEWEST, "stonith:fence_azure_arm"));

        FencingOrder order =
                cluster.settle().cutOff(Members.NODE1).fencings().get(0).order();

        assertThat(order.how()).isEqualTo(action);
        assertThat(order.effect()).isEqualTo(effect);
    }
}
