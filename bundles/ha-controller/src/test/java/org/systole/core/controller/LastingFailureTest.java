package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.core.state.operation.OperationRecord.Ended;

/** A failed monitor whose answer is to last until it is cleaned up or expires, in a cluster that plans anew. */
class LastingFailureTest {
    private static Drill failing(String onFail) {
        Drill drill = new Drill("web", """
                <crm_config/><nodes/><resources>
                <primitive id="web" class="ocf" provider="x" type="Y">
                <meta_attributes id="t"><nvpair id="f" name="failure-timeout" value="60s"/></meta_attributes><operations>
                <op id="m" name="monitor" interval="10s" on-fail="%s"/></operations></primitive>
                <primitive id="power" class="stonith" type="z"/>
                </resources><constraints>
                <rsc_location id="l" rsc="web" node="node1" score="100"/></constraints>
                """.formatted(onFail));
        drill.goOn();
        assertThat(drill.running).containsExactly(Members.NODE1);
        drill.monitor(Members.NODE1, Ended.DONE, 1);
        drill.goOn();
        return drill;
    }

    @Test
    void itStaysStopped() {
        assertThat(failing("stop").running).isEmpty();
    }

    @Test
    void itsNodeStaysInStandby() {
        assertThat(failing("standby").running).hasSize(1).doesNotContain(Members.NODE1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"stop", "standby"})
    void itsAnswerEndsWithTheFailureTimeout(String onFail) {
        Drill drill = failing(onFail);
        drill.members.known.nowMillis += 3_600_000;
        drill.goOn();
        assertThat(drill.running).containsExactly(Members.NODE1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ignore", "block"})
    void itGoesOnAsItIsWhereNobodyIsToAnswer(String onFail) {
        Drill drill = failing(onFail);
        assertThat(drill.running).containsExactly(Members.NODE1);
        assertThat(drill.story).noneMatch(s -> s.startsWith("stop"));
        assertThat(drill.fences()).isFalse();
    }

    @Test
    void itsNodeIsFenced() {
        Drill drill = failing("fence");
        assertThat(drill.fences()).isTrue();
        assertThat(drill.running).as("nothing starts before that").containsExactly(Members.NODE1);
    }

    @Test
    void itStartsAnewWhereTheConfigurationSaysSo() {
        assertThat(failing("restart").running).containsExactly(Members.NODE1);
    }
}
