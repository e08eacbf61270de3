package org.systole.core.command.procedure;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.core.command.ExitCode;
import org.systole.core.command.Steps;
import org.systole.core.command.program.Typed;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.command.session.FakeTerminal;
import org.systole.core.state.report.DrillConstraint;

/** The primary is on node2, and the only replica on node1. */
class DrillOfPrimaryTest {
    private final FakeTerminal terminal = new FakeTerminal();

    private static String node(int number, String agent, String operation, String score) {
        String pair = score.isEmpty() ? "" : "<nvpair id='s%1$d' name='master-db' value='" + score + "'/>";
        String line =
                "<lrm_rsc_op id='db_last_0' operation='%3$s' call-id='2' rc-code='0' op-status='0' interval='0'/>";
        return ("<node_state id='%1$d' uname='node%1$d' in_ccm='true' crmd='online' join='member' expected='member'>"
                        + "<transient_attributes id='%1$d'><instance_attributes id='a%1$d'>" + pair
                        + "</instance_attributes></transient_attributes><lrm id='%1$d'><lrm_resources>"
                        + "<lrm_resource id='db' class='ocf' provider='heartbeat' type='%2$s'>" + line
                        + "</lrm_resource></lrm_resources></lrm></node_state>")
                .formatted(number, agent, operation);
    }

    private static FakeCluster cluster(String agent, String replicaScore, String constraint) throws Xml.Malformed {
        Element cib = Xml.parse("test", """
                <cib validate-with="pacemaker-3.9" epoch="1" have-quorum="1" dc-uuid="1"><configuration>
                <crm_config><cluster_property_set id="o"><nvpair id="o1" name="stonith-enabled" value="false"/>
                </cluster_property_set></crm_config>
                <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/><node id="3" uname="node3"/></nodes>
                <resources><clone id="database"><meta_attributes id="m"><nvpair id="m1" name="promotable" value="true"/>
                <nvpair id="m2" name="clone-max" value="2"/></meta_attributes>
                <primitive id="db" class="ocf" provider="heartbeat" type="%s"/></clone></resources>
                <constraints>%s</constraints></configuration><status>%s%s%s</status></cib>""".formatted(
                        agent,
                        constraint,
                        node(1, agent, "start", replicaScore),
                        node(2, agent, "promote", "10"),
                        node(3, agent, "stop", "")));
        return FakeCluster.of(cib).planning();
    }

    private static List<String> stepsOfDrill(String replicaScore) throws Xml.Malformed {
        Element constraint = new DrillConstraint("database", new NodeId("node1"), 1, 1, FakeCluster.NOW.plusSeconds(60))
                .preferring("node1", List.of("master-db"));
        return Steps.inOrder(cluster("pgsql", replicaScore, constraint.toString())
                .snapshot()
                .plan()
                .orElseThrow());
    }

    @Test
    void theDryRunSwapsTheRoles() throws Xml.Malformed {
        assertThat(Typed.on(cluster("pgsql", "5", ""), terminal, "systole", "drill", "database", "--dry-run"))
                .as(terminal::err)
                .isEqualTo(ExitCode.OK);

        assertThat(terminal.out())
                .contains("moves the primary of database from node2 to node1")
                .containsPattern("demote db.* on node2\n +promote db.* on node1");
    }

    @Test
    void aReplicaThatLosesItsScoreDuringTheDrillIsNotPromoted() throws Xml.Malformed {
        assertThat(stepsOfDrill("5")).anyMatch(step -> step.startsWith("promote"));
        assertThat(stepsOfDrill("INFINITY")).anyMatch(step -> step.startsWith("promote"));
        assertThat(stepsOfDrill("-1")).isEmpty();
        assertThat(stepsOfDrill("")).isEmpty();
    }

    @Test
    void aFailoverTargetWithoutAScoreIsNotPromoted() throws Xml.Malformed {
        String preference = "<rsc_location id='p' rsc='database' role='Promoted' node='node1' score='5'/>";

        assertThat(Typed.on(cluster("mariadb", "", preference), terminal, "systole", "drill", "database", "--yes"))
                .isEqualTo(ExitCode.UNSAFE);

        assertThat(terminal.err()).contains("no promotion score", "--fence");
    }
}
