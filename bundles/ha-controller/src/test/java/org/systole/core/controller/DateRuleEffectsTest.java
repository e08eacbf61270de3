package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.CoordinatedCluster.DEVICE;
import static org.systole.core.controller.CoordinatedCluster.between;
import static org.systole.core.controller.CoordinatedCluster.options;
import static org.systole.core.controller.CoordinatedCluster.service;
import static org.systole.core.controller.CoordinatedCluster.set;
import static org.systole.core.controller.Members.NODE1;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.systole.core.controller.event.Effect;
import org.systole.core.controller.local.Watching;
import org.systole.core.state.Fencing;
import org.systole.core.state.Life;

/** Date rules take effect on all nodes when their time comes, without any other event. */
class DateRuleEffectsTest {
    private static final String WEB = "<resources>" + DEVICE + service("web") + "</resources>"
            + "<constraints><rsc_location id='home' rsc='web' node='node1' score='100'/></constraints>";

    private static String from0100To0200(String option) {
        return "<crm_config>" + set("window-set", between("01:00", "02:00"), option) + "</crm_config>";
    }

    @Test
    void aMaintenanceWindowOpensAndClosesWithoutAnyChange() {
        CoordinatedCluster cluster = new CoordinatedCluster(from0100To0200("maintenance-mode=true") + WEB).settle();
        assertThat(cluster.members.known.inMaintenance()).isFalse();

        cluster.after(3600);
        assertThat(cluster.members.known.inMaintenance()).isTrue();
        assertThat(cluster.cutOff(NODE1).fencings()).isEmpty();

        cluster.after(3600).after(10);
        assertThat(cluster.members.known.inMaintenance()).isFalse();
        assertThat(cluster.fencings()).extracting(Fencing::target).containsExactly(NODE1);
    }

    @Test
    void aNodeThatIsLostJustAfterAWindowWithoutFencingIsFenced() {
        CoordinatedCluster cluster = new CoordinatedCluster(from0100To0200("stonith-enabled=false") + WEB).settle();
        cluster.after(3600);

        cluster.members.see(Members.NODES.subList(1, 3));
        cluster.after(3600);

        assertThat(cluster.state().node(NODE1).life()).isEqualTo(Life.UNCLEAN);
        assertThat(cluster.running()).containsExactly("web on node1");
    }

    @Test
    void aNewRuleIsNotEvaluatedAtTheTimeOfTheLastEntry() {
        CoordinatedCluster cluster =
                new CoordinatedCluster(options() + WEB).settle().after(3 * 3600);
        String past =
                "<crm_config>" + set("past", between("00:00", "02:00"), "stonith-enabled=false") + "</crm_config>";

        cluster.request(past);

        assertThat(cluster.state().fencingEnabled()).isTrue();
    }

    @Test
    void aMonitorFollowsTheRuleOfItsTimeout() {
        String monitored = WEB.replace("node1", "node3")
                .replace(
                        "type='Y'/>",
                        "type='Y'><operations><op id='m' name='monitor' interval='10s'/></operations></primitive>");
        String defaults = "<op_defaults><meta_attributes id='night'>" + between("01:00", "02:00")
                + "<nvpair id='t' name='timeout' value='90s'/></meta_attributes></op_defaults>";
        CoordinatedCluster cluster = new CoordinatedCluster(options() + monitored + defaults).settle();
        Watching watching = new Watching(cluster.members.known);

        assertThat(timeoutsOfNewMonitors(cluster, watching)).containsExactly(20_000L);
        assertThat(timeoutsOfNewMonitors(cluster.after(3600), watching)).containsExactly(90_000L);
        assertThat(timeoutsOfNewMonitors(cluster.after(3600), watching)).containsExactly(20_000L);
    }

    private static List<Long> timeoutsOfNewMonitors(CoordinatedCluster cluster, Watching watching) {
        watching.follow();
        return cluster.members.effects().stream()
                .filter(Effect.Watch.class::isInstance)
                .map(effect -> ((Effect.Watch) effect).key().timeoutMillis())
                .toList();
    }

    @Test
    void nothingIsCommittedWhileNoRuleChanges() {
        CoordinatedCluster cluster = new CoordinatedCluster(from0100To0200("maintenance-mode=true") + WEB).settle();
        long index = cluster.members.known.position.index();

        cluster.after(600).after(600);
        assertThat(cluster.members.known.position.index()).isEqualTo(index);

        cluster.after(2400).after(600);
        assertThat(cluster.members.known.position.index()).isEqualTo(index + 1);
    }
}
