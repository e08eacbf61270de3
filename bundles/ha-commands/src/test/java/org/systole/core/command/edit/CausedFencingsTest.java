package org.systole.core.command.edit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.cib.Xml;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.FakeTerminal;

/** What a change must have confirmed, whichever way it comes. */
class CausedFencingsTest {
    private static final String ONLINE = "in_ccm='true' crmd='online' join='member' expected='member'";
    private static final String LOST = "in_ccm='false' crmd='offline' join='down' expected='member'";

    private final FakeTerminal terminal = new FakeTerminal();
    private EditedCluster cluster = cluster(true, LOST);

    /** Three nodes, of which the first runs app. */
    private static EditedCluster cluster(boolean maintenance, String third) {
        return new EditedCluster(
                assertDoesNotThrow(() -> Xml.parse("test", """
                <cib validate-with='pacemaker-3.9' admin_epoch='0' epoch='1' num_updates='0' have-quorum='1'>
                <configuration><crm_config><cluster_property_set id='cib-bootstrap-options'>
                <nvpair id='m' name='maintenance-mode' value='%1$s'/></cluster_property_set></crm_config>
                <nodes><node id='1' uname='node1'/><node id='2' uname='node2'/><node id='3' uname='node3'/></nodes>
                <resources><primitive id='app' class='systemd' type='unit'/>
                <primitive id='power' class='stonith' type='fence_x'/></resources><constraints/></configuration>
                <status><node_state id='1' uname='node1' %2$s>
                <lrm id='1'><lrm_resources><lrm_resource id='app' class='systemd' type='unit'>
                <lrm_rsc_op id='app_last_0' operation_key='app_start_0' operation='start' call-id='1' rc-code='0'
                  op-status='0' interval='0' transition-key='1:1:0:x' transition-magic='0:0;1:1:0:x'/>
                </lrm_resource></lrm_resources></lrm></node_state>
                <node_state id='2' uname='node2' %2$s/><node_state id='3' uname='node3' %3$s/></status></cib>""".formatted(maintenance, ONLINE, third))));
    }

    private ExitCode execute(String line, String input) {
        terminal.clear();
        return cluster.executeProgram(line, terminal.file("-", input));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "systole maintenance off|",
                "systole property unset maintenance-mode|",
                "systole batch|property set maintenance-mode=false",
                "systole apply -f -|properties: {maintenance-mode: false}"
            })
    void aFencingNeedsYesAndIsNeverSafe(String line, String text) {
        String input = text == null ? "" : text;

        assertThat(execute(line, input)).isEqualTo(ExitCode.UNSAFE);
        assertThat(terminal.err()).contains("node3 would be fenced", "--yes");
        assertThat(execute(line + " --yes --safe", input)).isEqualTo(ExitCode.UNSAFE);
        assertThat(execute(line + " --dry-run", input)).isEqualTo(ExitCode.OK);
        assertThat(terminal.out()).contains("gets node3 fenced. To make it, add --yes.");

        for (String option : List.of("", " --dry-run", " --dry-run --yes")) {
            execute(line + option + " --output-as=json", input);
            assertThat(terminal.out()).containsPattern("\"confirm\": ?\\[\"fences\"]");
        }

        assertThat(execute(line + " --yes", input)).isEqualTo(ExitCode.OK);
        assertThat(terminal.err()).contains("gets node3 fenced");
    }

    @Test
    void pacemakersCommandsNeedForce() {
        String line = "crm_attribute -n maintenance-mode -v false";
        assertThat(execute(line + " --safe --force", "")).isEqualTo(ExitCode.UNSAFE);
        assertThat(execute("cibadmin -M -p", "<nvpair id='m' name='maintenance-mode' value='false'/>"))
                .isEqualTo(ExitCode.UNSAFE);
        assertThat(execute(line, "")).isEqualTo(ExitCode.UNSAFE);
        assertThat(terminal.err()).contains("node3 would be fenced", "--force");

        assertThat(execute(line + " --force", "")).isEqualTo(ExitCode.OK);
        assertThat(terminal.err()).contains("gets node3 fenced");
    }

    @Test
    void anAgentsChangeIsNotRefused() {
        terminal.file("/proc/self/environ", "OCF_RESOURCE_INSTANCE=app\0");
        assertThat(execute("crm_attribute -n maintenance-mode -v false", "")).isEqualTo(ExitCode.OK);
        assertThat(terminal.err()).contains("gets node3 fenced");
    }

    @Test
    void aFencingThatIsDueAnywayBlocksNoChange() {
        cluster = cluster(false, LOST);

        assertThat(execute("systole property set batch-limit=3 --safe", "")).isEqualTo(ExitCode.OK);
    }

    @Test
    void safePermitsWhatALineOfABatchNames() {
        cluster = cluster(false, ONLINE);

        assertThat(execute("systole batch --safe", "property set stop-all-resources=true"))
                .isEqualTo(ExitCode.UNSAFE);
        assertThat(execute("systole batch --safe", "resource disable app")).isEqualTo(ExitCode.OK);
    }

    @Test
    void aFormAsksBeforeItLeavesAServiceStopped() {
        cluster = cluster(false, ONLINE);
        terminal.through("web");
        String nowhere = "constraint location app avoids node1\nconstraint location app avoids node2\n"
                + "constraint location app avoids node3";

        assertThat(execute("systole batch", "constraint location app prefers node2"))
                .isEqualTo(ExitCode.OK);
        assertThat(execute("systole batch", "constraint delete location-app-node2\nclone create app"))
                .isEqualTo(ExitCode.OK);

        cluster = cluster(false, ONLINE);
        assertThat(execute("systole batch", nowhere)).isEqualTo(ExitCode.UNSAFE);
        assertThat(terminal.out() + terminal.err()).contains("app on node1 stops", "--yes");
        assertThat(execute("systole batch --yes", nowhere)).isEqualTo(ExitCode.OK);
    }
}
