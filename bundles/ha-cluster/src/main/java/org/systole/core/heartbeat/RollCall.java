package org.systole.core.heartbeat;

/**
 * When members that leave the watch to the {@link Lookouts} speak to each other. Who doubts anything calls; who hears a
 * call answers, and does not call for that. Everybody goes on speaking for longer than anybody waits for it. Times are
 * milliseconds.
 */
final class RollCall {
    /** A call lasts so long after the last doubt. */
    private static final long CALL = 500;

    private static final long AWAITED = 250;
    private static final long ANSWERED = 700;

    /** After so long without a call, for each member, one is made: what fails between two alone shows only then. */
    private static final long QUIET_FOR_EACH = 1000;

    private long doubted;
    private long called;

    /** Takes note of whether this node has doubts now, among so many members. */
    void look(boolean doubts, int members, long now) {
        doubted = doubts || now - called > QUIET_FOR_EACH * members ? now : doubted;
        called = calls(now) ? now : called;
    }

    void heardCall(long now) {
        called = now;
    }

    /** Whether this node asks all to speak to all. */
    boolean calls(long now) {
        return now - doubted <= CALL;
    }

    /** Whether the silence of any member means something. */
    boolean awaitsAll(long now) {
        return now - called <= AWAITED;
    }

    boolean speaksToAll(long now) {
        return now - called <= ANSWERED;
    }
}
