package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.systole.core.controller.Members.NODE1;
import static org.systole.core.controller.Members.NODE2;
import static org.systole.core.controller.Members.SELF;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.api.fencing.FencingDriver;
import org.systole.api.fencing.FencingDriver.Kind;
import org.systole.api.fencing.FencingDriver.Request;
import org.systole.api.fencing.FencingDriver.Trait;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.controller.fencing.FencingDecisions;
import org.systole.core.controller.fencing.ManualUnfencingGuard;
import org.systole.core.controller.fencing.Unfencing;
import org.systole.core.fencing.FencingWorker;
import org.systole.core.fencing.config.FencingDeviceCache;
import org.systole.core.fencing.config.FencingDevices;
import org.systole.core.model.Incarnation;
import org.systole.core.registry.Offers;
import org.systole.core.request.Verb;
import org.systole.core.state.Entry;
import org.systole.core.state.Fencing;
import org.systole.core.state.FencingEffect;
import org.systole.core.state.LogLevel;
import org.systole.core.state.operation.Intent;
import org.systole.core.transition.Walk;

/** Follows a device's settings from the configuration, through the coordinator and the worker, to the driver. */
class FenceDeviceSettingsTest {
    private static final String MAP = "pcmk_host_map=node1:1;node2:2";
    private static final String PROVIDES = meta("provides=unfencing");

    private final Offers<FencingDriver> drivers = new Offers<>("Fencing driver", FencingDriver.TYPE);
    private final FencingWorker worker = new FencingWorker(drivers);
    private final List<Request> requests = new CopyOnWriteArrayList<>();
    private final AtomicInteger failures = new AtomicInteger();
    private Set<Trait> traits = Set.of();
    private Members cluster;

    private final class RecordingDriver implements FencingDriver {
        private final Set<Trait> declared;

        RecordingDriver(Set<Trait> declared) {
            this.declared = declared;
        }

        @Override
        public Metadata metadata() {
            return new Metadata("test", List.of(), declared);
        }

        @Override
        public Outcome fence(Request request) {
            requests.add(request);
            if (failures.getAndDecrement() > 0) {
                return new Outcome.Failed("busy", List.of());
            }
            TreeMap<String, PowerState> read = new TreeMap<>();
            request.plugs().forEach(p -> read.put(p, request.kind() == Kind.ON ? PowerState.ON : PowerState.OFF));
            return new Outcome.Confirmed(read, List.of());
        }
    }

    private static final class AlwaysWanted implements FencingWorker.Orders {
        @Override
        public boolean mayCut() {
            return true;
        }

        @Override
        public boolean maySwitchOn() {
            return true;
        }

        @Override
        public boolean overtaken() {
            return false;
        }
    }

    @AfterEach
    void close() {
        worker.close();
    }

    private static String pairs(String... settings) {
        StringBuilder xml = new StringBuilder();
        for (String setting : settings) {
            String[] parts = setting.split("=", 2);
            xml.append("<nvpair name='" + parts[0] + "' value='" + parts[1] + "'/>");
        }
        return xml.toString();
    }

    private static String parameters(String... settings) {
        return "<instance_attributes>" + pairs(settings) + pairs("dwell=0") + "</instance_attributes>";
    }

    private static String meta(String setting) {
        return "<meta_attributes>" + pairs(setting) + "</meta_attributes>";
    }

    private static String device(String content) {
        return "<primitive id='d' class='stonith' type='fence_test'>" + content + "</primitive>";
    }

    private void configure(String resources, String otherSections) {
        drivers.add(new RecordingDriver(traits), Map.of(FencingDriver.TYPE, "fence_test"));
        drivers.add(new RecordingDriver(Set.of()), Map.of(FencingDriver.TYPE, "fence_power"));
        cluster = new Members(
                "<crm_config/><resources>" + resources + "</resources>" + otherSections,
                "stonith:fence_test",
                "stonith:fence_power",
                LogLevel.WORD + LogLevel.NEWEST);
    }

    /** The coordinator's attempt to fence the node; null if there is none. */
    private Fencing decide(NodeId target, String action) {
        cluster.lost(target);
        cluster.decide(
                new FencingDecisions(cluster.known), new TreeMap<>(Map.of(target, new Walk.Fence(action, "a test"))));
        cluster.effects();
        return cluster.known.state.fencings().get(target);
    }

    private FencingDevices devices() {
        return FencingDevices.on(SELF, cluster.known.state);
    }

    private Fencing.Outcome carryOut(Fencing attempt) {
        assertThat(attempt).as("the attempt").isNotNull();
        List<FencingDevices.Device> devices = attempt.devices().stream()
                .map(id -> devices().device(id).orElseThrow())
                .toList();
        CompletableFuture<Fencing.Outcome> outcome = new CompletableFuture<>();
        worker.fence(
                new FencingWorker.Job(attempt, devices, new TreeSet<>(), Duration.ZERO, new AlwaysWanted()),
                (result, said) -> outcome.complete(result));
        return outcome.join();
    }

    private Request firstRequest(String resources, String action) {
        configure(resources, "");
        assertThat(carryOut(decide(NODE2, action))).isEqualTo(Fencing.Outcome.CONFIRMED);
        return requests.get(0);
    }

    /** Devices are switched on in the order of their level, so the power device's {@code on} ends the reboot. */
    private void assertOnlyPowerComesBack(String content) {
        configure(
                device(content) + "<primitive id='power' class='stonith' type='fence_power'>"
                        + parameters("pcmk_host_map=node2:9") + "</primitive>",
                "<fencing-topology><fencing-level target='node2' index='1' devices='d,power'/></fencing-topology>");
        assertThat(carryOut(decide(NODE2, "reboot"))).isEqualTo(Fencing.Outcome.CONFIRMED);

        await().pollInterval(Duration.ofMillis(5)).until(() -> calls().contains("ON [9]"));
        assertThat(calls()).containsExactlyInAnyOrder("OFF [2]", "OFF [9]", "ON [9]");
    }

    private List<String> calls() {
        return requests.stream().map(r -> r.kind() + " " + r.plugs()).toList();
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "CANNOT_BE_READ")
    void aRebootLeavesAFabricDriverOff(Trait trait) {
        traits = Set.of(trait);
        assertOnlyPowerComesBack(parameters(MAP));
    }

    @Test
    void aRebootLeavesADeviceThatProvidesUnfencingOff() {
        assertOnlyPowerComesBack(parameters(MAP) + PROVIDES);
    }

    @ParameterizedTest
    @ValueSource(strings = {"action=off", "pcmk_reboot_action=off", "pcmk_reboot_action=OFF", "provides=unfencing"})
    void aRebootLeavesADeviceOffThatIsConfiguredSo(String setting) {
        assertOnlyPowerComesBack(parameters(MAP, setting));
    }

    @Test
    void anOperatorsRebootByAFabricDeviceIsOrderedAsOff() {
        configure(device(parameters(MAP) + PROVIDES), "");
        cluster.apply(new Entry.FenceRequest(NODE2, "reboot", "ana", "a test", 100));

        assertThat(decide(NODE2, "reboot").how()).isEqualTo("off");
    }

    @ParameterizedTest
    @CsvSource({
        "pcmk_host_list=node2, plug=vm-2, vm-2",
        "pcmk_host_list=node2, port=7, 7",
        "pcmk_host_list=node2 node2.example.org, plug=7, 7",
        "pcmk_host_map=node2:1, plug=7, 7",
        "pcmk_host_map=node1:1;node2:2, plug=7, 2",
        "pcmk_host_map=node1=1;node2=7, ip=x, 7"
    })
    void theDriverGetsTheConfiguredPlugAndTheNodeName(String hosts, String setting, String plug) {
        Request request = firstRequest(device(parameters(hosts, setting)), "off");

        assertThat(request.plugs()).containsExactly(plug);
        assertThat(request.parameter("nodename")).isEqualTo("node2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"pcmk_host_list=node1 node2", "pcmk_host_check=none"})
    void onePlugDoesNotFenceSeveralNodes(String hosts) {
        configure(device(parameters(hosts, "plug=vm-1")), "");

        assertThat(decide(NODE2, "off")).isNull();
    }

    @Test
    void templatesReferencesScoresAndRulesAreResolved() {
        String template =
                "<template id='t' class='stonith' type='fence_test'>" + parameters("ip=shared") + "</template>";
        String other = "<primitive id='web' class='ocf' provider='x' type='Y'><instance_attributes>"
                + "<nvpair id='map' name='pcmk_host_map' value='node2:7'/></instance_attributes></primitive>";
        String device = "<primitive id='d' template='t'><instance_attributes score='9'><rule>"
                + "<date_expression operation='lt' end='1970-01-01 00:00:50'/></rule>" + pairs("user=expired")
                + "</instance_attributes><instance_attributes score='1'>" + pairs("user=low")
                + "</instance_attributes><instance_attributes score='2'><nvpair id-ref='map'/>" + pairs("user=high")
                + "</instance_attributes></primitive>";

        Request request = firstRequest(template + other + device, "off");

        assertThat(request.plugs()).containsExactly("7");
        assertThat(request.parameters()).containsEntry("ip", "shared").containsEntry("user", "high");
    }

    @Test
    void theExecutorUsesTheParametersThatRulesSelectForIt() {
        String own = "<instance_attributes score='9'><rule><expression attribute='#uname' operation='eq'"
                + " value='node3'/></rule>" + pairs("ip=near") + "</instance_attributes>";

        assertThat(firstRequest(device(parameters(MAP, "ip=far") + own), "off").parameter("ip"))
                .isEqualTo("near");
    }

    @ParameterizedTest
    @ValueSource(strings = {"clone", "group"})
    void aDeviceInAStoppedParentFencesNobody(String parent) {
        configure("<" + parent + " id='p'>" + meta("target-role=Stopped") + device("") + "</" + parent + ">", "");

        assertThat(decide(NODE2, "off")).isNull();
    }

    @Test
    void aNodeThatARuleBansFromTheCloneDoesNotExecute() {
        configure(
                "<clone id='c'>" + device("") + "</clone>",
                "<constraints><rsc_location id='l' rsc='c'><rule score='-INFINITY'><expression attribute='#uname'"
                        + " operation='eq' value='node3'/></rule></rsc_location></constraints>");

        assertThat(decide(NODE2, "off").executor()).isEqualTo(NODE1);
    }

    @ParameterizedTest
    @CsvSource({
        "pcmk_reboot_timeout=480, reboot, 480",
        "pcmk_reboot_timeout=480, off, 60",
        "pcmk_off_timeout=2MIN, off, 120",
        "pcmk_off_timeout=pt2m, reboot, 120",
        "pcmk_off_timeout=abc, off, 60",
        "stonith-timeout=90, off, 90"
    })
    void theDriverGetsTheTimeoutOfTheAction(String setting, String action, long seconds) {
        assertThat(firstRequest(device(parameters(MAP, setting)), action).timeout())
                .isEqualTo(Duration.ofSeconds(seconds));
    }

    @Test
    void theRebootActionTakesThePlaceOfOffInAReboot() {
        assertThat(firstRequest(device(parameters(MAP, "pcmk_reboot_action=halt")), "reboot")
                        .parameter("pcmk_off_action"))
                .isEqualTo("halt");
    }

    @ParameterizedTest
    @CsvSource({
        "ip=x, off, 2",
        "pcmk_off_retries=1, off, 1",
        "pcmk_off_retries=3, off, 3",
        "pcmk_reboot_retries=1, reboot, 1",
        "pcmk_reboot_retries=1, off, 2"
    })
    void aFailingCommandIsTriedAsOftenAsConfigured(String setting, String action, int attempts) {
        failures.set(100);
        configure(device(parameters(MAP, setting)), "");

        assertThat(carryOut(decide(NODE2, action))).isEqualTo(Fencing.Outcome.FAILED);
        assertThat(requests).hasSize(attempts);
    }

    @ParameterizedTest
    @CsvSource({"MONITOR, monitor", "LIST, list", "STATUS, status"})
    void queriesHaveTheirOwnTimeoutAndRetries(Kind kind, String word) {
        failures.set(100);
        configure(device(parameters(MAP, "pcmk_" + word + "_retries=1", "pcmk_" + word + "_timeout=PT7S")), "");

        assertThat(worker.look(devices().all().get(0), kind, Duration.ofSeconds(60)))
                .containsInstanceOf(FencingDriver.Outcome.Failed.class);
        assertThat(requests).extracting(Request::timeout).containsExactly(Duration.ofSeconds(7));
    }

    private boolean isHeld(NodeId node) {
        return cluster.waits(new Unfencing(cluster.known)::addStartWaits)
                .postpones(new Intent("start", new ResourceId("web"), node, Members.life(node), 1000, 0, "", 100));
    }

    /** The unfencing attempts that the coordinator begins now. */
    private List<Fencing> unfencings() {
        new Unfencing(cluster.known).decide();
        cluster.effects();
        cluster.decide(new FencingDecisions(cluster.known), new TreeMap<>());
        cluster.effects();
        return new ArrayList<>(cluster.known.state.fencings().values());
    }

    private void finish(Fencing attempt) {
        Fencing.Outcome outcome = carryOut(attempt);
        cluster.apply(new Entry.FenceResult(attempt.target(), attempt.id(), attempt.executor(), outcome, "", 101));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void providesOrRequiresHasTheNodeUnfencedBeforeAnythingStarts(boolean provides) {
        failures.set(1);
        configure(
                device(parameters("pcmk_host_map=node2:2", "pcmk_on_timeout=33") + (provides ? PROVIDES : ""))
                        + "<primitive id='web' class='ocf' provider='x' type='Y'>"
                        + (provides ? "" : meta("requires=unfencing")) + "</primitive>",
                "");
        assertThat(isHeld(NODE2)).isTrue();
        assertThat(isHeld(SELF)).as("a node without a device").isFalse();

        unfencings().forEach(this::finish);

        assertThat(calls()).containsExactly("ON [2]", "ON [2]");
        assertThat(requests.get(0).timeout()).isEqualTo(Duration.ofSeconds(33));
        assertThat(isHeld(NODE2)).isFalse();
    }

    @Test
    void unfencingIsTriedAsOftenAsConfigured() {
        failures.set(1);
        configure(device(parameters("pcmk_host_map=node2:2", "pcmk_on_retries=1") + PROVIDES), "");

        unfencings().forEach(this::finish);

        assertThat(calls()).containsExactly("ON [2]");
        assertThat(isHeld(NODE2)).isTrue();
    }

    @Test
    void aFencedNodeIsUnfencedOnlyInANewBoot() {
        configure(device(parameters("pcmk_host_map=node2:2") + PROVIDES), "");
        finish(decide(NODE2, "reboot"));

        cluster.apply(new Entry.Joined(1, NODE2, new Incarnation("uuid-node2", "boot", 2), 102));
        assertThat(unfencings()).isEmpty();
        assertThat(new ManualUnfencingGuard(cluster.known).refusal(new Verb.Fence(NODE2, "on", "", "")))
                .get()
                .asString()
                .contains("has not rebooted");
        assertThat(new ManualUnfencingGuard(cluster.known).refusal(new Verb.Fence(NODE1, "on", "", "")))
                .isEmpty();

        cluster.apply(new Entry.Joined(1, NODE2, new Incarnation("uuid-node2", "next boot", 3), 103));
        assertThat(unfencings()).extracting(Fencing::how).containsExactly("on");
    }

    @Test
    void theCacheFollowsNodeAttributesAndIgnoresOtherEntries() {
        configure(device("<meta_attributes>" + pairs("target-role=Started") + "</meta_attributes>"), "");
        FencingDeviceCache cache = new FencingDeviceCache();
        var devices = cache.of(cluster.known.state);

        cluster.apply(new Entry.ProveDevices(200));
        assertThat(cache.of(cluster.known.state)).isSameAs(devices);

        cluster.apply(new Entry.SetAttribute(NODE2, "rack", Optional.of("2"), 200));
        assertThat(cache.of(cluster.known.state)).isNotSameAs(devices);
    }

    @Test
    void theCacheFollowsClusterTime() {
        configure(
                device("<meta_attributes><rule><date_expression operation='gt' start='1970-01-01 01:00:00'/></rule>"
                        + pairs("target-role=Stopped") + "</meta_attributes>"),
                "");
        FencingDeviceCache cache = new FencingDeviceCache();
        assertThat(cache.of(cluster.known.state).all()).hasSize(1);

        cluster.apply(new Entry.ProveDevices(7200));

        assertThat(cache.of(cluster.known.state).all()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"power, reboot, POWER_CUT", "fabric, off, ACCESS_CUT", "'', reboot, UNDECLARED"})
    void aDeclaredKindDecidesAboutTheReboot(String kind, String action, FencingEffect effect) {
        configure(device(parameters(MAP) + meta("fencing-kind=" + kind)), "");

        Fencing attempt = decide(NODE2, "reboot");

        assertThat(attempt.how()).isEqualTo(action);
        assertThat(attempt.order().effect()).isEqualTo(effect);
    }
}
