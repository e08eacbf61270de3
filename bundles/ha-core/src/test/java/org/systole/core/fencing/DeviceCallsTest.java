package org.systole.core.fencing;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.systole.api.fencing.FencingDriver;
import org.systole.core.fencing.config.FencingDevices.Device;
import org.systole.core.registry.Offers;

class DeviceCallsTest {
    private final AtomicBoolean wanted = new AtomicBoolean(true);
    private final AtomicBoolean sent = new AtomicBoolean();

    /** The attempt ends while this driver is asked for its metadata, which may run a program. */
    private final class SlowDriver implements FencingDriver {
        @Override
        public Metadata metadata() {
            wanted.set(false);
            return new Metadata("slow", List.of());
        }

        @Override
        public Outcome fence(Request request) {
            sent.set(true);
            return new Outcome.Confirmed(new TreeMap<>(), List.of());
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"OFF", "ON"})
    void aCommandThatIsCancelledDuringItsPreparationIsNotSent(FencingDriver.Kind kind) {
        Offers<FencingDriver> drivers = new Offers<>("Fencing driver", FencingDriver.TYPE);
        drivers.add(new SlowDriver(), Map.of(FencingDriver.TYPE, "slow"));
        Device device = new Device("pdu", "slow", new TreeMap<>(), new TreeMap<>(), new TreeSet<>());

        try (DeviceCalls calls = new DeviceCalls(drivers)) {
            var call = new DeviceAccess.Call(device, kind, List.of("2"), Duration.ofMinutes(1));
            FencingDriver.Outcome outcome = calls.command(call, wanted::get, "not started");

            assertThat(sent).isFalse();
            assertThat(outcome).isInstanceOf(FencingDriver.Outcome.Failed.class);
        }
    }
}
