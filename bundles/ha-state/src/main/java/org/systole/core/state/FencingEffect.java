package org.systole.core.state;

/**
 * What a fencing does to the machine. It is recorded with the order, because the devices can be changed afterwards.
 * Earlier versions drop it, so no rule of the state machine may depend on it; only the coordinator reads it.
 */
public enum FencingEffect {
    /** Not recorded. */
    UNKNOWN,
    /** The boot ends: a power device or the watchdog takes part. */
    POWER_CUT,
    /** Only fabric devices take part, so the machine may keep running. */
    ACCESS_CUT,
    /** A device of unknown kind takes part, and no power device. The machine has stopped or has lost its access. */
    UNDECLARED;

    /** Whether the order assumes that one of its devices is not a fabric device. */
    public boolean excludesFabricOnly() {
        return this == POWER_CUT || this == UNDECLARED;
    }
}
