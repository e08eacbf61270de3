package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.Members.NODE1;
import static org.systole.core.controller.Members.NODE2;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.systole.api.model.ResourceId;
import org.systole.core.request.Verb;
import org.systole.core.state.Entry;
import org.systole.core.state.Life;

class HeldFencingsTest {
    private static final String WEB_ON =
            "<constraints><rsc_location id='l' rsc='web' node='%s' score='9'/></constraints>";

    private final CoordinatedCluster cluster = new CoordinatedCluster(resources("") + WEB_ON.formatted(NODE2)).settle();

    private static String resources(String more) {
        return "<resources>" + CoordinatedCluster.DEVICE + CoordinatedCluster.service("web") + more + "</resources>";
    }

    /** Of three nodes one is fenced, and then a stop fails on node2. */
    private void trip() {
        cluster.cutOff(NODE1).confirmFencings();
        cluster.failOnce.add("stop web on node2");
        cluster.replace(WEB_ON.formatted(Members.SELF));
    }

    @Test
    void theNodeStaysOnlineAndNeedsNoFencingOnceItsStopSucceeds() {
        trip();
        assertThat(cluster.state().node(NODE2).online()).isTrue();
        assertThat(cluster.running()).containsExactly("web on node2");
        assertThat(cluster.problems())
                .anyMatch(text -> text.matches("node2 is online, with fencing pending: .*web.*circuit breaker.*"));

        cluster.members.apply(new Entry.CleanUp(new ResourceId("web"), Optional.empty(), 100));

        assertThat(cluster.settle().running()).containsExactly("web on node3");
        assertThat(cluster.problems()).isEmpty();
        assertThat(cluster.after(700).fencings()).isEmpty();
    }

    @Test
    void theNodeBlocksOnlyWhatItMayBeRunning() {
        String disabled =
                "<primitive id='db' class='ocf' provider='x' type='Y'><meta_attributes id='m'><nvpair id='r' name='target-role' value='Stopped'/></meta_attributes></primitive>";
        cluster.replace(resources(disabled));
        trip();

        cluster.replace(resources(disabled.replace("Stopped", "Started")));

        assertThat(cluster.running()).containsExactly("db on node3", "web on node2");
    }

    @Test
    void theNodeIsFencedAfterTenMinutes() {
        trip();
        assertThat(cluster.after(590).fencings()).isEmpty();
        assertThat(cluster.after(20).fencings()).hasSize(1);
    }

    @Test
    void theNodeIsFencedAfterARelease() {
        trip();
        cluster.members.apply(new Entry.ReleaseBrake("root", "checked", 100));
        assertThat(cluster.settle().fencings()).hasSize(1);
    }

    @Test
    void aRequestedFencingIsNotHeldAndANodeThatIsHeardCannotBeConfirmedDown() {
        trip();
        cluster.members.apply(new Entry.FenceRequest(NODE2, "off", "root", "test", 100));
        assertThat(cluster.settle().fencings()).hasSize(1);

        new Requests(cluster.members.known).asked(1, new Verb.ConfirmDown(NODE2, "root"));

        assertThat(cluster.members.effects()).singleElement().asString().contains("Refused", "still communicating");
        assertThat(cluster.state().node(NODE2).life()).isEqualTo(Life.UNCLEAN);
    }
}
