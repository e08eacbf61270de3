package org.systole.core.transport.protocol;

import java.util.List;
import org.systole.api.model.NodeId;

/** What a node knows of its link to one other node, and its route around that link. Times are in milliseconds. */
final class RelayLink {
    /** So many separate outages while one route lasts are reported, even if each is short. */
    private static final int FLAPS = 3;

    private static final long NEVER = Long.MIN_VALUE / 2;

    private long heardDirectly = NEVER;
    private long heardRelayed = NEVER;
    private long firstUnanswered = NEVER;
    private long lastSent = NEVER;

    /** From this node to the other; empty if there is no route. */
    private List<NodeId> path = List.of();

    private long pathOffered = NEVER;
    private long anyOffered = NEVER;
    private long outageBegan = NEVER;
    private int outages;
    private boolean confirmed;

    /**
     * The times of the relay protocol.
     *
     * @param tick how often requests and keepalives are sent
     * @param silence a node that is not heard for so long is missing
     * @param hold how long a route is kept after an outage
     */
    record Limits(long tick, long silence, long hold) {
        private static final long MIN_HOLD = 10_000;

        /** Keepalives can be two intervals apart, and a route must be there well before the node is suspected. */
        static Limits of(Timings timings) {
            return new Limits(
                    timings.heartbeat() / 2,
                    Math.max(timings.heartbeat() * 9 / 4, timings.silence() / 3),
                    Math.max(MIN_HOLD, 2 * timings.silence()));
        }

        /** An offer that is older was not repeated. */
        long fresh() {
            return tick * 5 / 2;
        }
    }

    void heardDirectly(long now) {
        heardDirectly = now;
        firstUnanswered = NEVER;
    }

    void heardRelayed(long now) {
        heardRelayed = now;
    }

    long directSilence(long now) {
        return now - heardDirectly;
    }

    long relayedSilence(long now) {
        return now - heardRelayed;
    }

    void sent(long now, long limit) {
        if (firstUnanswered == NEVER || now - lastSent > limit) {
            firstUnanswered = now;
        }
        lastSent = now;
    }

    /** One message may need no answer, but a series of them does. */
    boolean isUnanswered(long now, long limit) {
        return firstUnanswered != NEVER && lastSent - firstUnanswered > limit && now - lastSent <= limit;
    }

    /** Takes the path if it is shorter than the present one, or that one is no longer offered. Says if it changed. */
    boolean offered(List<NodeId> offer, long now, Limits limits) {
        countOutage(now, limits);
        anyOffered = now;
        boolean changes = !offer.equals(path) && (!isOffered(now, limits) || offer.size() < path.size());
        if (changes || offer.equals(path)) {
            path = List.copyOf(offer);
            pathOffered = now;
        }
        return changes;
    }

    /** A late keepalive on a busy machine causes an offer or two, and is no outage. */
    private void countOutage(long now, Limits limits) {
        if (now - anyOffered > limits.silence() || outageBegan == NEVER) {
            outageBegan = now;
        } else if (now - outageBegan >= limits.fresh() && anyOffered - outageBegan < limits.fresh()) {
            outages++;
        }
        confirmed |= now - outageBegan >= 2 * limits.silence() || outages >= FLAPS;
    }

    void forgetOutages() {
        outageBegan = NEVER;
        outages = 0;
        confirmed = false;
    }

    void expire(long now, Limits limits) {
        if (now - anyOffered > limits.hold() || wasFalseAlarm(now, limits)) {
            path = List.of();
            forgetOutages();
        }
    }

    /** A route triples the traffic. Holding one for each late keepalive would make a busy machine busier still. */
    private boolean wasFalseAlarm(long now, Limits limits) {
        return outages == 0 && heardDirectly >= anyOffered && now - anyOffered > limits.fresh();
    }

    List<NodeId> path() {
        return path;
    }

    /** Whether one of the two ends needs the route at present. */
    boolean isOffered(long now, Limits limits) {
        return !path.isEmpty() && now - pathOffered <= limits.fresh();
    }

    /** Whether the route works, and was needed for more than a moment. */
    boolean isBroken(long now, Limits limits) {
        return confirmed && relayedSilence(now) <= limits.silence();
    }
}
