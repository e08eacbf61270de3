package org.systole.policy.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.report.ClusterReport;
import org.systole.cib.report.Show;
import org.systole.cib.report.TextReport;
import org.systole.cib.view.EvaluationTime;

class FailureEffectsTest {
    private static final String CIB =
            """
            <cib have-quorum="1"><configuration><nodes><node id="1" uname="a"/></nodes><resources>
            <primitive id="web" class="ocf" provider="x" type="Y">
            <meta_attributes id="meta"><nvpair id="managed" name="is-managed" value="%1$s"/></meta_attributes>
            <operations><op id="monitor" name="monitor" interval="10s" on-fail="%2$s"/>
            <op id="stop" name="stop" interval="0" on-fail="%2$s"/></operations></primitive></resources></configuration>
            <status><node_state id="1" uname="a" in_ccm="true" crmd="online" join="member" expected="member">
            <lrm id="1"><lrm_resources><lrm_resource id="web" class="ocf" provider="x" type="Y">%3$s
            </lrm_resource></lrm_resources></lrm></node_state></status></cib>
            """;
    private static final String OPERATION = "<lrm_rsc_op id='op%1$d' call-id='%1$d' operation='%2$s' interval='%3$s'"
            + " rc-code='%4$s' op-status='0' transition-key='%1$d:1:0:x'/>";

    /** Each operation after the start is NAME:INTERVAL:EXIT_CODE. */
    @ParameterizedTest
    @CsvSource({
        "true, block, monitor:10000:1, FAILED a (blocked)",
        "true, block, monitor:10000:1 monitor:60000:0, FAILED a (blocked)",
        "true, block, stop:0:1, FAILED a (blocked)",
        "true, ignore, monitor:10000:1, FAILED a",
        "true, ignore, stop:0:1, Stopped",
        "true, stop, monitor:10000:1 stop:0:0, Stopped",
        "true, standby, monitor:10000:1 stop:0:0, Node a: standby (on-fail)",
        "true, restart, monitor:10000:1 stop:0:0 start:0:0, Started a",
        "true, restart, notify:0:1, Started a",
        "false, restart, monitor:10000:7, Stopped (unmanaged)"
    })
    void theReportShowsWhatTheSchedulerActsOn(boolean managed, String onFail, String operations, String expected)
            throws Xml.Malformed {
        StringBuilder history = new StringBuilder();
        int call = 0;
        for (String operation : ("start:0:0 " + operations).split(" ", -1)) {
            String[] parts = operation.split(":", -1);
            history.append(OPERATION.formatted(++call, parts[0], parts[1], parts[2]));
        }
        Element cib = Xml.parse("cib", CIB.formatted(managed, onFail, history));
        FailureEffects effects = new FailureEffects(cib, EvaluationTime.recordedIn(cib));

        ClusterReport report =
                ClusterReport.of(cib, new ClusterReport.Surroundings("systole", "", agent -> "", List.of(), effects));

        assertThat(TextReport.of(report, new Show(Set.of(Show.Part.INACTIVE), Instant.EPOCH, ZoneOffset.UTC)))
                .contains(" " + expected + "\n");
    }
}
