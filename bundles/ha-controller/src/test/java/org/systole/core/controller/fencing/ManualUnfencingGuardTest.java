package org.systole.core.controller.fencing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.CoordinatedCluster.options;
import static org.systole.core.controller.Members.NODE1;
import static org.systole.core.controller.Members.NODE2;
import static org.systole.core.controller.Members.NODES;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.api.fencing.FencingDriver.Trait;
import org.systole.api.model.NodeId;
import org.systole.core.controller.CoordinatedCluster;
import org.systole.core.controller.Members;
import org.systole.core.model.Incarnation;
import org.systole.core.request.Verb;
import org.systole.core.state.Capabilities;
import org.systole.core.state.Entry;
import org.systole.core.state.LogLevel;

class ManualUnfencingGuardTest {
    private static final String FABRIC = Capabilities.word(Trait.OFF_ONLY, "z");
    private static final String WITH_POWER = "<fencing-topology>"
            + "<fencing-level id='f' target='node1' index='1' devices='power,strip'/></fencing-topology>";

    private static CoordinatedCluster cluster(String trait, String topology) {
        String strip = topology.isEmpty() ? "" : "<primitive id='strip' class='stonith' type='p'/>";
        CoordinatedCluster cluster = new CoordinatedCluster(options() + "<resources>" + CoordinatedCluster.DEVICE
                + strip + CoordinatedCluster.service("web") + "</resources>"
                + "<constraints><rsc_location id='l' rsc='web' node='node1' score='10'/></constraints>" + topology);
        NODES.forEach(node -> cluster.offers(node, LogLevel.NEWEST, trait, "stonith:p"));
        assertThat(cluster.confirmFencings().running()).contains("web on node1");
        return cluster;
    }

    private static CoordinatedCluster fenced(String trait, String topology) {
        CoordinatedCluster cluster = cluster(trait, topology).cutOff(NODE1).confirmFencings();
        assertThat(cluster.state().node(NODE1).fenced()).isTrue();
        return cluster;
    }

    private static Optional<String> unfence(CoordinatedCluster cluster, NodeId node, boolean rebooted) {
        return new ManualUnfencingGuard(cluster.members.known).refusal(new Verb.Fence(node, "on", "", "", 0, rebooted));
    }

    @ParameterizedTest
    @ValueSource(strings = {"systole:off-only:", "systole:unfences:", "systole:on-target:"})
    void anUnreachableNodeGetsItsAccessBackOnlyIfTheOperatorConfirmsAReboot(String trait) {
        CoordinatedCluster cluster = fenced(trait + "z", "");

        assertThat(unfence(cluster, NODE1, false)).get().asString().endsWith("systole fence on node1 --rebooted");
        assertThat(unfence(cluster, NODE1, true)).isEmpty();
        assertThat(unfence(cluster, NODE2, false)).isEmpty();
    }

    @Test
    void aConfirmationDoesNotCountForANodeThatIsSeenInTheFencedBoot() {
        CoordinatedCluster cluster = fenced(FABRIC, "");
        cluster.members.see(NODES);

        assertThat(unfence(cluster, NODE1, true)).get().asString().contains("has not rebooted");
    }

    @Test
    void aPowerDeviceSwitchesANodeOnWithoutAConfirmation() {
        assertThat(unfence(fenced("ocf:x:Z", ""), NODE1, false)).isEmpty();
    }

    @Test
    void aFencingThatAlsoCutThePowerNeedsNoConfirmation() {
        CoordinatedCluster cluster = fenced(FABRIC, WITH_POWER);
        assertThat(unfence(cluster, NODE1, false)).isEmpty();

        assertThat(unfence(cluster.clearFencingHistory(), NODE1, false)).isEmpty();
    }

    @Test
    void aFabricFencingCountsAlthoughNoNodeReportsTheDriversTraitsAnyMore() {
        CoordinatedCluster cluster = fenced(FABRIC, "");
        List.of(NODE2, Members.SELF).forEach(node -> cluster.offers(node, LogLevel.NEWEST));

        assertThat(unfence(cluster, NODE1, false)).get().asString().endsWith("--rebooted");
    }

    @Test
    void aNodeThatWasConfirmedDownNeedsNoSecondConfirmation() {
        CoordinatedCluster cluster = cluster(FABRIC, "").cutOff(NODE1);
        cluster.members.apply(new Entry.ConfirmDown(NODE1, "root", 100));

        assertThat(unfence(cluster, NODE1, false)).isEmpty();
    }

    @Test
    void aMemberThatWasNotProbedYetIsNotUnfenced() {
        CoordinatedCluster cluster = fenced(FABRIC, "");
        cluster.members.apply(
                new Entry.Joined(1, NODE1, new Incarnation(Members.life(NODE1).uuid(), "boot2", 2), 100));

        assertThat(unfence(cluster, NODE1, false)).get().asString().contains("probes");
    }
}
