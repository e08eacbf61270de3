package org.systole.core.fencing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.systole.api.agent.ResourceAgent.Parameter;
import org.systole.api.fencing.FencingDriver;
import org.systole.api.fencing.MailboxDriver;
import org.systole.api.model.NodeId;
import org.systole.api.process.Ticker;
import org.systole.core.fencing.config.FencingDevices;
import org.systole.core.model.Incarnation;
import org.systole.core.registry.Offers;
import org.systole.core.state.Fencing;
import org.systole.core.state.Fencing.Outcome;
import org.systole.core.state.FencingEffect;
import org.systole.core.state.FencingOrder;
import org.systole.core.state.operation.IntentId;

class FencingWorkerTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final FencingDevices.Device PDU = device("pdu", Map.of("dwell", "0.01"));
    private static final FencingDevices.Device PATIENT = device("pdu", Map.of("dwell", "3600"));
    private static final FencingDevices.Device OTHER = device("other", Map.of("dwell", "0.01"));

    private final Offers<FencingDriver> drivers = new Offers<>("Fencing driver", FencingDriver.TYPE);
    private final FencingWorker worker = new FencingWorker(drivers);
    private final Strip strip = new Strip();
    private volatile boolean mayCut = true;
    private volatile boolean maySwitchOn = true;
    private volatile boolean targetIsNeeded;
    private volatile boolean overtaken;
    private boolean alreadyOff;
    private final CompletableFuture<List<String>> finished = new CompletableFuture<>();
    private FencingEffect effect = FencingEffect.UNKNOWN;
    private final TreeSet<String> watched = new TreeSet<>(List.of("45fb", "77aa"));

    FencingWorkerTest() {
        drivers.add(strip, Map.of(FencingDriver.TYPE, "strip"));
    }

    @AfterEach
    void close() {
        worker.close();
    }

    /** Remembers what it was asked, and answers what it is told to. */
    private static final class Strip implements FencingDriver {
        private final List<String> asked = Collections.synchronizedList(new ArrayList<>());
        private final CountDownLatch monitored = new CountDownLatch(1);
        private final CountDownLatch silenced = new CountDownLatch(1);
        private final CountDownLatch interrupted = new CountDownLatch(1);
        private volatile PowerState afterOff = PowerState.OFF;
        private volatile String refuses = "";
        private volatile boolean monitorsHang;
        private volatile boolean silent;
        private volatile boolean metadataFailsOnce;
        private volatile Set<Trait> traits = Set.of();

        @Override
        public Metadata metadata() {
            if (metadataFailsOnce) {
                metadataFailsOnce = false;
                throw new IllegalStateException("not ready");
            }
            return new Metadata("test", List.of(Parameter.optional("name", "", "of the device")), traits);
        }

        @Override
        public Outcome fence(Request request) throws InterruptedException {
            String device = request.parameter("name");
            asked.add(device + " " + request.kind() + " " + String.join(",", request.plugs()));
            if (request.kind() == Kind.MONITOR && monitorsHang) {
                monitored.countDown();
                new CountDownLatch(1).await();
            }
            if (silent) {
                silenced.countDown();
                try {
                    new CountDownLatch(1).await();
                } finally {
                    interrupted.countDown();
                }
            }
            if (!request.parameter(MailboxDriver.ARMED).isEmpty()) {
                asked.add("watched " + request.parameter(MailboxDriver.ARMED));
            }
            if (device.equals(refuses)) {
                return new Outcome.Failed("refused", List.of());
            }
            TreeMap<String, PowerState> read = new TreeMap<>();
            request.plugs().forEach(p -> read.put(p, request.kind() == Kind.ON ? PowerState.ON : afterOff));
            return new Outcome.Confirmed(read, List.of());
        }
    }

    private Set<NodeId> readAsOff() {
        CompletableFuture<Set<NodeId>> off = new CompletableFuture<>();
        worker.readPower(
                PDU.id(),
                () -> Optional.of(PDU),
                List.of(new NodeId("node2"), new NodeId("node9")),
                read -> off.complete(read.off()));
        return off.join();
    }

    @Test
    void aNodeReadsAsOffOnlyIfAReadableDeviceSaysSoOfItsPlug() {
        assertThat(readAsOff()).containsExactly(new NodeId("node2"));
        assertThat(strip.asked).containsExactly("pdu STATUS 2");
        for (FencingDriver.PowerState state : List.of(FencingDriver.PowerState.ON, FencingDriver.PowerState.OTHER)) {
            strip.afterOff = state;
            assertThat(readAsOff()).isEmpty();
        }
        strip.afterOff = FencingDriver.PowerState.OFF;
        strip.refuses = "pdu";
        assertThat(readAsOff()).isEmpty();
        strip.refuses = "";
        strip.traits = Set.of(FencingDriver.Trait.CANNOT_BE_READ);
        assertThat(readAsOff()).isEmpty();
    }

    private static FencingDevices.Device device(String id, Map<String, String> parameters) {
        TreeMap<String, List<String>> plugs = new TreeMap<>(Map.of("node2", List.of("2"), "node3", List.of("3")));
        TreeMap<String, String> all = new TreeMap<>(parameters);
        all.put("name", id);
        return new FencingDevices.Device(id, "strip", all, plugs, new TreeSet<>());
    }

    private CompletableFuture<String> fence(String node, String how, FencingDevices.Device... devices) {
        Incarnation life = new Incarnation("uuid", "boot", 1);
        FencingOrder order = new FencingOrder(
                new NodeId(node),
                Optional.of(life),
                how,
                List.of(devices).stream().map(FencingDevices.Device::id).toList(),
                new NodeId("node1"),
                life,
                LIMIT.toMillis(),
                "a test",
                "tester",
                100,
                effect);
        Fencing attempt = new Fencing(new IntentId(1, 7), order, Outcome.PENDING, "", 0);
        FencingWorker.Orders orders = new FencingWorker.Orders() {
            @Override
            public boolean mayCut() {
                return mayCut;
            }

            @Override
            public boolean maySwitchOn() {
                return maySwitchOn;
            }

            @Override
            public boolean targetIsNeededForQuorum() {
                return targetIsNeeded;
            }

            @Override
            public boolean overtaken() {
                return overtaken;
            }
        };
        CompletableFuture<String> outcome = new CompletableFuture<>();
        worker.fence(
                new FencingWorker.Job(attempt, List.of(devices), watched, Duration.ZERO, orders),
                alreadyOff,
                (o, said) -> outcome.complete(o + ": " + said),
                () -> finished.complete(List.copyOf(strip.asked)));
        return outcome;
    }

    @Test
    void aTargetThatATakeoverSwitchedOffIsOnlySwitchedOn() {
        alreadyOff = true;

        assertThat(fence("node2", "reboot", PDU).join()).startsWith("CONFIRMED");
        assertThat(finished.join()).contains("pdu ON 2").doesNotContain("pdu OFF 2");
    }

    @Test
    void aFabricDeviceDoesNotExecuteAnOrderThatCountsAsAPowerCut() {
        strip.traits = Set.of(FencingDriver.Trait.UNFENCES);

        effect = FencingEffect.POWER_CUT;
        assertThat(fence("node2", "off", PDU).join())
                .startsWith("FAILED: not started")
                .contains("pdu");
        assertThat(strip.asked).isEmpty();

        effect = FencingEffect.ACCESS_CUT;
        assertThat(fence("node2", "off", PDU).join()).startsWith("CONFIRMED");
    }

    @Test
    void aPowerDeviceExecutesAnOrderThatCountsAsAPowerCut() {
        effect = FencingEffect.POWER_CUT;

        assertThat(fence("node2", "off", PDU).join()).startsWith("CONFIRMED");
    }

    @Test
    void aDriverWhoseMetadataThrowsFailsTheAttempt() {
        strip.traits = null;
        effect = FencingEffect.POWER_CUT;

        assertThat(fence("node2", "off", PDU))
                .succeedsWithin(Duration.ofSeconds(20))
                .asString()
                .startsWith("FAILED: not started")
                .contains("NullPointerException");
    }

    @Test
    void anOrderIsRefusedIfTheMetadataFailsOnlyWhileTheTraitsAreChecked() {
        strip.traits = Set.of(FencingDriver.Trait.UNFENCES, FencingDriver.Trait.ON_TARGET);

        strip.metadataFailsOnce = true;
        assertThat(fence("node2", "on", PDU).join()).startsWith("FAILED: not started");
        strip.metadataFailsOnce = true;
        effect = FencingEffect.POWER_CUT;
        assertThat(fence("node2", "off", PDU).join()).startsWith("FAILED: not started");

        assertThat(strip.asked).isEmpty();
    }

    @Test
    void aDriverThatUnfencesOnTheTargetIsNotRunForAnotherNode() {
        strip.traits = Set.of(FencingDriver.Trait.ON_TARGET);
        FencingDevices.Device disk = new FencingDevices.Device(
                "disk",
                "strip",
                new TreeMap<>(Map.of("name", "disk")),
                new TreeMap<>(Map.of("node1", List.of("1"), "node2", List.of("2"))),
                new TreeSet<>());

        assertThat(fence("node2", "on", disk).join()).startsWith("FAILED").endsWith("node2 must unfence itself");
        assertThat(strip.asked).isEmpty();
        assertThat(fence("node1", "on", disk).join()).startsWith("CONFIRMED");
    }

    private static String outcome(CompletableFuture<String> future) throws Exception {
        return future.get(60, TimeUnit.SECONDS);
    }

    @Test
    void aDeviceWithAParameterThatNobodyReadsIsNotAskedAnything() throws Exception {
        FencingDevices.Device misspelt = device("pdu", Map.of("nam", "7"));

        assertThat(worker.reach(misspelt, LIMIT).orElseThrow())
                .contains("parameter nam=7 is unknown to strip", "systole verify");
        assertThat(outcome(fence("node2", "off", misspelt))).startsWith("FAILED: the device was not contacted");
        assertThat(strip.asked).isEmpty();
    }

    @Test
    void aDeviceWhoseSecretIsMissingIsNotContacted() throws Exception {
        FencingDevices.Device device = device("pdu", Map.of("passwd", "lrm://"));

        assertThat(worker.reach(device, LIMIT).orElseThrow()).contains("systole secret set pdu passwd");
        assertThat(outcome(fence("node2", "off", device))).startsWith("FAILED: the device was not contacted");
        assertThat(strip.asked).isEmpty();
    }

    @Test
    void theDriverOfSbdAloneIsToldOnWhichDisksTheTargetIsWatched() throws Exception {
        FakeMailboxDriver sbd = new FakeMailboxDriver();
        drivers.add(sbd, Map.of(FencingDriver.TYPE, "fence_sbd"));
        FencingDevices.Device disk =
                new FencingDevices.Device("disk", "fence_sbd", PDU.parameters(), PDU.plugs(), PDU.banned());

        assertThat(outcome(fence("node2", "off", PDU))).startsWith("CONFIRMED");
        assertThat(outcome(fence("node2", "off", disk))).startsWith("CONFIRMED");

        assertThat(strip.asked).containsExactly("pdu OFF 2");
        assertThat(sbd.requests.get(0).parameters())
                .containsEntry(MailboxDriver.ARMED, "45fb 77aa")
                .containsEntry(MailboxDriver.REBOOT, "false");
    }

    @Test
    void aNodeThatAwaitsItsOwnResetFencesNobody() throws Exception {
        worker.disable();
        assertThat(outcome(fence("node2", "off", PDU))).startsWith("FAILED: not started");
        assertThat(strip.asked).isEmpty();
    }

    @Test
    void aRebootIsConfirmedWhenOffIsReadAndSwitchesOnAfterwards() throws Exception {
        assertThat(outcome(fence("node2", "reboot", PDU))).isEqualTo("CONFIRMED: read back: plug 2 is off");

        await().atMost(LIMIT).until(() -> strip.asked.size() == 2);
        assertThat(strip.asked).containsExactly("pdu OFF 2", "pdu ON 2");
    }

    @Test
    void aSecondNodeDoesNotWaitWhileTheFirstIsWithoutPower() throws Exception {
        assertThat(outcome(fence("node2", "reboot", PATIENT))).startsWith("CONFIRMED");
        assertThat(outcome(fence("node3", "reboot", PATIENT))).startsWith("CONFIRMED");

        assertThat(strip.asked).containsExactly("pdu OFF 2", "pdu OFF 3");
    }

    @Test
    void anythingButOffIsUnknownAndNothingIsSwitchedOn() throws Exception {
        strip.afterOff = FencingDriver.PowerState.OTHER;
        assertThat(outcome(fence("node2", "reboot", PDU))).startsWith("UNKNOWN");
        strip.afterOff = FencingDriver.PowerState.ON;
        assertThat(outcome(fence("node2", "reboot", PDU))).startsWith("UNKNOWN");

        assertThat(strip.asked).containsExactly("pdu OFF 2", "pdu OFF 2");
    }

    @Test
    void whatIsNoLongerWantedIsNotBegun() throws Exception {
        mayCut = false;
        assertThat(outcome(fence("node2", "reboot", PDU))).startsWith("FAILED: not started: no longer needed");
        overtaken = true;
        assertThat(outcome(fence("node2", "reboot", PDU)))
                .isEqualTo("FAILED: not started: superseded by a later attempt");

        assertThat(strip.asked).isEmpty();
    }

    /** A strip that was silent must not be told the order when it is back, long after a human settled the matter. */
    @Test
    void anOrderDiesWithItsRequest() throws Exception {
        strip.silent = true;
        CompletableFuture<String> outcome = fence("node2", "reboot", PDU);
        assertThat(strip.silenced.await(60, TimeUnit.SECONDS)).isTrue();

        mayCut = false;

        assertThat(strip.interrupted.await(60, TimeUnit.SECONDS)).isTrue();
        assertThat(outcome(outcome)).isEqualTo("UNKNOWN: cancelled: no longer needed");
    }

    @Test
    void aRebootThatHasEndedTheQuorumIsFinished() throws Exception {
        maySwitchOn = false;
        targetIsNeeded = true;

        fence("node2", "reboot", PDU).join();

        assertThat(finished.get(60, TimeUnit.SECONDS)).containsExactly("pdu OFF 2", "pdu ON 2");
    }

    @Test
    void aRefusedCommandToSwitchOnIsRepeated() throws Exception {
        alreadyOff = true;
        strip.refuses = "pdu";

        fence("node2", "reboot", PDU).join();

        assertThat(finished.get(60, TimeUnit.SECONDS))
                .filteredOn("pdu ON 2"::equals)
                .hasSizeGreaterThan(2);
    }

    @Test
    void aLaterAttemptHasTheSayOnSwitchingOn() throws Exception {
        maySwitchOn = false;
        assertThat(outcome(fence("node2", "reboot", PDU))).startsWith("CONFIRMED");
        overtaken = true;
        maySwitchOn = true;

        assertThat(outcome(fence("node3", "off", PDU))).startsWith("CONFIRMED");
        assertThat(strip.asked).containsExactly("pdu OFF 2", "pdu OFF 3");
    }

    @Test
    void allDevicesOfALevelAreOffBeforeAnyIsOnAgain() throws Exception {
        assertThat(outcome(fence("node2", "reboot", PDU, OTHER)))
                .isEqualTo("CONFIRMED: pdu: read back: plug 2 is off; other: read back: plug 2 is off");

        await().atMost(LIMIT).until(() -> strip.asked.size() == 4);
        assertThat(strip.asked.subList(0, 2)).containsExactlyInAnyOrder("pdu OFF 2", "other OFF 2");
        assertThat(strip.asked.subList(2, 4)).containsExactlyInAnyOrder("pdu ON 2", "other ON 2");
    }

    @Test
    void whatOneDeviceOfTwoConfirmsIsUnknown() throws Exception {
        strip.refuses = "other";

        assertThat(outcome(fence("node2", "reboot", PDU, OTHER)))
                .isEqualTo("UNKNOWN: pdu: read back: plug 2 is off; other: refused");
        assertThat(strip.asked).containsExactlyInAnyOrder("pdu OFF 2", "other OFF 2", "other OFF 2");
    }

    @Test
    void switchesANodeOnAndReadsThatBack() throws Exception {
        assertThat(outcome(fence("node2", "on", PDU))).isEqualTo("CONFIRMED: read back: plug 2 is on");
    }

    @Test
    void leavesANodeOffWhereTheDeviceSaysSo() throws Exception {
        FencingDevices.Device off = device("pdu", Map.of("dwell", "0", "pcmk_reboot_action", "off"));

        assertThat(outcome(fence("node2", "reboot", off, OTHER))).startsWith("CONFIRMED");
        await().atMost(LIMIT).until(() -> strip.asked.size() == 3);
        assertThat(strip.asked.get(2)).isEqualTo("other ON 2");
    }

    @Test
    void fencingDoesNotWaitForALookAtTheDevice() throws Exception {
        strip.monitorsHang = true;
        CompletableFuture<Optional<String>> look = CompletableFuture.supplyAsync(
                () -> worker.reach(PDU, LIMIT.multipliedBy(10)),
                Thread.ofPlatform().daemon()::start);
        assertThat(strip.monitored.await(60, TimeUnit.SECONDS)).isTrue();

        assertThat(outcome(fence("node2", "off", PDU))).startsWith("CONFIRMED");
        assertThat(look.get(60, TimeUnit.SECONDS))
                .as("no failure of the device")
                .isEmpty();
    }

    @Test
    void aDeviceWithoutAPlugForTheTargetIsNotAsked() throws Exception {
        assertThat(outcome(fence("node4", "off", PDU))).startsWith("FAILED").contains("has no plug for node4");
        assertThat(strip.asked).isEmpty();
    }

    @Test
    void aDriverIsWaitedForAsLongAsItAsks() throws Exception {
        drivers.add(
                new FencingDriver() {
                    @Override
                    public Metadata metadata() {
                        return strip.metadata();
                    }

                    @Override
                    public Duration timeLimit(Request request) {
                        return LIMIT;
                    }

                    @Override
                    public Outcome fence(Request request) throws InterruptedException {
                        Ticker.system().pause(Duration.ofMillis(300));
                        return strip.fence(request);
                    }
                },
                Map.of(FencingDriver.TYPE, "slow"));
        FencingDevices.Device slow = new FencingDevices.Device(
                "slow",
                "slow",
                new TreeMap<>(Map.of("name", "slow", "pcmk_off_timeout", "1ms")),
                PDU.plugs(),
                PDU.banned());

        assertThat(outcome(fence("node2", "off", slow))).startsWith("CONFIRMED");
    }

    @Test
    void aDeviceTakesAsManyCommandsAtOnceAsConfigured() throws Exception {
        FencingDevices.Device two = device("pdu", Map.of("pcmk_action_limit", "2"));
        strip.silent = true;
        CompletableFuture<String> first = fence("node2", "off", two);
        CompletableFuture<String> second = fence("node3", "off", two);

        await().atMost(Duration.ofSeconds(30)).until(() -> strip.asked.size() == 2);
        mayCut = false;
        assertThat(List.of(outcome(first), outcome(second))).allMatch(said -> said.startsWith("UNKNOWN"));
    }

    @Test
    void aFailedHeuristicKeepsTheOtherDevicesFromSwitching() throws Exception {
        Strip heuristic = new Strip();
        heuristic.refuses = "ping";
        drivers.add(heuristic, Map.of(FencingDriver.TYPE, "fence_heuristics_ping"));
        FencingDevices.Device ping = new FencingDevices.Device(
                "ping", "fence_heuristics_ping", new TreeMap<>(Map.of("name", "ping")), PDU.plugs(), new TreeSet<>());

        assertThat(fence("node2", "off", ping, PDU).get()).startsWith("FAILED").contains("ping");
        assertThat(strip.asked).isEmpty();

        heuristic.refuses = "";
        assertThat(fence("node2", "off", ping, PDU).get()).startsWith("CONFIRMED");
        assertThat(strip.asked).contains("pdu OFF 2");
    }
}
