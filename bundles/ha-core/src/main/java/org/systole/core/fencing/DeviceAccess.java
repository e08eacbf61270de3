package org.systole.core.fencing;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.systole.api.fencing.FencingDriver;
import org.systole.api.fencing.FencingDriver.Kind;
import org.systole.api.fencing.FencingDriver.Outcome;
import org.systole.api.fencing.RebootingDriver;
import org.systole.core.fencing.config.FencingDevices.Device;
import org.systole.core.fencing.config.RebootMethod;

/**
 * The drivers, threads and clock that {@link FencingWorker} uses. A node has {@link DeviceCalls}, and the simulator has
 * its own. All but {@link #after} and {@link #command} may block.
 */
public interface DeviceAccess extends AutoCloseable {
    /**
     * One call.
     *
     * @param about what the cluster knows of the node concerned, told to the driver beside the device's parameters
     * @param ownReboot whether the request goes to {@link RebootingDriver#reboot}
     */
    record Call(
            Device device,
            Kind kind,
            List<String> plugs,
            Duration timeout,
            Map<String, String> about,
            boolean ownReboot) {
        /** One that concerns no node. */
        public Call(Device device, Kind kind, List<String> plugs, Duration timeout) {
            this(device, kind, plugs, timeout, Map.of(), false);
        }
    }

    /** The monotonic clock. */
    long nanoTime();

    /** Runs a task that may block, unless this object is closed before. */
    void after(Duration delay, Runnable task);

    /**
     * Calls the device's driver when the device is free, with the {@link DeviceRetries}. Returns at once.
     *
     * @param wanted checked before and during the command, which is cancelled with its request
     * @param unwanted the reason to report if the command is cancelled before it starts
     */
    void command(Call call, BooleanSupplier wanted, String unwanted, Consumer<Outcome> then);

    /**
     * Asks a device something that changes nothing.
     *
     * @return empty if a node is fenced with it meanwhile, which tells more than a look would, or if its checks are
     *     suspended: a failure could prevent fencing with it
     */
    Optional<Outcome> look(Call call);

    boolean hasMailboxes(String type);

    /** Without a driver to ask, nothing shows that the device cuts power. */
    RebootMethod rebootMethod(Device device, boolean onlyPlug);

    /** Empty if the driver is missing or fails. Each call to its devices then fails with the reason. */
    Optional<FencingDriver.Metadata> metadata(String type);

    /** For decisions in which unknown traits must not count as none. */
    Set<FencingDriver.Trait> traits(Device device) throws DriverUnavailableException;

    @Override
    void close();
}
