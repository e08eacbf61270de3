package org.systole.core.state;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * One period in which a service did not run. Times are cluster time in milliseconds since the epoch.
 *
 * @param service the id of a top-level primitive, group or clone
 * @param drill whether a drill has caused it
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
    /** Begins the reason of a change with which release 0.3.0 disables a resource only in order to restart it. */
    public static final String RESTART_REASON = "restart in progress";

    /** Begins the reason of each request of a drill. */
    public static final String DRILL_REASON = "drill of ";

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

        /** The name in JSON, such as {@code node-lost}. */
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
        /** A long planned outage was followed by a failure, which has the next record. */
        CONTINUED,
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

    /** The phases in the order in which they were reached. */
    public List<Map.Entry<Phase, Long>> phasesInOrder() {
        return phases.entrySet().stream().sorted(Map.Entry.comparingByValue()).toList();
    }

    /** Whether this is a period in which the service was not wanted. */
    public boolean isDisabledPeriod() {
        return cause == Cause.DISABLED;
    }

    /** Whether the service ran before it and after it. */
    public boolean isRecovery() {
        return outcome == Outcome.RECOVERED && cause != Cause.ENABLED && !isDisabledPeriod();
    }

    public static OutageRecord open(String service, Cause cause, String node, String detail, long began) {
        return new OutageRecord(service, cause, false, node, "", detail, began, new TreeMap<>(), Outcome.OPEN, 0);
    }

    public OutageRecord asDrill(boolean now) {
        return new OutageRecord(service, cause, now, node, target, detail, began, phases, outcome, ended);
    }

    public OutageRecord from(String source) {
        return new OutageRecord(service, cause, drill, source, target, detail, began, phases, outcome, ended);
    }

    public OutageRecord withCause(Cause now, String because) {
        return new OutageRecord(service, now, drill, node, target, because, began, phases, outcome, ended);
    }

    /** The service was still alive at that time, so the phases before it took no part of the outage. */
    public OutageRecord aliveUntil(long time) {
        SortedMap<Phase, Long> later = new TreeMap<>(phases);
        later.values().removeIf(at -> at < time);
        return new OutageRecord(
                service, cause, drill, node, target, detail, Math.max(began, time), later, outcome, ended);
    }

    public OutageRecord withPhase(Phase phase, long time) {
        SortedMap<Phase, Long> next = new TreeMap<>(phases);
        next.put(phase, notBeforeLastPhase(time));
        return new OutageRecord(service, cause, drill, node, target, detail, began, next, outcome, ended);
    }

    public OutageRecord withPhaseOnce(Phase phase, long time) {
        return phases.containsKey(phase) ? this : withPhase(phase, time);
    }

    public OutageRecord closed(Outcome how, String on, long time) {
        Cause known = cause == Cause.MOVE && on.equals(node) ? Cause.RESTART : cause;
        return new OutageRecord(service, known, drill, node, on, detail, began, phases, how, notBeforeLastPhase(time));
    }

    /** The clock of a new leader can be behind that of the previous one. */
    private long notBeforeLastPhase(long time) {
        return phases.values().stream().reduce(Math.max(began, time), Math::max);
    }

    OutageRecord shifted(long millis) {
        SortedMap<Phase, Long> moved = new TreeMap<>(phases);
        moved.replaceAll((phase, at) -> at + millis);
        return new OutageRecord(
                service,
                cause,
                drill,
                node,
                target,
                detail,
                began + millis,
                moved,
                outcome,
                isOpen() ? 0 : ended + millis);
    }

    /** Whether a change has stopped the service, and it has not run since, as after the stop of what it needs. */
    public boolean isPlannedStop() {
        return cause == Cause.MOVE && outcome != Outcome.RECOVERED;
    }

    /** The cause as it is shown. It is only known afterwards whether a stop was the beginning of a move. */
    public String causeLabel() {
        return isPlannedStop() ? "stop" : cause.label();
    }
}
