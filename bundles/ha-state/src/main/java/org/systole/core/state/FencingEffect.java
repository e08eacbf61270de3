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
    ACCESS_CUT
}
