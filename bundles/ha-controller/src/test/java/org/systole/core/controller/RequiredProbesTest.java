package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.SteppedCluster.meta;
import static org.systole.core.controller.SteppedCluster.primitive;

import org.junit.jupiter.api.Test;

class RequiredProbesTest {
    private static final String NEVER =
            "<rsc_location id='l' rsc='r' node='node1' score='-INFINITY' resource-discovery='never'/>";

    @Test
    void aResourceStartsAfterAProbeOnTheNodeWithoutDiscovery() {
        assertThat(new SteppedCluster(primitive("r", ""), NEVER).settle())
                .containsExactly("monitor r node2", "monitor r node3", "monitor r node1", "start r node2");
    }

    @Test
    void anAnonymousCloneNeedsNoProbeThere() {
        assertThat(new SteppedCluster("<clone id='r'>" + primitive("a", "") + "</clone>", NEVER).settle())
                .contains("start a node2")
                .doesNotContain("monitor a node1");
    }

    @Test
    void aResourceInAContainerStarts() {
        assertThat(new SteppedCluster(primitive("a", "") + primitive("b", meta("m", "container", "a")), "").settle())
                .containsSubsequence("start a node1", "monitor b node1", "start b node1");
    }
}
