package org.systole.core.fencing;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.api.fencing.FencingDriver;
import org.systole.api.fencing.RebootingDriver;
import org.systole.api.model.NodeId;
import org.systole.core.fencing.config.FencingDevices.Device;
import org.systole.core.model.Incarnation;
import org.systole.core.registry.Offers;
import org.systole.core.state.Fencing;
import org.systole.core.state.FencingOrder;
import org.systole.core.state.operation.IntentId;

/** The commands that each kind of device gets when a node is rebooted. */
class RebootCommandsTest {
    private final Offers<FencingDriver> drivers = new Offers<>("Fencing driver", FencingDriver.TYPE);
    private final FencingWorker worker = new FencingWorker(drivers);
    private final List<String> calls = new CopyOnWriteArrayList<>();
    private Set<FencingDriver.Trait> traits = Set.of();
    private boolean alreadyOff;

    private class PlugIn implements FencingDriver {
        @Override
        public Metadata metadata() {
            return new Metadata("test", List.of(), traits);
        }

        @Override
        public Outcome fence(Request request) {
            return confirm(request.kind() == Kind.ON ? "on" : "off", request);
        }

        Outcome confirm(String command, Request request) {
            calls.add(command + String.join("+", request.plugs()));
            TreeMap<String, PowerState> read = new TreeMap<>();
            request.plugs().forEach(p -> read.put(p, request.kind() == Kind.ON ? PowerState.ON : PowerState.OFF));
            return new Outcome.Confirmed(read, List.of());
        }
    }

    private final class Program extends PlugIn implements RebootingDriver {
        @Override
        public Outcome reboot(Request request) {
            return confirm("reboot", request);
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

    private Device device(FencingDriver driver, String type, String kind, String... plugs) {
        drivers.add(driver, Map.of(FencingDriver.TYPE, type));
        TreeMap<String, String> parameters = new TreeMap<>(Map.of("dwell", "0"));
        if (type.startsWith("external/") && kind.equals("power")) {
            parameters.put("off-by-reset", "true");
        }
        return new Device(
                type,
                type,
                parameters,
                new TreeMap<>(Map.of("n2", List.of(plugs))),
                new TreeSet<>(),
                false,
                false,
                kind);
    }

    private Fencing.Outcome fence(String action, Device... devices) {
        Incarnation incarnation = new Incarnation("uuid", "boot", 1);
        List<String> ids = Stream.of(devices).map(Device::id).toList();
        FencingOrder order = new FencingOrder(
                new NodeId("n2"), Optional.empty(), action, ids, new NodeId("n1"), incarnation, 60_000, "", "", 100);
        Fencing attempt = new Fencing(new IntentId(1, 7), order, Fencing.Outcome.PENDING, "", 0);
        CompletableFuture<Fencing.Outcome> outcome = new CompletableFuture<>();
        CompletableFuture<Void> finished = new CompletableFuture<>();
        worker.fence(
                new FencingWorker.Job(attempt, List.of(devices), new TreeSet<>(), Duration.ZERO, new AlwaysWanted()),
                alreadyOff,
                (result, text) -> outcome.complete(result),
                () -> finished.complete(null));
        finished.join();
        return outcome.getNow(Fencing.Outcome.PENDING);
    }

    @ParameterizedTest
    @CsvSource({
        "fence_site, '', reboot, reboot1",
        "external/site, '', reboot, reboot1",
        "fence_site, powr, reboot, reboot1",
        "fence_site, power, reboot, off1 on1",
        "fence_site, fabric, reboot, off1",
        "fence_site, '', off, off1",
        "fence_site, '', on, on1",
        "fence_ipmilan, '', reboot, off1 on1",
        "fence_ipmilan, fabric, reboot, off1",
        "fence_aws_vpc_net, power, reboot, off1",
        "fence_crosslink, '', reboot, off1"
    })
    void aProgramGetsOnOnlyIfItIsKnownToCutPower(String type, String kind, String action, String expected) {
        assertThat(fence(action, device(new Program(), type, kind, "1"))).isEqualTo(Fencing.Outcome.CONFIRMED);
        assertThat(String.join(" ", calls)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"tasmota", "fence_site"})
    void aPlugInIsAPowerSwitchByItsContract(String type) {
        fence("reboot", device(new PlugIn(), type, "", "1"));
        assertThat(calls).containsExactly("off1", "on1");
    }

    @Test
    void aDeviceThatOnlyResetsIsNotSwitchedOn() {
        traits = Set.of(FencingDriver.Trait.CANNOT_BE_READ);
        fence("reboot", device(new Program(), "external/site", "power", "1"));
        assertThat(calls).containsExactly("off1");
    }

    @Test
    void allPlugsAreOffBeforeAnyIsRebooted() {
        fence("reboot", device(new Program(), "fence_site", "", "1", "2"));
        assertThat(calls).containsExactly("off1+2", "reboot1+2");
    }

    @Test
    void allDevicesOfALevelAreOffBeforeAnyIsRebooted() {
        fence("reboot", device(new Program(), "fence_site", "", "1"), device(new PlugIn(), "apc", "", "2"));
        assertThat(calls.subList(0, 2)).containsExactlyInAnyOrder("off1", "off2");
        assertThat(calls.subList(2, calls.size())).containsExactly("reboot1", "on2");
    }

    @Test
    void theRebootOfATakeoverIsNotRepeated() {
        alreadyOff = true;
        assertThat(fence("reboot", device(new Program(), "fence_site", "", "1")))
                .isEqualTo(Fencing.Outcome.CONFIRMED);
        assertThat(calls).isEmpty();
    }

    @Test
    void aPlugThatTheDriverDoesNotReportIsNotOff() {
        PlugIn forgetful = new PlugIn() {
            @Override
            public Outcome fence(Request request) {
                return new Outcome.Confirmed(new TreeMap<>(Map.of("1", PowerState.OFF)), List.of());
            }
        };
        assertThat(fence("off", device(forgetful, "strip", "", "1", "2"))).isEqualTo(Fencing.Outcome.UNKNOWN);
    }

    @Test
    void aDriverThatReturnsNullHasAnUnknownOutcome() {
        PlugIn silent = new PlugIn() {
            @Override
            public Outcome fence(Request request) {
                return null;
            }
        };
        assertThat(fence("off", device(silent, "strip", "", "1"))).isEqualTo(Fencing.Outcome.UNKNOWN);
    }
}
