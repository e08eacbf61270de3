package org.systole.core.controller.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.core.controller.Drill;
import org.systole.core.controller.Members;
import org.systole.core.controller.event.Effect;
import org.systole.core.controller.event.Event;
import org.systole.core.controller.event.Event.MonitorKey;
import org.systole.core.request.Verb;
import org.systole.core.state.Entry;
import org.systole.core.state.operation.OperationRecord.Ended;

/** What an operator says has failed is recovered as if a monitor had found it. */
class FailureReportTest {
    private static final String CONFIGURATION = """
            <crm_config/><nodes/><resources>
            <primitive id="web" class="ocf" provider="x" type="Y"><operations>
            <op id="m" name="monitor" interval="11s"/></operations></primitive>
            <primitive id="power" class="stonith" type="z"/>
            </resources><constraints><rsc_location id="l" rsc="web" node="node1" score="100"/></constraints>
            """;

    private Drill drill = new Drill("web", CONFIGURATION);

    private Optional<Entry> report(NodeId node) {
        return FailureReport.of(drill.members.known.state, new Verb.Fail(drill.service, node, "ana crm_resource"), 102);
    }

    @Test
    void itIsRestarted() {
        drill.goOn();
        drill.story.clear();
        drill.members.apply(report(Members.NODE1).orElseThrow());
        assertThat(drill.members.known.state.node(Members.NODE1).attributes())
                .containsEntry("fail-count-web#monitor_11000", "1");
        drill.goOn();

        assertThat(drill.story).contains("stop web on node1", "start web on node1");
        assertThat(drill.running).containsExactly(Members.NODE1);
    }

    @Test
    void aSuccessfulMonitorDoesNotCancelTheRecovery() {
        drill = new Drill("web", CONFIGURATION.replace("node1", "node3"));
        drill.goOn();
        Watching watching = new Watching(drill.members.known);
        watching.follow();
        MonitorKey monitor = drill.members.known.takeEffects().stream()
                .flatMap(effect -> effect instanceof Effect.Watch watch ? Stream.of(watch.key()) : Stream.empty())
                .filter(key -> key.resource().equals(drill.service))
                .findFirst()
                .orElseThrow();
        watching.ended(new Event.MonitorEnded(monitor, ended(0)));
        assertThat(watching.news()).hasSize(1);

        drill.members.apply(report(drill.members.known.self()).orElseThrow());
        watching.follow();

        assertThat(watching.news()).isEmpty();
        watching.ended(new Event.MonitorEnded(monitor, ended(Drill.RUNS_NOT)));
        assertThat(watching.news()).extracting(Entry.Result::rc).containsExactly(Drill.RUNS_NOT);
    }

    private static Event.Execution ended(int rc) {
        return new Event.Execution(false, Ended.DONE, rc, "", 1);
    }

    @Test
    void onlyWhatIsActiveCanFail() {
        drill.goOn();
        assertThat(report(Members.NODE2)).isEmpty();
    }
}
