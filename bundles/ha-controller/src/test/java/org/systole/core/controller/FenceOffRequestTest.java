package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.Members.NODE1;

import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.core.request.Answer;
import org.systole.core.request.Verb;
import org.systole.core.state.Capabilities;
import org.systole.core.state.Entry;
import org.systole.core.state.LogLevel;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.TwoNodeMode;

/** A request to switch off a node that is down makes it unclean, so it must be able to succeed. */
class FenceOffRequestTest {
    private static final String SBD = "<primitive id='sbd' class='stonith' type='fence_sbd'/>";

    private static Members cluster(String devices) {
        return new Members(
                CoordinatedCluster.options("stonith-watchdog-timeout=-1") + "<resources>" + devices + "</resources>",
                "stonith:z",
                "stonith:fence_sbd",
                Capabilities.WATCHDOG + 20_000,
                Capabilities.MAILBOX + "boot:id",
                LogLevel.WORD + LogLevel.NEWEST);
    }

    private static Members withNode1Down(String devices) {
        Members cluster = cluster(devices);
        cluster.lost(NODE1);
        cluster.apply(new Entry.ConfirmDown(NODE1, "ana", 100));
        cluster.see(Members.NODES.subList(1, 3));
        return cluster;
    }

    private static Optional<Answer> refusal(Members cluster) {
        return DryRun.refusal(
                new Verb.Fence(NODE1, "off", "test", "ana"), cluster.known.state, cluster.known.view, 100);
    }

    @ParameterizedTest
    @ValueSource(strings = {SBD, ""})
    void sbdAndWatchdogsCannotSwitchOffANodeThatIsDown(String devices) {
        assertThat(refusal(withNode1Down(devices))).get().asString().contains("node1 is already down");
        assertThat(refusal(cluster(devices))).as("a member").isEmpty();
    }

    @Test
    void theLastVoterAdvisesAConfirmationIfItCannotFenceItsPeer() {
        OneOfTwo node = new OneOfTwo(NODE1, OneOfTwo.ON)
                .peerSets(NodeRecord.SHUTDOWN, "1")
                .after(5)
                .peerSets(TwoNodeMode.VOTE, TwoNodeMode.released(Members.life(Members.NODE2)))
                .see(false);
        assertThat(node.problems()).contains("systole fence off node2");

        node.tell(new Event.DeviceProved("power", true, false, new TreeSet<>(), "no response"))
                .after(3);

        assertThat(node.problems()).contains("systole fence confirm node2").doesNotContain("fence off");
    }

    @Test
    void aPowerDeviceCan() {
        assertThat(refusal(withNode1Down(SBD + CoordinatedCluster.DEVICE))).isEmpty();
    }
}
