package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.change.NodesChange;
import org.systole.core.controller.forecast.Forecaster;
import org.systole.core.controller.forecast.Scenario;
import org.systole.core.controller.membership.Outsiders;
import org.systole.core.model.Outsider;
import org.systole.core.model.Wait;
import org.systole.core.state.Capabilities;
import org.systole.core.state.LogLevel;

/** Forecasts agree with the cluster where the resource records alone would mislead them. */
class MisleadingForecastsTest {
    private static final String WEB = CoordinatedCluster.service("web");

    private static CoordinatedCluster cluster(String resources, String... options) {
        return new CoordinatedCluster(CoordinatedCluster.options(options) + "<nodes/><resources>"
                        + CoordinatedCluster.DEVICE + resources + "</resources>")
                .settle();
    }

    @Test
    void aNodeThatHasJustJoinedHasTheDeadtimeOfTheOthers() {
        CoordinatedCluster cluster = cluster(WEB)
                .offers(Members.NODE1, LogLevel.NEWEST, Capabilities.word(new NodesChange.Pace(1000, 12_000)));

        assertThat(cluster.readiness().ifLost(Members.NODE2).method()).startsWith("detected in 12 s");
    }

    @Test
    void aGroupWithARemoteResourceDependsOnlyOnTheNodeOfItsOtherMembers() {
        String remote = "<primitive id='io1' class='ocf' provider='pacemaker' type='remote'/>";
        CoordinatedCluster cluster = cluster("<group id='mixed'>" + WEB + remote + "</group>")
                .joins(new NodeId("io1"))
                .runFor(10);
        assertThat(cluster.running()).hasSize(1);

        for (NodeId node : Members.NODES) {
            assertThat(cluster.status().ifLost(node.value()).summary()).startsWith("survived");
        }
    }

    @Test
    void whatAnUnregisteredWorkerMayRunDoesNotStartAfterMaintenance() {
        CoordinatedCluster cluster = cluster(WEB + CoordinatedCluster.service("mail"), "maintenance-mode=true");
        Outsiders outsiders = new Outsiders(cluster.members.known);
        outsiders.heard(new Outsider(new NodeId("io1"), "machine", "", List.of(new ResourceId("web"))));
        List<Wait> waits = cluster.members.waits(outsiders::addStartWaits).all();
        Scenario ended = Scenario.of(
                cluster.state().configuration().replacing(Members.xml("<crm_config/>")),
                cluster.state().secrets());
        Forecaster forecaster = new Forecaster(cluster.state(), cluster.members.known.view, 100);

        var placement =
                forecaster.of(ended.withUnregisteredWorkers(waits)).plan().placement();

        assertThat(placement.get(new ResourceId("web"))).isEmpty();
        assertThat(placement.get(new ResourceId("mail"))).hasSize(1);
        assertThat(forecaster.of(ended).plan().placement().get(new ResourceId("web")))
                .hasSize(1);
    }
}
