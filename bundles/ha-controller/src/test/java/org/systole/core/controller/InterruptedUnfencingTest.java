package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.CoordinatedCluster.options;
import static org.systole.core.controller.Members.NODE1;
import static org.systole.core.controller.Members.NODE2;
import static org.systole.core.controller.Members.NODES;
import static org.systole.core.controller.Members.life;

import org.junit.jupiter.api.Test;
import org.systole.api.fencing.FencingDriver.Trait;
import org.systole.core.model.Incarnation;
import org.systole.core.state.Capabilities;
import org.systole.core.state.Entry;
import org.systole.core.state.Fencing;
import org.systole.core.state.LogLevel;
import org.systole.core.state.machine.InterruptedUnfencings;

/**
 * A node that is lost while it unfences a node may only be paused, and send the {@code on} after the next {@code off}.
 */
class InterruptedUnfencingTest {
    private static final String POWER = "<primitive id='strip' class='stonith' type='p'><instance_attributes id='s'>"
            + "<nvpair id='s-h' name='pcmk_host_list' value='node1'/></instance_attributes></primitive>";

    @Test
    void aFabricDeviceDoesNotFenceANodeThatMayStillUnfenceItself() {
        CoordinatedCluster cluster = whileNode1UnfencesItselfAgain("");

        cluster.cutOff(NODE1).confirmFencings().after(3600).confirmFencings();

        assertThat(cluster.running()).containsExactly("web on node1");
        assertThat(cluster.problems())
                .anySatisfy(
                        problem -> assertThat(problem).contains("node1 may still send", "systole fence confirm node1"));
    }

    @Test
    void clearingTheFencingHistoryChangesNothing() {
        CoordinatedCluster cluster = whileNode1UnfencesItselfAgain("");

        cluster.cutOff(NODE1).clearFencingHistory().confirmFencings();

        assertThat(cluster.running()).containsExactly("web on node1");
    }

    @Test
    void anOperatorConfirmsThatItIsOff() {
        CoordinatedCluster cluster = whileNode1UnfencesItselfAgain("").cutOff(NODE1);

        cluster.members.apply(new Entry.ConfirmDown(NODE1, "root", 100));

        assertThat(cluster.confirmFencings().operations).anyMatch(done -> done.matches("start web on node[23]"));
    }

    @Test
    void aPowerDeviceFencesIt() {
        CoordinatedCluster cluster = whileNode1UnfencesItselfAgain(POWER).cutOff(NODE1);

        assertThat(cluster.fencings())
                .filteredOn(Fencing::cuts)
                .singleElement()
                .satisfies(attempt -> assertThat(attempt.devices()).containsExactly("strip"));
    }

    @Test
    void anAgentOfUnknownKindDoesNotFenceIt() {
        CoordinatedCluster cluster = whileNode1UnfencesItselfAgain(POWER.replace("type='p'", "type='fence_site'"));

        assertThat(cluster.cutOff(NODE1).fencings()).noneMatch(Fencing::cuts);
        assertThat(cluster.problems()).anyMatch(problem -> problem.contains("node1 may still send"));
    }

    @Test
    void aNodeThatIsLostDuringItsFirstUnfencingRunsNothingAndIsFenced() {
        CoordinatedCluster cluster = cluster("").settle();
        assertThat(cluster.operations).contains("on node1");

        cluster.cutOff(NODE1).confirmFencings();

        assertThat(cluster.operations).contains("off node1");
    }

    @Test
    void aLaterResultOfTheSameNodeShowsThatTheOrderIsOver() {
        CoordinatedCluster cluster = whileNode1UnfencesItselfAgain("").cutOff(NODE1);
        cluster.members.see(NODES);
        cluster.confirmFencings();
        assertThat(cluster.state().node(NODE1).online()).isTrue();

        cluster.cutOff(NODE1).confirmFencings();

        assertThat(cluster.operations).contains("off node1");
    }

    @Test
    void soDoesAReboot() {
        CoordinatedCluster cluster = whileNode1UnfencesItselfAgain("").cutOff(NODE1);
        assertThat(InterruptedUnfencings.of(cluster.state())).hasSize(1);

        cluster.members.apply(
                new Entry.Joined(1, NODE1, new Incarnation(life(NODE1).uuid(), "boot2", 2), 100));

        assertThat(InterruptedUnfencings.of(cluster.state())).isEmpty();
    }

    @Test
    void otherNodesAreFencedAsUsual() {
        CoordinatedCluster cluster = whileNode1UnfencesItselfAgain("").cutOff(NODE1);
        cluster.members.apply(new Entry.FenceRequest(NODE2, "off", "root", "a test", 100));

        assertThat(cluster.settle().operations).contains("off node2");
    }

    private static CoordinatedCluster whileNode1UnfencesItselfAgain(String devices) {
        CoordinatedCluster cluster = cluster(devices).confirmFencings();
        assertThat(cluster.running()).contains("web on node1");
        cluster.replace(resources("b", devices));
        assertThat(cluster.fencings())
                .anyMatch(on -> !on.cuts() && on.executor().equals(NODE1));
        return cluster;
    }

    private static CoordinatedCluster cluster(String devices) {
        CoordinatedCluster cluster = new CoordinatedCluster(options() + resources("a", devices)
                + "<constraints><rsc_location id='l' rsc='web' node='node1' score='10'/></constraints>");
        NODES.forEach(node -> cluster.offers(
                node, LogLevel.NEWEST, Capabilities.word(Trait.ON_TARGET, "z"), "stonith:p", "stonith:fence_site"));
        return cluster;
    }

    private static String resources(String disk, String devices) {
        return "<resources><primitive id='power' class='stonith' type='z'><instance_attributes id='i'>"
                + "<nvpair id='d' name='devices' value='" + disk + "'/>"
                + "<nvpair id='n' name='pcmk_action_limit' value='-1'/></instance_attributes>"
                + "<meta_attributes id='m'><nvpair id='p' name='provides' value='unfencing'/></meta_attributes>"
                + "</primitive>" + devices + CoordinatedCluster.service("web") + "</resources>";
    }
}
