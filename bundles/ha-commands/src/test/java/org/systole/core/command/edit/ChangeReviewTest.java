package org.systole.core.command.edit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.FakeTerminal;

/** One change gets one verdict, whichever command makes it. */
class ChangeReviewTest {
    private static final String APP = "<primitive id='app' class='systemd' type='unit'/>";
    private static final String DATABASE = "<clone id='db'><meta_attributes id='m'>"
            + "<nvpair id='p' name='promotable' value='true'/></meta_attributes>"
            + "<primitive id='app' class='systemd' type='unit'/></clone>";
    private static final String BAN =
            "<rsc_location id='ban' rsc='db' role='Promoted' node='node1' score='-INFINITY'/>";
    private static final String DEVICE = "<primitive id='power' class='stonith' type='fence_x'>"
            + "<instance_attributes id='i'><nvpair id='h' name='pcmk_host_list' value='node1 node2'/>"
            + "</instance_attributes></primitive>";

    private final FakeTerminal terminal = new FakeTerminal();
    private EditedCluster cluster = running(APP, "", "");

    /** Two nodes, of which the first runs app and may promote it. */
    private static EditedCluster running(String resources, String constraints, String options) {
        String online = "in_ccm='true' crmd='online' join='member' expected='member'";
        return new EditedCluster(assertDoesNotThrow(
                () -> Xml.parse("test", """
                <cib validate-with='pacemaker-3.9' admin_epoch='0' epoch='1' num_updates='0' have-quorum='1'>
                <configuration><crm_config><cluster_property_set id='cib-bootstrap-options'>
                <nvpair id='two' name='two-node' value='true'/>%s</cluster_property_set></crm_config>
                <nodes><node id='1' uname='node1'/><node id='2' uname='node2'/></nodes>
                <resources>%s</resources><constraints>%s</constraints></configuration>
                <status><node_state id='1' uname='node1' %s><transient_attributes id='1'><instance_attributes id='s1'>
                <nvpair id='s1-score' name='master-app' value='10'/></instance_attributes></transient_attributes>
                <lrm id='1'><lrm_resources><lrm_resource id='app' class='systemd' type='unit'>
                <lrm_rsc_op id='app_last_0' operation_key='app_start_0' operation='start' call-id='1' rc-code='0'
                  op-status='0' interval='0' transition-key='1:1:0:x' transition-magic='0:0;1:1:0:x'/>
                </lrm_resource></lrm_resources></lrm></node_state>
                <node_state id='2' uname='node2' %4$s/></status></cib>""".formatted(options, resources + DEVICE, constraints, online))));
    }

    private ExitCode execute(String line, String input) {
        terminal.clear();
        return cluster.execute(line, terminal.file("-", input).file("site.yaml", input));
    }

    private String cibadmin(String options, String xml) {
        terminal.clear();
        assertThat(cluster.executeProgram("cibadmin --xml-pipe " + options, terminal.file("-", xml)))
                .as(terminal.err())
                .isEqualTo(ExitCode.OK);
        return terminal.err();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        resource create b ocf:a:Adress ip=1 | resources: [{primitive: b, agent: 'ocf:a:Adress'}] | 'ocf:a:Address'?
        resource create b ocf::a:Address    | resources: [{primitive: b, agent: 'ocf::a:Address'}] | 'ocf:a:Address'?
        resource create b systemd:unti      | resources: [{primitive: b, agent: 'systemd:unti'}] | 'systemd:unit'?
        stonith create b stonith:fence_y    | resources: [{primitive: b, agent: 'stonith:fence_y'}] | 'stonith:fence_x'?
        resource create b Address           | resources: [{primitive: b, agent: 'ocf:a:Address'}] | a value for ip
        resource create b IPaddr2 nik=a \
          | resources: [{primitive: b, agent: 'ocf:heartbeat:IPaddr2', parameters: {nik: a}}] | 'nic'?
        resource create b unit meta target-rol=Stopped \
          | resources: [{primitive: b, agent: 'systemd:unit', meta: {target-rol: Stopped}}] | 'target-role'?
        resource create b unit op moniter \
          | resources: [{primitive: b, agent: 'systemd:unit', operations: [{name: moniter}]}] | 'monitor'?
        property set stonith-enabeld=false  | properties: {stonith-enabeld: false} | 'stonith-enabled'?
        resource defaults is-manged=true    | resource-defaults: {is-manged: true} | 'is-managed'?
        constraint location app prefers noed1 | constraints: [{location: l, rsc: app, node: noed1, score: 1}] | 'node1'?
        """)
    void aMistakeIsRefusedAsACommandInABatchAndInAFile(String command, String yaml, String hint) {
        Element before = cluster.snapshot().cib();
        ExitCode verdict = execute(command, "");
        assertThat(verdict).isNotEqualTo(ExitCode.OK);
        assertThat(terminal.err()).contains(hint);

        for (String dryRun : new String[] {"", " --dry-run"}) {
            assertThat(execute("batch" + dryRun, "# first\n" + command)).isEqualTo(verdict);
            assertThat(terminal.err()).contains("Line 2: ", hint);
            assertThat(execute("apply -f site.yaml --yes" + dryRun, "# first\n" + yaml))
                    .as(terminal.err())
                    .isEqualTo(verdict);
            assertThat(terminal.err()).contains("site.yaml:2:", hint);
        }
        assertThat(cluster.snapshot().cib()).isEqualTo(before);
    }

    @Test
    void aForcedMistakeBlocksNoLaterChange() {
        assertThat(execute("batch", "resource create b ocf:a:Adress --force\nresource create c unit"))
                .isEqualTo(ExitCode.OK);
        assertThat(terminal.err()).contains("Warning: No node has the agent 'ocf:a:Adress'");
        cluster.run("resource update b x=1", "resource disable b", "group add all c b");
    }

    @Test
    void aFileMayNameWhatOtherProgramsReadAndWhatComesLater() {
        String yaml = """
                properties: {last-backup: monday}
                resources: [{primitive: b, agent: 'ocf:site:Printer', meta: {owner: sales}}]
                constraints: [{location: l, rsc: app, node: node3, score: 1}]""";
        assertThat(execute("apply -f -", yaml)).as(terminal.err()).isEqualTo(ExitCode.OK);
        assertThat(terminal.err()).contains("No node has the agent 'ocf:site:Printer'");
        assertThat(terminal.out()).contains("last-backup", "owner", "node3");
    }

    @Test
    void aRunningResourceDoesNotGetAMissingAgent() {
        String yaml = "resources: [{primitive: app, agent: 'ocf:site:Printer'}]";
        assertThat(execute("apply -f - --yes", yaml)).isEqualTo(ExitCode.NO_SUCH_OBJECT);
    }

    @Test
    void pacemakersCommandsWarnAndGoAhead() {
        assertThat(cibadmin("-C -o resources", "<primitive id='b' class='systemd' type='unti'/>"))
                .contains("Warning", "did you mean 'systemd:unit'?");
        assertThat(cibadmin("-C -o constraints", "<rsc_location id='l' rsc='app' node='node2' score='-INFINITY'/>"))
                .contains("app would not be recovered if node1 failed");
        cibadmin("-D", "<rsc_location id='l'/>");
        assertThat(cibadmin("-D", "<primitive id='app'/>")).contains("deletes app, which is active on node1");
    }

    @Test
    void aParameterThatABuiltInAgentRefusesIsReportedAlsoIfNoNodeValidatesIt() {
        String address =
                "<primitive id='b' class='ocf' provider='heartbeat' type='IPaddr2'><instance_attributes id='b-i'>"
                        + "<nvpair id='b-n' name='nik' value='eth0'/></instance_attributes></primitive>";

        assertThat(cibadmin("-C -o resources", address)).contains("Warning", "no parameter 'nik'", "'nic'?");
    }

    @Test
    void aChangeThatEndsTheFailoverSaysSo() {
        for (String command : new String[] {"property set two-node=false", "stonith delete power"}) {
            assertThat(execute(command + " --dry-run", "")).isEqualTo(ExitCode.OK);
            assertThat(terminal.err()).contains("After this change, nothing fails over from node1");
        }
        assertThat(execute("apply -f -", "properties: {two-node: false}")).isEqualTo(ExitCode.OK);
        assertThat(terminal.err()).contains("After this change, nothing fails over from node1");
    }

    @Test
    void harmlessChangesDrawNoWarning() {
        for (String command : new String[] {
            "constraint location app prefers node2", "resource create b unit", "property set maintenance-mode=true"
        }) {
            assertThat(execute(command, "")).isEqualTo(ExitCode.OK);
            assertThat(terminal.err()).as(command).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<nodes><node id='w' uname='w' type='remote'/></nodes>",
                "<resources><primitive id='w' class='ocf' provider='pacemaker' type='remote'/></resources>"
            })
    void aNewWorkerIsAnnouncedOnce(String xml) {
        assertThat(execute("apply -f - --dry-run", xml)).as(terminal.err()).isEqualTo(ExitCode.OK);
        assertThat(terminal.err()).contains("This change declares the worker w", "systole worker add w --new");

        assertThat(execute("apply -f - --yes", xml)).isEqualTo(ExitCode.OK);
        assertThat(execute("resource create b unit", "")).isEqualTo(ExitCode.OK);
        assertThat(terminal.err()).doesNotContain("declares the worker");
    }

    @Test
    void theEntryOfAGuestIsAnnouncedAsAWorkerOnlyWhenItsResourceGoes() {
        cibadmin(
                "-C -o resources",
                "<primitive id='vm' class='systemd' type='unit'><meta_attributes id='vm-m'>"
                        + "<nvpair id='vm-g' name='remote-node' value='g'/></meta_attributes></primitive>");

        assertThat(cibadmin("-C -o nodes", "<node id='g' uname='g' type='remote'/>"))
                .doesNotContain("declares the worker");
        assertThat(cibadmin("-D", "<nvpair id='vm-g'/>")).contains("This change declares the worker g");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        nodes | <node id='b' uname='b' type='remote'/>
        acls  | <acl_target id='b'/>
        """)
    void aResourceMayHaveTheNameOfANodeOrAnAccount(String section, String namesake) {
        String resource = "<primitive id='b' class='systemd' type='unit'/>";
        cibadmin("-C -o " + section, namesake);

        cibadmin("-C -o resources", resource);
        assertThat(cluster.executeProgram("cibadmin --xml-pipe -C -o " + section, terminal.file("-", namesake)))
                .isEqualTo(ExitCode.EXISTS);

        cibadmin("-D -o resources", resource);
        assertThat(execute("resource create b unit", "")).as(terminal.err()).isEqualTo(ExitCode.OK);
    }

    @Test
    void aResourceThatCannotStartAgainIsShownAsStopped() {
        String base = "<primitive id='base' class='systemd' type='unit'/>";
        String rules = "<rsc_location id='a' rsc='base' node='node1' score='-INFINITY'/>"
                + "<rsc_location id='b' rsc='base' node='node2' score='-INFINITY'/>";
        cluster = running(APP + base, rules, "");
        String order = "<rsc_order id='o' first='base' then='app'/>";

        execute("apply -f - --dry-run", "<constraints>" + order + "</constraints>");
        assertThat(terminal.out()).contains("app on node1 stops", "app: node1 -> stopped");

        String ban = "<rsc_location id='c' rsc='app' node='node1' score='-INFINITY'/>";
        execute("apply -f - --dry-run", "<constraints>" + order + ban + "</constraints>");
        assertThat(terminal.out()).contains("app on node1 stops", "app: node1 -> stopped");
    }

    @Test
    void aPromotionIsAnnounced() {
        cluster = running(DATABASE, BAN, "");
        assertThat(execute("apply -f - --prune --dry-run", "<constraints/>")).isEqualTo(ExitCode.OK);
        assertThat(terminal.err()).contains("This change promotes app on node1");
        assertThat(cibadmin("-D", "<rsc_location id='ban'/>")).contains("This change promotes app on node1");
    }

    @Test
    void aFileDeletesAnActiveResourceOnlyWithYesAlsoInMaintenance() {
        cluster = running(APP, "", "<nvpair id='on' name='maintenance-mode' value='true'/>");
        assertThat(execute("apply -f - --prune", "<resources>" + DEVICE + "</resources>"))
                .isEqualTo(ExitCode.UNSAFE);
        assertThat(terminal.out()).contains("app on node1");
    }

    @Test
    void cloningARunningResourceIsNoOutage() {
        String yaml = "resources: [{clone: all, members: [{primitive: app, agent: 'systemd:unit'}]}]";
        assertThat(execute("apply -f -", yaml)).as(terminal.out()).isEqualTo(ExitCode.OK);
    }

    @Test
    void aFileMayContinueASeriesOfUnits() {
        cluster.withAgent("systemd:web-a");
        String yaml = "resources: [{primitive: b, agent: 'systemd:unit2'}, {primitive: c, agent: 'systemd:web-b'}]";

        assertThat(execute("apply -f -", yaml)).as(terminal.err()).isEqualTo(ExitCode.OK);
        assertThat(terminal.err()).contains("No node has the agent 'systemd:unit2'");
        assertThat(execute("apply -f -", "resources: [{primitive: d, agent: 'ocf:heartbeat:IPaddr3'}]"))
                .isEqualTo(ExitCode.NO_SUCH_OBJECT);
    }

    @Test
    void anInstanceOfADeletedCloneIsListedOnce() {
        cluster = running(DATABASE, "", "");

        execute("apply -f - --prune", "<resources>" + DEVICE + "</resources>");

        assertThat(terminal.out().lines().filter(line -> line.matches(" +app.* on node1 stops")))
                .hasSize(1);
    }

    @Test
    void aBatchReplacesAResourceUnderItsName() {
        cluster.run("resource create b unit");

        assertThat(execute("batch", "resource delete b\nresource create b Address ip=1"))
                .as(terminal.err())
                .isEqualTo(ExitCode.OK);

        assertThat(cluster.run("resource show b")).contains("ocf:a:Address");
    }
}
