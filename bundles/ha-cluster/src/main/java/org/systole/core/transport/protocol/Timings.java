package org.systole.core.transport.protocol;

import java.time.Duration;

/**
 * The stack's times, in milliseconds, derived from what an operator sets: a dead process is noticed when its sockets
 * close, a silent one after about {@code deadtime}.
 *
 * @param heartbeat how often a node says that it lives
 * @param silence silence after which a node is suspected
 * @param verify how long a suspect has to answer before it is excluded
 * @param join how long a starting node looks for others before it forms a view of its own
 * @param viewAck how long a new view waits for members that may be dying too
 */
public record Timings(long heartbeat, long silence, long verify, long join, long viewAck) {
    private static final long SHORTEST_VERIFY = 100;
    private static final long DEFAULT_VERIFY = 250;
    private static final double DEFAULT_DEADTIME = 3000;
    private static final double MAX_SLOWNESS = 20;
    private static final double MOST_PAIRS = 16;

    public static Timings of(Duration keepalive, Duration deadtime) {
        long dead = Math.max(400, deadtime.toMillis());
        // An operator raises deadtime for slow machines, which also need longer to respond.
        double slowness = Math.max(1, Math.min(MAX_SLOWNESS, dead / DEFAULT_DEADTIME));
        long verify = Math.max(SHORTEST_VERIFY, Math.min(Math.round(DEFAULT_VERIFY * slowness), dead / 5));
        long heartbeat = Math.max(20, Math.min(keepalive.toMillis(), (dead - verify) / 4));
        // Silence is noticed between its length and one heartbeat more: half a heartbeat is taken off.
        long silence = Math.max(2 * heartbeat, dead - verify - heartbeat / 2);
        return new Timings(heartbeat, silence, verify, 500, Math.round(500 * slowness));
    }

    long deadtime() {
        return silence + heartbeat / 2 + verify;
    }

    /** How many times as large as the five nodes for which the times are made a cluster is; 1 for smaller ones. */
    public static double crowd(int nodes) {
        return Math.max(1, nodes / 5.0);
    }

    /** The same for what every pair of nodes does, up to a limit that keeps waits within seconds. */
    public static double pairs(int nodes) {
        return Math.min(MOST_PAIRS, Math.pow(crowd(nodes), 2));
    }
}
