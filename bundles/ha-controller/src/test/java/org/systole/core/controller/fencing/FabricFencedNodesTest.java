package org.systole.core.controller.fencing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.CoordinatedCluster.options;
import static org.systole.core.controller.Members.NODE1;
import static org.systole.core.controller.Members.NODES;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.systole.api.fencing.FencingDriver.Trait;
import org.systole.cib.change.NodesChange;
import org.systole.core.controller.CoordinatedCluster;
import org.systole.core.controller.Members;
import org.systole.core.controller.Requests;
import org.systole.core.model.Incarnation;
import org.systole.core.request.Verb;
import org.systole.core.state.Capabilities;
import org.systole.core.state.Entry;
import org.systole.core.state.FencingEffect;
import org.systole.core.state.LogLevel;
import org.systole.core.state.codec.StateCodec;

class FabricFencedNodesTest {
    private static final String CONFIGURATION =
            options() + "<resources>" + CoordinatedCluster.DEVICE + CoordinatedCluster.service("web") + "</resources>";
    private static final Incarnation CLONE = new Incarnation("another uuid", "boot2", 2);

    private static CoordinatedCluster fenced(String trait) {
        CoordinatedCluster cluster = new CoordinatedCluster(CONFIGURATION);
        NODES.forEach(node -> cluster.offers(node, LogLevel.NEWEST, trait));
        cluster.confirmFencings().cutOff(NODE1).confirmFencings();
        assertThat(cluster.state().node(NODE1).fenced()).isTrue();
        cluster.operations.clear();
        return cluster;
    }

    private static CoordinatedCluster fencedByFabric() {
        return fenced(Capabilities.word(Trait.UNFENCES, "z"));
    }

    @Test
    void anotherMachineIsNotUnfencedUntilTheFencedOneIsConfirmedDown() {
        CoordinatedCluster cluster = fencedByFabric();

        cluster.members.see(NODE1, CLONE);

        assertThat(cluster.settle().state().node(NODE1).online()).isFalse();
        assertThat(cluster.operations).isEmpty();
        assertThat(cluster.problems()).singleElement().asString().endsWith("systole fence confirm node1");

        cluster.members.apply(new Entry.ConfirmDown(NODE1, "root", 100));

        assertThat(cluster.settle().state().node(NODE1).isLiving(CLONE)).isTrue();
    }

    @Test
    void theFencedMachineJoinsAfterAReboot() {
        CoordinatedCluster cluster = fencedByFabric();

        cluster.members.see(NODE1, new Incarnation(Members.life(NODE1).uuid(), "boot2", 2));

        assertThat(cluster.settle().state().node(NODE1).online()).isTrue();
    }

    @Test
    void anotherMachineJoinsAfterPowerFencing() {
        CoordinatedCluster cluster = fenced("ocf:x:Z").clearFencingHistory();

        cluster.members.see(NODE1, CLONE);

        assertThat(cluster.settle().state().node(NODE1).isLiving(CLONE)).isTrue();
    }

    @Test
    void replacingTheFabricDeviceDoesNotReleaseTheName() {
        CoordinatedCluster cluster = fencedByFabric();
        cluster.replace("<resources>" + CoordinatedCluster.DEVICE.replace("type='z'", "type='p'")
                + CoordinatedCluster.service("web") + "</resources>");
        assertThat(cluster.state().configuration().toString()).contains("type=\"p\"");

        cluster.members.see(NODE1, CLONE);

        assertThat(cluster.settle().state().node(NODE1).online()).isFalse();
    }

    @Test
    void losingTheDriverDoesNotReleaseTheName() {
        CoordinatedCluster cluster = fencedByFabric();
        List.of(Members.NODE2, Members.SELF).forEach(node -> cluster.offers(node, LogLevel.NEWEST));

        cluster.members.see(NODE1, CLONE);

        assertThat(cluster.settle().state().node(NODE1).online()).isFalse();
    }

    @Test
    void aNodeThatWasFencedBeforeItFirstJoinedNeedsAConfirmation() {
        CoordinatedCluster cluster = new CoordinatedCluster(CONFIGURATION, List.of(Members.NODE2, Members.SELF));
        List.of(Members.NODE2, Members.SELF)
                .forEach(node -> cluster.offers(node, LogLevel.NEWEST, Capabilities.word(Trait.UNFENCES, "z")));
        assertThat(cluster.confirmFencings()
                        .after(600)
                        .confirmFencings()
                        .state()
                        .node(NODE1)
                        .fenced())
                .isTrue();

        cluster.members.see(NODE1, CLONE);

        assertThat(cluster.settle().state().node(NODE1).online()).isFalse();
        assertThat(cluster.problems()).singleElement().asString().endsWith("systole fence confirm node1");

        cluster.members.apply(new Entry.ConfirmDown(NODE1, "root", 700));

        assertThat(cluster.settle().state().node(NODE1).isLiving(CLONE)).isTrue();
    }

    @Test
    void theNodeIsNeitherRemovedNorReplaced() {
        Members members = fencedByFabric().members;
        NodesChange replace = new NodesChange.Replace(NODE1, NODE1, List.of("192.0.2.9"), false);

        for (Verb verb :
                List.of(new Verb.RemoveNode(NODE1, "root", "test"), new Verb.ChangeNodes(replace, "root", "test"))) {
            new Requests(members.known).asked(1, verb);

            assertThat(members.effects()).singleElement().asString().contains("systole fence confirm node1");
        }
    }

    private static CoordinatedCluster fencedByUnknownAgent() {
        CoordinatedCluster cluster = new CoordinatedCluster(CONFIGURATION.replace("type='z'", "type='fence_site'"));
        NODES.forEach(node -> cluster.offers(node, LogLevel.NEWEST, "stonith:fence_site"));
        return cluster.confirmFencings().cutOff(NODE1).confirmFencings();
    }

    @Test
    void anAgentOfUnknownKindDoesNotHoldTheNameButGuardsTheUnfencing() {
        CoordinatedCluster cluster = fencedByUnknownAgent();
        byte[] snapshot = StateCodec.encode(cluster.state());

        assertThat(StateCodec.decode(snapshot).node(NODE1).fencingEffect()).isEqualTo(FencingEffect.UNDECLARED);
        assertThat(new String(snapshot, StandardCharsets.UTF_8))
                .as("version 0.2.0 refuses an unknown effect")
                .doesNotContain("UNDECLARED");
        assertThat(new ManualUnfencingGuard(cluster.members.known).refusal(new Verb.Fence(NODE1, "on", "", "")))
                .get()
                .asString()
                .contains("--rebooted");
        cluster.members.see(NODE1, CLONE);
        assertThat(cluster.settle().state().node(NODE1).isLiving(CLONE)).isTrue();
    }

    @Test
    void anAgentOfUnknownKindHoldsTheNameIfAnotherMachineWouldBeUnfenced() {
        CoordinatedCluster cluster = fencedByUnknownAgent();
        cluster.offers(
                Members.SELF, LogLevel.NEWEST, "stonith:fence_site", Capabilities.word(Trait.UNFENCES, "fence_site"));

        cluster.members.see(NODE1, CLONE);

        assertThat(cluster.settle().state().node(NODE1).online()).isFalse();
    }
}
