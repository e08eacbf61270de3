package org.systole.simulator;

/** How many seeds a simulation runs. */
public final class Seeds {
    private Seeds() {}

    /** Returns the value of the property. Its default is short, unless {@code -Dsimulation.long} is set. */
    public static long count(String property, long shortRange, long longRange) {
        return Long.getLong(property, Boolean.getBoolean("simulation.long") ? longRange : shortRange);
    }

    /**
     * Whether the seeds are the fixed ones, which are known to inject certain faults. A range that was
     * chosen to repeat a failure need not inject any.
     */
    static boolean areFixed(String property) {
        return System.getProperty(property) == null && System.getProperty("simulation.first") == null;
    }
}
