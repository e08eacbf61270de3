package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.Members.NODE1;
import static org.systole.core.controller.Members.NODE2;

import org.junit.jupiter.api.Test;

class MissingAgentProbesTest {
    private final CoordinatedCluster cluster = new CoordinatedCluster(
                    CoordinatedCluster.options("stonith-enabled=false") + """
                            <nodes/><resources><primitive id='web' class='ocf' provider='x' type='Y'>
                            <meta_attributes id='m'><nvpair id='f' name='failure-timeout' value='120s'/></meta_attributes>
                            <operations><op id='o' name='monitor' interval='10s'/></operations>
                            </primitive></resources>
                            <constraints><rsc_location id='l' rsc='web' node='node1' score='100'/></constraints>
                            """)
            .withoutServiceAgent(NODE2)
            .settle();

    @Test
    void aFailedResourceIsRestartedAfterNotInstalledHasExpiredOnAnotherNode() {
        cluster.after(200);
        cluster.operations.clear();

        cluster.members.monitor("web", NODE1, 7);
        cluster.settle();

        assertThat(cluster.operations).containsExactly("stop web on node1", "start web on node1");
    }

    @Test
    void theNodeIsProbedOnceForEachFailureTimeout() {
        int probes = cluster.probes();

        cluster.after(100);
        assertThat(cluster.probes()).isEqualTo(probes);
        cluster.after(100);
        assertThat(cluster.probes()).isEqualTo(probes + 1);
        cluster.after(100);
        assertThat(cluster.probes()).isEqualTo(probes + 1);
        assertThat(cluster.operations).containsExactly("start web on node1");
    }
}
