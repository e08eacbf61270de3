package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.systole.core.state.Entry;
import org.systole.core.state.operation.OperationRecord.Ended;
import org.systole.core.state.operation.ResourceRecord;

/** The status shows the current reason for which a resource is degraded. */
class ChangedWarningsTest {
    private final Drill drill = new Drill("web", """
            <crm_config/><nodes/><resources>
            <primitive id="web" class="ocf" provider="x" type="Y"><operations>
            <op id="m" name="monitor" interval="10s"/></operations></primitive>
            <primitive id="power" class="stonith" type="z"/>
            </resources><constraints><rsc_location id="l" rsc="web" node="node1" score="100"/></constraints>
            """);

    private ResourceRecord record() {
        return drill.members.known.state.node(Members.NODE1).resources().get(drill.service);
    }

    private String recordedAfter(int rc, String reason) {
        Entry.Result result = new Entry.Result(
                drill.service, "monitor", 10_000, record().last(), false, Ended.DONE, rc, reason, "d", 5);
        drill.members.apply(new Entry.Results(Members.NODE1, Members.life(Members.NODE1), List.of(result), 101));
        return record().history().get("web_monitor_10000").reason();
    }

    @Test
    void aNewWarningIsRecordedButNotANewFigure() {
        drill.goOn();

        assertThat(recordedAfter(190, "writes are cached")).isEqualTo("writes are cached");
        assertThat(recordedAfter(190, "40 MiB are left")).isEqualTo("40 MiB are left");
        assertThat(recordedAfter(190, "9 MiB are left")).isEqualTo("40 MiB are left");
        assertThat(recordedAfter(0, "")).isEmpty();
        assertThat(recordedAfter(0, "all is well")).isEmpty();
    }
}
