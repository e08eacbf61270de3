package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.core.state.Capabilities;
import org.systole.core.state.Entry;

/** Each copy of a promotable clone is watched by the monitors for its role. */
class MonitorsByRoleTest {
    private static final String CONFIGURATION = """
            <crm_config/><nodes/><resources><clone id="dbs"><meta_attributes id="m"><nvpair id="m1" name="promotable" value="true"/>
            </meta_attributes><primitive id="db" class="ocf" provider="x" type="Y"><operations>%s</operations></primitive></clone>
            <primitive id="power" class="stonith" type="z"/></resources><constraints>
            <rsc_location id="l" rsc="dbs"><rule id="r" role="Promoted" score="100">
            <expression id="e" attribute="#uname" operation="eq" value="%s"/></rule></rsc_location></constraints>
            """;

    private static final String USUAL = "<op id='u' name='monitor' interval='11s'/>";

    /** Intervals in seconds of what node3 watches, where the copy of the node is promoted. */
    private static List<Long> watched(NodeId promoted, String operations) {
        Drill drill = new Drill("db", CONFIGURATION.formatted(operations, promoted));
        drill.goOn();
        assertThat(drill.promoted).containsExactly(promoted);
        return drill.watched();
    }

    @Test
    void thePromotedOneHasItsOwn() {
        String both = USUAL + "<op id='p' name='monitor' interval='10s' role='Promoted'/>";
        assertThat(watched(Members.SELF, both)).containsExactly(10L);
        assertThat(watched(Members.NODE1, both)).containsExactly(11L);
    }

    @Test
    void withoutOneOfItsOwnItHasTheUsual() {
        assertThat(watched(Members.SELF, USUAL)).containsExactly(11L);
    }

    @Test
    void ofTwoWithOneIntervalEachRunsForItsRole() {
        String both = "<op id='u' name='monitor' interval='10s' role='Unpromoted'/>"
                + "<op id='p' name='monitor' interval='10s' role='Master'/>";
        assertThat(watched(Members.SELF, both)).containsExactly(10L);
        assertThat(watched(Members.NODE1, both)).containsExactly(10L);
    }

    private static List<Long> watchedWithRecommendation(String operations) {
        Drill drill = new Drill("db", CONFIGURATION.formatted(operations, Members.SELF));
        drill.goOn();
        String word = Capabilities.monitorWord("ocf:x:Y", Duration.ofSeconds(7));
        for (NodeId node : Members.NODES) {
            drill.members.apply(new Entry.Agents(node, Members.life(node), Members.published("ocf:x:Y", word), 100));
        }
        return drill.watched();
    }

    @Test
    void theRecommendedOneRunsUnlessAnyIsConfigured() {
        assertThat(watchedWithRecommendation("")).containsExactly(7L);
        assertThat(watchedWithRecommendation(USUAL)).containsExactly(11L);
        assertThat(watchedWithRecommendation(USUAL.replace("/>", " enabled='false'/>")))
                .isEmpty();
    }
}
