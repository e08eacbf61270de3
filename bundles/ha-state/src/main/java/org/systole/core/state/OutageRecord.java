package org.systole.core.state;

import java.util.Collections;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * One period in which a service did not run. Times are cluster time in milliseconds since the epoch.
 *
 * @param service the id of a top-level primitive, group or clone
 * @param drill whether a request whose reason begins with the word {@link #DRILL} has caused it
 * @param node where the service ran before; empty if it did not run
 * @param target where it ran afterwards; empty unless it has recovered
 * @param detail what has failed, or why the node was lost; may be empty
 * @param began the last sign of life
 * @param phases when each phase was reached; phases that did not occur are missing
 * @param ended 0 while it is open
 */
public record OutageRecord(
        String service,
        Cause cause,
        boolean drill,
        String node,
        String target,
        String detail,
        long began,
        SortedMap<Phase, Long> phases,
        Outcome outcome,
        long ended) {
    /** As the first word of the reason of a configuration change or a fencing request, marks its outages as drills. */
    public static final String DRILL = "drill";

    /** As the first word of the reason of a configuration change, gives its outages the cause {@link Cause#REBOOT}. */
    public static final String REBOOT = "reboot";

    public OutageRecord {
        phases = Collections.unmodifiableSortedMap(new TreeMap<>(phases));
    }

    /** Why the service stopped running. */
    public enum Cause {
        NODE_LOST(false),
        /** Its node was fenced while it was still responding. */
        FENCED(false),
        /** An operation of one of its resources has failed. */
        FAILURE(false),
        NO_QUORUM(false),
        /** The cluster stopped it after another failure, or after a node attribute had changed. */
        INDIRECT(false),
        MOVE(true),
        RESTART(true),
        STANDBY(true),
        SHUTDOWN(true),
        REBOOT(true),
        /** It was enabled again, and is starting. */
        ENABLED(true),
        /** No outage: the service was not wanted. {@link OutageHistory#all} omits these periods. */
        DISABLED(true);

        private final boolean planned;

        Cause(boolean planned) {
            this.planned = planned;
        }

        /** The name in JSON and metrics, such as {@code node-lost}. */
        public String label() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** The steps between the last sign of life and the end, in their usual order. */
    public enum Phase {
        /** The cluster has recorded the failure. */
        DETECTED,
        /** The first fencing attempt has begun. */
        FENCING,
        /** The node is known to be down. */
        FENCED,
        /** The last stop or demotion before the first start has finished. */
        STOPPED,
        /** The first start or promotion has begun. */
        STARTING;

        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** How it has ended. */
    public enum Outcome {
        OPEN,
        RECOVERED,
        DISABLED,
        /** The service was deleted or renamed, or has become a part of another one. */
        DELETED;

        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** A planned outage in which an operation fails, or a node is lost, gets that cause and is no longer planned. */
    public boolean planned() {
        return cause.planned || (drill && cause == Cause.FENCED);
    }

    public boolean isOpen() {
        return outcome == Outcome.OPEN;
    }

    /** Its length; until {@code now} if it is open. */
    public long millis(long now) {
        return Math.max(0, (isOpen() ? now : ended) - began);
    }
}
