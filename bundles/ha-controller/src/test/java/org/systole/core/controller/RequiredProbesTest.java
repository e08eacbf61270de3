package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.SteppedCluster.meta;
import static org.systole.core.controller.SteppedCluster.primitive;

import org.junit.jupiter.api.Test;

class RequiredProbesTest {
    private static final String NEVER =
            "<rsc_location id='l' rsc='r' node='node1' score='-INFINITY' resource-discovery='never'/>";

    @Test
    void aNodeOutsideTheScopeIsNotProbed() {
        assertThat(new SteppedCluster(primitive("r", ""), NEVER).settle())
                .containsExactly("monitor r node2", "monitor r node3", "start r node2");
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

    @Test
    void aRuleOnAChangeableAttributeSavesNoProbe() {
        String rule = "<rsc_location id='l' rsc='r' resource-discovery='never'><rule id='u' score='-INFINITY'>"
                + "<expression id='e' attribute='#uname' operation='eq' value='node1'/>"
                + "<expression id='f' attribute='rack' operation='not_defined'/></rule></rsc_location>";
        assertThat(new SteppedCluster(primitive("r", ""), rule).settle())
                .containsExactly("monitor r node2", "monitor r node3", "monitor r node1", "start r node2");
    }
}
