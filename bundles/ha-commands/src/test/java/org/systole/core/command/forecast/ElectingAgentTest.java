package org.systole.core.command.forecast;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.systole.cib.Xml;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.status.StatusModel.Forecast;

/** The forecast for a primary whose replica has no promotion score. */
class ElectingAgentTest {
    private static final String NODE = """
            <node_state id='%1$d' uname='node%1$d' in_ccm='true' crmd='online' join='member' expected='member'>
              <transient_attributes id='%1$d'><instance_attributes id='status-%1$d'>%2$s</instance_attributes>
              </transient_attributes>
              <lrm id='%1$d'><lrm_resources><lrm_resource id='db' class='ocf' provider='heartbeat' type='AGENT'>
                <lrm_rsc_op id='db_last_0' operation='%3$s' call-id='2' rc-code='0' op-status='0' interval='0'/>
              </lrm_resource></lrm_resources></lrm>
            </node_state>
            """;

    private static Forecast withoutPrimary(String agent, String constraints) throws Xml.Malformed {
        String cib = """
                <cib validate-with='pacemaker-3.9' admin_epoch='0' epoch='1' num_updates='0' have-quorum='1'>
                <configuration><crm_config><cluster_property_set id='options'>
                  <nvpair id='fencing' name='stonith-enabled' value='false'/></cluster_property_set></crm_config>
                <nodes><node id='1' uname='node1'/><node id='2' uname='node2'/><node id='3' uname='node3'/></nodes>
                <resources><clone id='db-clone'>
                  <meta_attributes id='meta'><nvpair id='promotable' name='promotable' value='true'/></meta_attributes>
                  <primitive id='db' class='ocf' provider='heartbeat' type='AGENT'/>
                </clone></resources>
                <constraints>%s</constraints></configuration><status>%s%s%s</status></cib>
                """.formatted(
                        constraints,
                        NODE.formatted(1, "<nvpair id='score' name='master-db' value='100'/>", "promote"),
                        NODE.formatted(2, "", "start"),
                        NODE.formatted(3, "", "start"));
        return FakeCluster.of(Xml.parse("cib", cib.replace("AGENT", agent)))
                .snapshot()
                .status()
                .ifLost("node1");
    }

    @Test
    void mariaDbScoresItsReplicasLater() throws Xml.Malformed {
        assertThat(withoutPrimary("mariadb", "").summary())
                .startsWith("survived")
                .endsWith("the agent of db-clone chooses the new primary");
    }

    @Test
    void otherAgentsMeanThatTheReplicaIsUnfit() throws Xml.Malformed {
        assertThat(withoutPrimary("pgsql", "").lostServices()).containsExactly("db-clone");
    }

    @Test
    void aBanStillPreventsThePromotion() throws Xml.Malformed {
        String ban = "<rsc_location id='ban%1$d' rsc='db-clone' role='Promoted' node='node%1$d' score='-INFINITY'/>";

        assertThat(withoutPrimary("mariadb", ban.formatted(2) + ban.formatted(3))
                        .lostServices())
                .containsExactly("db-clone");
    }
}
