package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.systole.core.state.LogLevel;
import org.systole.core.status.StatusModel;

/** The forecast for a primary whose replicas have no promotion score. */
class ElectingAgentTest {
    private static StatusModel.Forecast withoutPrimary(String agent, String constraints) {
        CoordinatedCluster cluster = new CoordinatedCluster(
                CoordinatedCluster.options() + """
                <resources>%s<clone id='db-clone'>
                  <meta_attributes id='meta'><nvpair id='promotable' name='promotable' value='true'/></meta_attributes>
                  <primitive id='db' class='ocf' provider='heartbeat' type='%s'/>
                </clone></resources><constraints>%s</constraints>
                """.formatted(CoordinatedCluster.DEVICE, agent, constraints));
        Members.NODES.forEach(node -> cluster.offers(node, LogLevel.NEWEST, "ocf:heartbeat:" + agent));
        cluster.attribute(Members.NODES.getFirst(), "master-db", "100").settle();
        assertThat(cluster.operations).contains("promote db on node1");
        return cluster.status().ifLost("node1");
    }

    @Test
    void mariaDbScoresItsReplicasLater() {
        assertThat(withoutPrimary("mariadb", "").summary())
                .startsWith("survived")
                .endsWith("the agent of db-clone chooses the new primary");
    }

    @Test
    void otherAgentsMeanThatTheReplicaIsUnfit() {
        assertThat(withoutPrimary("pgsql", "").lostServices()).containsExactly("db-clone");
    }

    @Test
    void aBanStillPreventsThePromotion() {
        String ban = "<rsc_location id='ban%1$d' rsc='db-clone' role='Promoted' node='node%1$d' score='-INFINITY'/>";
        assertThat(withoutPrimary("mariadb", ban.formatted(2) + ban.formatted(3))
                        .lostServices())
                .containsExactly("db-clone");
    }
}
