package org.systole.policy.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.report.ClusterReport;
import org.systole.cib.report.Show;
import org.systole.cib.report.TextReport;
import org.systole.cib.view.rule.EvaluationTime;

class ClusterReportsTest {
    private static final String CIB = """
            <cib have-quorum="1"><configuration><nodes><node id="1" uname="a"/></nodes><resources>
            <primitive id="web" class="ocf" provider="x" type="Y">
            <meta_attributes id="meta"><nvpair id="managed" name="is-managed" value="%1$s"/></meta_attributes>
            <operations><op id="monitor" name="monitor" interval="10s" on-fail="%2$s"/>
            <op id="stop" name="stop" interval="0" on-fail="%2$s"/></operations></primitive></resources></configuration>
            <status><node_state id="1" uname="a" in_ccm="true" crmd="online" join="member" expected="member">
            <lrm id="1"><lrm_resources><lrm_resource id="web" class="ocf" provider="x" type="Y">%3$s
            </lrm_resource></lrm_resources></lrm></node_state></status></cib>
            """;
    private static final String WITHOUT_FENCING = "<crm_config><cluster_property_set id='options'>"
            + "<nvpair id='fencing' name='stonith-enabled' value='false'/></cluster_property_set></crm_config>";
    private static final String OPERATION = "<lrm_rsc_op id='op%1$d' call-id='%1$d' operation='%2$s' interval='%3$s'"
            + " rc-code='%4$s' op-status='0' transition-key='%1$d:1:0:x'/>";

    /** Each operation after the start is NAME:INTERVAL:EXIT_CODE. */
    @ParameterizedTest
    @CsvSource({
        "true, block, monitor:10000:1, FAILED a (blocked)",
        "true, block, monitor:10000:1 monitor:60000:0, FAILED a (blocked)",
        "true, block, stop:0:1, FAILED a (blocked)",
        "true, ignore, monitor:10000:1, Started a (failure ignored)",
        "true, ignore, stop:0:1, Stopped (failure ignored)",
        "true, stop, monitor:10000:1 stop:0:0, Stopped",
        "true, standby, monitor:10000:1 stop:0:0, Node a: standby (on-fail)",
        "true, restart, monitor:10000:1 stop:0:0 start:0:0, Started a",
        "true, restart, monitor:10000:1 monitor:60000:0, FAILED a",
        "true, restart, migrate_to:0:0, FAILED a",
        "true, restart, notify:0:1, Started a",
        "false, restart, monitor:10000:7, Stopped (unmanaged)"
    })
    void theReportShowsWhatTheSchedulerActsOn(boolean managed, String onFail, String operations, String expected)
            throws Xml.Malformed {
        assertThat(text(report(CIB.formatted(managed, onFail, history(operations)))))
                .contains(" " + expected + "\n");
    }

    @Test
    void aRecoveredResourceIsStartedAndItsFailureIsListed() throws Xml.Malformed {
        String history = OPERATION.formatted(2, "monitor", 10000, 7).replace("op2", "web_last_failure_0")
                + OPERATION.formatted(4, "start", 0, 0)
                + OPERATION.formatted(5, "monitor", 10000, 0);

        assertThat(text(report(ofSystole(CIB.formatted(true, "restart", history)))))
                .contains(
                        " Started a\n",
                        "Failed Resource Actions:\n  * web 10s-interval monitor on a returned 'not running'");
    }

    @ParameterizedTest
    @CsvSource({"start, Starting", "stop, Stopping", "demote, Demoting", "promote, Promoting", "monitor, Stopped"})
    void aPendingOperationThatIsTheOnlyEntryShowsTheTransition(String operation, String role) throws Xml.Malformed {
        String pending = OPERATION.formatted(-1, operation, 0, 193).replace("op-status='0'", "op-status='-1'");

        assertThat(report(ofSystole(CIB.formatted(true, "restart", pending))).instances())
                .extracting(ClusterReport.Instance::role)
                .containsExactly(role);
    }

    @ParameterizedTest
    @CsvSource({
        "expected='member', Started a (UNCLEAN)",
        "expected='member' unreachable='true', Started a (UNCLEAN)",
        "expected='down' drained='true', Started a",
        "expected='down', Stopped"
    })
    void withoutFencingAnAbsentNodeShowsWhatItMayStillRun(String state, String expected) throws Xml.Malformed {
        String cib = ofSystole(CIB.formatted(true, "restart", history("monitor:10000:0")))
                .replace(
                        "in_ccm=\"true\" crmd=\"online\" join=\"member\" expected=\"member\"",
                        "in_ccm='false' " + state)
                .replace("<nodes>", WITHOUT_FENCING + "<nodes>");

        assertThat(text(report(cib))).contains("(ocf:x:Y):\t " + expected + "\n");
    }

    @Test
    void aMigrationBetweenItsTwoOperationsIsShownAsSuch() throws Xml.Malformed {
        String history = history("migrate_to:0:0").replace("id='op2'", "id='op2' migrate_target='b'");
        String cib = ofSystole(CIB.formatted(true, "restart", history))
                .replace("</nodes>", "<node id='2' uname='b'/></nodes>")
                .replace(
                        "</status>",
                        "<node_state id='2' uname='b' in_ccm='true' crmd='online' join='member' expected='member'/></status>");

        assertThat(report(cib).instances().get(0).places())
                .extracting(place -> place.role() + " " + place.node())
                .containsExactly("Started b", "Migrating a");
    }

    @Test
    void aCachedConfigurationFollowsTheHistoriesAndTheWorkers() throws Xml.Malformed {
        Element cib = Xml.parse(
                "cib",
                ofSystole(CIB.formatted(true, "restart", history("monitor:10000:0")))
                        .replace("<node id=\"1\"", "<node type='remote' id=\"1\""));
        Element failed = Xml.parse("cib", ofSystole(CIB.formatted(true, "restart", history("monitor:10000:1"))));
        ClusterReports.Cache cache = new ClusterReports.Cache();
        List<String> texts = new ArrayList<>();

        for (Element status : List.of(
                cib.childOrEmpty("status"),
                cib.childOrEmpty("status").with("workers", "a"),
                failed.childOrEmpty("status").with("workers", "a"))) {
            texts.add(text(cache.report(
                    cib.replacing(status), ClusterReport.Surroundings.NONE, EvaluationTime.recordedIn(cib))));
        }

        assertThat(texts.get(0)).contains(" Stopped\n");
        assertThat(texts.get(1)).contains(" Started a\n");
        assertThat(texts.get(2)).contains(" FAILED a\n");
    }

    @Test
    void theConnectionOfAWorkerIsStartedOnTheCoordinator() throws Xml.Malformed {
        String cib = ofSystole(CIB.formatted(true, "restart", ""))
                .replace("<cib ", "<cib dc-uuid='1' ")
                .replace("</nodes>", "<node id='w' uname='w' type='remote'/></nodes>")
                .replace(
                        "</resources>",
                        "<primitive id='w' class='ocf' provider='pacemaker' type='remote'/></resources>")
                .replace(
                        "<status>",
                        "<status workers='w'><node_state id='w' uname='w' in_ccm='true' crmd='online' join='member'/>");

        assertThat(text(report(cib))).contains("* w\t(ocf:pacemaker:remote):\t Started a\n");
        assertThat(report(cib).nodes()).noneMatch(ClusterReport.NodeLine::standby);

        String disabled = cib.replace(
                "provider='pacemaker' type='remote'/>",
                "provider='pacemaker' type='remote'><meta_attributes id='m'>"
                        + "<nvpair id='r' name='target-role' value='Stopped'/></meta_attributes></primitive>");
        assertThat(report(disabled).nodes())
                .filteredOn(ClusterReport.NodeLine::standby)
                .extracting(ClusterReport.NodeLine::name)
                .containsExactly("w");
    }

    private static String history(String operations) {
        StringBuilder history = new StringBuilder();
        int call = 0;
        for (String operation : ("start:0:0 " + operations).split(" ", -1)) {
            String[] parts = operation.split(":", -1);
            history.append(OPERATION.formatted(++call, parts[0], parts[1], parts[2]));
        }
        return history.toString();
    }

    private static String ofSystole(String cib) {
        return cib.replace("<node_state ", "<node_state crm-debug-origin='systole' ");
    }

    private static ClusterReport report(String cib) throws Xml.Malformed {
        return ClusterReports.of(Xml.parse("cib", cib), ClusterReport.Surroundings.NONE);
    }

    private static String text(ClusterReport report) {
        return TextReport.of(report, new Show(Set.of(Show.Part.INACTIVE), Instant.EPOCH, ZoneOffset.UTC));
    }
}
