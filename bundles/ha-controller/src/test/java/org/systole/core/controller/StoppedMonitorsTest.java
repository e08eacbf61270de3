package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.core.state.operation.Known;
import org.systole.core.state.operation.OperationRecord.Ended;

/** Monitors with {@code role=Stopped} find what somebody started by hand where the cluster had it stopped. */
class StoppedMonitorsTest {
    private static final String CONFIGURATION = """
            <crm_config/><nodes/><resources>
            <primitive id="web" class="ocf" provider="x" type="Y"><operations>
            <op id="m" name="monitor" interval="11s"/><op id="s" name="monitor" interval="10s" role="Stopped"/>
            </operations></primitive>
            <primitive id="power" class="stonith" type="z"/>
            </resources><constraints>
            <rsc_location id="l" rsc="web" node="%s" score="100"/></constraints>
            """;

    private static Drill calm(NodeId home) {
        Drill drill = new Drill("web", CONFIGURATION.formatted(home));
        drill.goOn();
        assertThat(drill.running).containsExactly(home);
        return drill;
    }

    private static Known known(Drill drill, NodeId node) {
        return drill.members
                .known
                .state
                .node(node)
                .resources()
                .get(drill.service)
                .known();
    }

    @Test
    void runWhereTheResourceIsNotAndTheOthersWhereItIs() {
        assertThat(calm(Members.NODE1).watched()).containsExactly(10L);
        assertThat(calm(Members.SELF).watched()).containsExactly(11L);
    }

    @Test
    void findingNothingIsWhatTheyAreFor() {
        Drill drill = calm(Members.NODE1);
        drill.monitor(Members.NODE2, Ended.DONE, Drill.RUNS_NOT);
        drill.story.clear();
        drill.goOn();

        assertThat(drill.story).isEmpty();
        assertThat(known(drill, Members.NODE2)).isEqualTo(Known.STOPPED);
        assertThat(drill.members.known.state.node(Members.NODE2).attributes()).isEmpty();
    }

    @Test
    void whatTheyFindIsStoppedAndRunsOnceAgain() {
        Drill drill = calm(Members.NODE1);
        drill.running.add(Members.NODE2);
        drill.monitor(Members.NODE2, Ended.DONE, 0);
        assertThat(known(drill, Members.NODE2)).isEqualTo(Known.STARTED);
        drill.goOn();

        assertThat(drill.running).containsExactly(Members.NODE1);
        assertThat(drill.story).contains("stop web on node2");
    }

    @Test
    void whatComesByAMigrationIsNotFoundButExpected() {
        Drill drill = calm(Members.NODE1);
        drill.members.carriedOut("migrate_to", Members.NODE1, Members.NODE2.value(), 0);
        drill.monitor(Members.NODE2, Ended.DONE, 0);
        drill.monitor(Members.NODE2, Ended.DONE, Drill.RUNS_NOT);

        assertThat(known(drill, Members.NODE2)).isEqualTo(Known.ARRIVING);
    }
}
