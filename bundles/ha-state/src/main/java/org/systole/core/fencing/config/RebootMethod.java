package org.systole.core.fencing.config;

import java.util.Set;
import org.systole.api.fencing.FencingDriver.Trait;
import org.systole.core.fencing.config.FencingDevices.Device;

/** The commands that a device gets in a reboot. Only a device that is known to cut power gets {@code on}. */
public enum RebootMethod {
    /** {@code off}. The node stays fenced until it is unfenced. */
    OFF_ONLY,
    /** {@code off}, which this device executes as a reset, so that nothing remains to be switched on. */
    RESET,
    /** {@code off}, and {@code on} after the dwell time. */
    OFF_THEN_ON,
    /** The program's own {@code reboot}. */
    OWN_REBOOT,
    /** {@code off}, and the program's own {@code reboot} after the dwell time. */
    OFF_THEN_OWN_REBOOT;

    /**
     * Chooses the method for one plug of a device.
     *
     * @param hasOwnReboot whether the driver is a {@code RebootingDriver}; any other is a power switch by the contract
     *     of the API, unless its traits say otherwise
     * @param onlyPlug whether this is the node's only plug in the fencing level; a machine with two power supplies
     *     survives if they are rebooted one after the other
     */
    public static RebootMethod of(Device device, Set<Trait> traits, boolean hasOwnReboot, boolean onlyPlug) {
        if (device.staysOff(traits)) {
            return OFF_ONLY;
        }
        if (device.type().equals("fence_rcd_serial")
                || (device.type().startsWith("external/")
                        && traits.contains(Trait.CANNOT_BE_READ)
                        && device.options().switchesOffByReset())) {
            return RESET;
        }
        return switch (device.agentClass()) {
            case POWER -> OFF_THEN_ON;
            case FABRIC, EVIDENCE -> OFF_ONLY;
            case UNKNOWN -> !hasOwnReboot ? OFF_THEN_ON : onlyPlug ? OWN_REBOOT : OFF_THEN_OWN_REBOOT;
        };
    }

    /** Whether a command follows the one that fences the node. */
    public boolean hasSecondCommand() {
        return this == OFF_THEN_ON || this == OFF_THEN_OWN_REBOOT;
    }
}
