package org.systole.core.heartbeat;

/** The time in which this node listened: what it slept through does not count against the others. */
public final class Attention {
    /** Who could not listen for so long has missed something, in milliseconds. */
    static final long ASLEEP = 250;

    private long real;
    private long listened;

    /** @param now milliseconds of any steady clock */
    public Attention(long now) {
        real = now;
    }

    /**
     * This node listens now.
     *
     * @return whether it had not for so long that it has missed something
     */
    public boolean slept(long now) {
        long gap = now - real;
        real = now;
        listened += Math.min(gap, ASLEEP);
        return gap > ASLEEP;
    }

    /** Milliseconds. */
    public long listened() {
        return listened;
    }
}
