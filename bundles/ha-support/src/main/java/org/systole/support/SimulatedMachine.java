package org.systole.support;

import java.nio.file.Path;

/**
 * Lets the loopback demo run several nodes on one kernel. Never use this on a real node: the cluster takes a new boot
 * ID as proof that the node's resources have stopped.
 */
public final class SimulatedMachine {
    private SimulatedMachine() {}

    /** The directory through which the node identifies its boot and resets its machine. */
    public static Path proc() {
        return Path.of(System.getProperty("systole.simulated.proc", "/proc"));
    }
}
