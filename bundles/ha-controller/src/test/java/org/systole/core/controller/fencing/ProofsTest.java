package org.systole.core.controller.fencing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.core.controller.Members;
import org.systole.core.controller.event.Effect;
import org.systole.core.controller.event.Event;
import org.systole.core.state.DeviceReport;
import org.systole.core.state.Entry;
import org.systole.core.state.NodeRecord;

class ProofsTest {
    private static final NodeId NODE4 = new NodeId("node4");

    private final Members cluster = new Members(
            "<crm_config/><resources><primitive id='power' class='stonith' type='strip'/>"
                    + "<primitive id='door' class='stonith' type='door'><instance_attributes id='a'>"
                    + "<nvpair id='h' name='pcmk_host_list' value='node1'/></instance_attributes></primitive>"
                    + "</resources>",
            "stonith:strip");
    private final Proofs proofs = new Proofs(cluster.known);

    private List<Effect> at(long millis) {
        cluster.known.nowMillis = millis;
        cluster.known.wallSeconds = 100 + millis / 1000;
        proofs.decide();
        return cluster.effects().stream()
                .filter(e -> e instanceof Effect.ProveDevice)
                .toList();
    }

    private void found(boolean ok) {
        proofs.proved(new Event.DeviceProved("power", true, ok, new TreeSet<>(Members.NODES), "said"));
    }

    private List<DeviceReport> reports() {
        return cluster.known.state.fencing().reports().all();
    }

    @Test
    void looksInItsTurnAtTheDevicesItCanDriveAndSaysWhatItFound() {
        assertThat(at(0)).isEmpty();
        assertThat(at(8_999)).as("the turn of the third node").isEmpty();
        assertThat(at(9_000)).containsExactly(new Effect.ProveDevice("power", new TreeSet<>(Members.NODES)));
        assertThat(at(9_100)).as("under way").isEmpty();

        found(true);
        at(9_200);

        assertThat(reports()).singleElement().satisfies(r -> {
            assertThat(r.node()).isEqualTo(Members.SELF);
            assertThat(r.ok()).isTrue();
            assertThat(r.nodes()).containsExactlyElementsOf(Members.NODES);
        });
        assertThat(at(10_000)).isEmpty();
    }

    @Test
    void aBadFindIsLookedAtAgainSoonAndAGoodOneAfterAnHour() {
        at(0);
        at(9_000);
        found(false);
        at(9_200);
        assertThat(at(68_000)).isEmpty();
        assertThat(at(70_000)).hasSize(1);
        found(true);
        at(70_100);
        assertThat(at(3_600_000)).isEmpty();
        assertThat(at(3_671_000)).hasSize(1);
    }

    @Test
    void aChangedDeviceIsCheckedAgainWithinSeconds() {
        at(0);
        at(9_000);
        found(true);
        at(9_200);
        proofs.deviceChanged("power");
        assertThat(at(13_000)).as("a flapping disk must not fill the log").isEmpty();
        assertThat(at(14_000)).hasSize(1);

        cluster.known.nowMillis = 14_100;
        proofs.deviceChanged("power");
        found(true);
        assertThat(at(19_000)).as("the check began before the change").hasSize(1);
        proofs.proved(new Event.DeviceProved("power", false, false, new TreeSet<>(), ""));
        assertThat(at(24_000)).as("the check was not made").hasSize(1);
        found(false);
        assertThat(at(40_000)).isEmpty();
        assertThat(reports()).singleElement().matches(report -> !report.ok());
    }

    /** fence_scsi fails its monitor until the node has registered a key. */
    @Test
    void aCheckThatFailedBeforeTheNodeWasUnfencedIsRepeatedOnce() {
        at(0);
        at(9_000);
        found(false);
        assertThat(at(9_200)).isEmpty();

        cluster.apply(new Entry.SetAttribute(Members.SELF, NodeRecord.UNFENCED, Optional.of("112"), 112));
        assertThat(at(12_000)).as("within the same second").isEmpty();
        assertThat(at(13_000)).hasSize(1);
        found(false);
        assertThat(at(15_000)).isEmpty();
    }

    @Test
    void looksAtOnceWhenAnOperatorAsks() {
        at(0);
        at(9_000);
        found(true);
        at(9_200);
        cluster.apply(new Entry.ProveDevices(200));
        assertThat(at(9_300)).isEmpty();

        assertThat(at(106_000)).as("the turn of the third node").hasSize(1);
    }

    @Test
    void nobodyLooksWhileANodeIsToBeFenced() {
        at(0);
        cluster.lost(Members.NODE1);

        assertThat(at(9_000)).isEmpty();
    }

    @Test
    void aDeviceThatListsItsNodesIsCheckedOnceMoreWhenANodeIsAdded() {
        addNodeAfterCheck();

        assertThat(at(20_000)).isEmpty();
        assertThat(at(25_000)).as("the turn of the third node").isEmpty();
        assertThat(at(27_000))
                .containsExactly(new Effect.ProveDevice(
                        "power", cluster.known.state.nodes().keySet()));
        found(true);
        assertThat(at(100_000)).as("the device does not list it").isEmpty();
    }

    @Test
    void anUncleanNodeThatNoDeviceListsDoesNotStopTheChecks() {
        addNodeAfterCheck();
        cluster.apply(new Entry.Joined(1, NODE4, Members.life(NODE4), 110));
        cluster.lost(NODE4);

        at(20_000);

        assertThat(at(27_000)).hasSize(1);
    }

    private void addNodeAfterCheck() {
        at(0);
        at(9_000);
        found(true);
        at(9_200);
        cluster.apply(new Entry.AddNode(NODE4, List.of(), false, "root", "test", 110));
    }

    @Test
    void manyDevicesAreCheckedAFewAtATimeAndFailingOnesStarveNoOther() {
        int count = 3 * Proofs.CONCURRENT_CHECKS;
        Members large = new Members(
                IntStream.range(0, count)
                        .mapToObj("<primitive id='ipmi%d' class='stonith' type='strip'/>"::formatted)
                        .collect(Collectors.joining("", "<crm_config/><resources>", "</resources>")),
                "stonith:strip");
        Proofs checks = new Proofs(large.known);
        checks.decide();
        List<String> checked = new ArrayList<>();

        for (int round = 1; round <= 3; round++) {
            large.known.nowMillis = round * 100_000L;
            large.known.wallSeconds = 100 + round * 100L;
            checks.decide();
            checks.decide();
            List<String> started = large.effects().stream()
                    .filter(Effect.ProveDevice.class::isInstance)
                    .map(effect -> ((Effect.ProveDevice) effect).device())
                    .toList();
            assertThat(started).hasSize(Proofs.CONCURRENT_CHECKS);
            started.forEach(id -> checks.proved(new Event.DeviceProved(id, true, false, new TreeSet<>(), "timed out")));
            checked.addAll(started);
        }

        assertThat(checked).doesNotHaveDuplicates();
    }

    @Test
    void whatWasNotLookedAtIsNoFind() {
        at(0);
        at(9_000);
        proofs.proved(new Event.DeviceProved("power", false, false, new TreeSet<>(), ""));

        assertThat(at(9_100)).hasSize(1);
        assertThat(reports()).isEmpty();
    }
}
