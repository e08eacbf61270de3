package org.systole.core.controller.fencing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.controller.CoordinatedCluster;
import org.systole.core.controller.Members;
import org.systole.core.controller.event.Effect;
import org.systole.core.controller.event.Event;
import org.systole.core.state.ClusterState;
import org.systole.core.state.DeviceReport;
import org.systole.core.state.Entry;
import org.systole.core.state.Fencing;
import org.systole.core.state.FencingOrder;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.operation.IntentId;
import org.systole.core.state.operation.OperationRecord.Ended;

class ProofsTest {
    private static final NodeId NODE4 = new NodeId("node4");

    private static final String DEVICES = "<resources><primitive id='power' class='stonith' type='strip'/>"
            + "<primitive id='door' class='stonith' type='door'><instance_attributes id='a'>"
            + "<nvpair id='h' name='pcmk_host_list' value='node1'/></instance_attributes></primitive></resources>";

    private Members cluster = new Members("<crm_config/>" + DEVICES, "stonith:strip");
    private Proofs proofs = new Proofs(cluster.known);

    private void withoutRoutineChecks() {
        cluster = new Members(CoordinatedCluster.options("stonith-enabled=false") + DEVICES, "stonith:strip");
        proofs = new Proofs(cluster.known);
    }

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

    private void checked() {
        at(0);
        at(9_000);
        found(true);
        at(9_200);
    }

    private void reportedBy(NodeId node, boolean ok) {
        DeviceReport report =
                new DeviceReport("power", node, reports().getLast().digest(), ok, new TreeSet<>(), "", 100);
        cluster.apply(new Entry.DevicesProved(node, Members.life(node), List.of(report), 100));
    }

    private void operationEnded(String operation, int rc) {
        proofs.operationEnded(
                new ResourceId("power"), operation, new Event.Execution(false, Ended.DONE, rc, "no route", 1));
    }

    @Test
    void aRoutineCheckIsRecordedOnlyIfItsResultIsNew() {
        checked();
        List<DeviceReport> first = reports();
        int checks = 0;
        for (long second = 10; second < 460; second++) {
            if (!at(second * 1000).isEmpty()) {
                checks++;
                found(true);
            }
        }
        assertThat(checks).isEqualTo(10);
        assertThat(reports()).isEqualTo(first);

        assertThat(at(505_000)).hasSize(1);
        found(false);
        at(505_100);
        assertThat(reports()).singleElement().matches(report -> !report.ok());
        assertThat(at(511_000)).as("the device may have been busy").hasSize(1);
    }

    @Test
    void twoNodesAreEnoughForTheRoutineChecksOfADevice() {
        checked();
        reportedBy(Members.NODE1, true);
        reportedBy(Members.NODE2, true);
        assertThat(at(100_000)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"start", "monitor"})
    void aFailedOperationCountsAtOnceAndALaterSuccessEndsThat(String operation) {
        checked();
        operationEnded(operation, 1);
        at(12_000);
        assertThat(reports())
                .singleElement()
                .matches(report -> !report.ok() && report.said().equals("its " + operation + " failed: no route"));
        assertThat(at(14_000)).hasSize(1);
        found(false);
        operationEnded(operation, 1);
        assertThat(at(20_000)).as("no news").isEmpty();

        operationEnded(operation, 0);
        assertThat(at(21_000)).hasSize(1);
        found(true);
        at(24_000);
        assertThat(reports()).singleElement().matches(DeviceReport::ok);
    }

    private void change(String what) {
        if (what.equals("request")) {
            cluster.apply(new Entry.ProveDevices(cluster.known.at()));
        } else {
            ClusterState state = cluster.known.state;
            cluster.known.state =
                    state.withSecrets(state.secrets().with(new ResourceId("power"), "password", Optional.of("new")));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"request", "secret"})
    void aCheckThatBeganBeforeARequestOrANewSecretIsRepeated(String what) {
        at(0);
        assertThat(at(9_000)).hasSize(1);
        at(10_000);
        change(what);
        at(11_000);

        found(false);

        assertThat(at(12_000)).hasSize(1);
        assertThat(reports()).isEmpty();
        found(true);
        at(13_000);
        assertThat(reports()).singleElement().matches(DeviceReport::ok);
    }

    @ParameterizedTest
    @ValueSource(strings = {"request", "secret"})
    void aStartThatBeganBeforeARequestOrANewSecretFailsNoCheck(String what) {
        checked();
        at(20_000);
        change(what);
        at(21_000);

        proofs.operationEnded(
                new ResourceId("power"), "start", new Event.Execution(false, Ended.DONE, 1, "wrong password", 5000));

        assertThat(at(22_000)).hasSize(1);
        assertThat(reports()).allMatch(DeviceReport::ok);
    }

    @ParameterizedTest
    @CsvSource({"no route, false", "not started: superseded by a later attempt, true"})
    void aFailedAttemptCountsIfItHasReachedTheDriver(String said, boolean ok) {
        checked();
        FencingOrder order = new FencingOrder(
                Members.NODE1,
                Optional.of(Members.life(Members.NODE1)),
                "off",
                List.of("power"),
                Members.SELF,
                Members.life(Members.SELF),
                1000,
                "a test",
                "tester",
                100);
        Fencing attempt = Fencing.pending(new IntentId(1, 7), order);
        cluster.known.state =
                cluster.known.state.withFencing(cluster.known.state.fencing().begun(attempt));

        proofs.attemptEnded(new Event.FencingEnded(attempt, Fencing.Outcome.FAILED, said));
        at(12_000);

        assertThat(reports()).singleElement().matches(report -> report.ok() == ok);
    }

    @Test
    void aChangeOfAnotherNodesResultCausesOneCheck() {
        checked();
        reportedBy(Members.NODE1, true);
        reportedBy(Members.NODE2, true);
        at(10_000);
        reportedBy(Members.NODE1, false);
        at(11_000);
        assertThat(at(18_000)).hasSize(1);
        found(true);
        reportedBy(Members.NODE1, true);
        at(19_000);
        assertThat(at(30_000)).as("they agree").isEmpty();
    }

    @Test
    void onlyARunningNodeIsRecordedAsReadOff() {
        at(0);
        cluster.see(List.of(Members.NODE2, Members.SELF));
        at(9_000);
        TreeSet<NodeId> off = new TreeSet<>(List.of(Members.NODE1, Members.NODE2));
        proofs.proved(new Event.DeviceProved("power", true, true, new TreeSet<>(Members.NODES), "", off));
        at(9_200);
        assertThat(reports().getFirst().readAsOff()).containsExactly(Members.NODE2);
        assertThat(at(15_000)).isEmpty();

        cluster.see(List.of(Members.NODE1, Members.SELF));
        assertThat(at(16_000)).as("it has really lost power").hasSize(1);
    }

    @Test
    void aBadFindIsLookedAtAgainSoonAndAGoodOneIsRecordedAgainAfterAnHour() {
        at(0);
        at(9_000);
        found(false);
        at(9_200);
        assertThat(at(68_000)).isEmpty();
        assertThat(at(70_000)).hasSize(1);
        found(true);
        at(70_100);
        assertThat(at(3_671_000)).hasSize(1);
        found(true);
        at(3_671_100);
        assertThat(reports().getFirst().at()).isGreaterThan(3700);
    }

    @Test
    void aChangedDeviceIsCheckedAgainWithinSeconds() {
        withoutRoutineChecks();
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
        withoutRoutineChecks();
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
        withoutRoutineChecks();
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
