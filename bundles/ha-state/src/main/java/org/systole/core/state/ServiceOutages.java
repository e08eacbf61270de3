package org.systole.core.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.systole.core.state.OutageRecord.Cause;

/**
 * What is recorded of one service. Times are cluster time in milliseconds.
 *
 * @param since when it was first seen running
 * @param closed its outages and disabled periods that have ended, oldest first
 */
public record ServiceOutages(
        String service, long since, Dropped dropped, List<OutageRecord> closed, Optional<Current> current) {
    public ServiceOutages {
        closed = List.copyOf(closed);
    }

    /** How an open record can end. */
    public enum Status {
        /** The service may have been running all the time. If so, the record is discarded. */
        SUSPECTED,
        CONFIRMED,
        /** An operator restarts the service, so it stays open although parts of the service are disabled. */
        HELD
    }

    /** The open record. */
    public record Current(OutageRecord outage, Status status) {
        /** A service whose state is merely being probed again is not shown as down; one on a lost node is. */
        public boolean isShown() {
            return status != Status.SUSPECTED || outage.cause() == Cause.NODE_LOST || outage.cause() == Cause.FENCED;
        }
    }

    /**
     * What remains of the records that exceeded the limit.
     *
     * @param until the end of the newest of them; 0 if there is none
     */
    public record Dropped(
            long until,
            OutageTotals unplanned,
            OutageTotals planned,
            long disabledMillis,
            Optional<OutageRecord> lastRecovery) {
        public static final Dropped NONE = new Dropped(0, OutageTotals.NONE, OutageTotals.NONE, 0, Optional.empty());

        private Dropped plus(OutageRecord record, long counted, long whole) {
            boolean outage = !record.isDisabledPeriod();
            return new Dropped(
                    Math.max(until, record.ended()),
                    record.planned() ? unplanned : unplanned.plus(counted, whole),
                    record.planned() && outage ? planned.plus(counted, whole) : planned,
                    disabledMillis + (outage ? 0 : counted),
                    record.isRecovery() ? Optional.of(record) : lastRecovery);
        }

        /** Assumes the worst about the part that lies after that time. */
        private Dropped after(long time) {
            long span = until - time;
            OutageTotals down = unplanned.limitedTo(span);
            OutageTotals stopped = planned.limitedTo(span - down.millis());
            return new Dropped(
                    until,
                    down,
                    stopped,
                    Math.min(disabledMillis, span - down.millis() - stopped.millis()),
                    lastRecovery);
        }
    }

    public static ServiceOutages firstSeen(String service, long now) {
        return new ServiceOutages(service, now, Dropped.NONE, List.of(), Optional.empty());
    }

    /** The outages and the disabled periods, oldest first. Only the last one can be open. */
    public List<OutageRecord> periods() {
        return Stream.concat(closed.stream(), current.filter(Current::isShown).map(Current::outage).stream())
                .toList();
    }

    /** The outages, oldest first. */
    public List<OutageRecord> outages() {
        return periods().stream().filter(record -> !record.isDisabledPeriod()).toList();
    }

    /** The newest outage after which the service ran again, even if it is no longer among {@link #outages}. */
    public Optional<OutageRecord> lastRecovery() {
        return closed.stream()
                .filter(OutageRecord::isRecovery)
                .reduce((older, newer) -> newer)
                .or(dropped::lastRecovery);
    }

    public Optional<OutageRecord> openOutage() {
        return current.filter(Current::isShown).map(Current::outage).filter(open -> !open.isDisabledPeriod());
    }

    /** The sums of all outages that have ended. They never decrease. */
    public Availability completed() {
        return withoutCurrent().availability(since, lastEnd());
    }

    /** For the period from that time until now. */
    public Availability availability(long requested, long now) {
        // After a step of the clock, a record can begin before the service was first seen, or end after now.
        boolean everything = requested <= since;
        long from = Math.max(requested, since);
        boolean partial = !everything && from < dropped.until();
        Dropped sum = everything ? dropped : partial ? dropped.after(from) : Dropped.NONE;
        long to = now;
        for (OutageRecord record : periods()) {
            long whole = record.millis(now);
            long end = record.began() + whole;
            to = Math.max(to, end);
            if (everything || end > from || record.isOpen()) {
                sum = sum.plus(record, everything ? whole : Math.max(0, Math.min(whole, end - from)), whole);
            }
        }
        long wanted = Math.max(0, to - from - sum.disabledMillis());
        return new Availability(service, from, wanted, sum.unplanned(), sum.planned(), !partial);
    }

    /** No later record can begin before this time. */
    public long lastEnd() {
        return closed.isEmpty() ? since : closed.get(closed.size() - 1).ended();
    }

    public ServiceOutages with(OutageRecord open, Status status) {
        return new ServiceOutages(service, since, dropped, closed, Optional.of(new Current(open, status)));
    }

    public ServiceOutages withoutCurrent() {
        return new ServiceOutages(service, since, dropped, closed, Optional.empty());
    }

    /** Replaces the open record by this closed one, and keeps at most {@code limit} records. */
    public ServiceOutages closing(OutageRecord record, int limit) {
        List<OutageRecord> all = new ArrayList<>(closed);
        all.add(record);
        Dropped sum = dropped;
        while (all.size() > limit) {
            OutageRecord oldest = all.remove(0);
            sum = sum.plus(oldest, oldest.millis(0), oldest.millis(0));
        }
        return new ServiceOutages(service, since, sum, all, Optional.empty());
    }

    /** After a step of the clock, the open record keeps its length, and nothing lies in the future. */
    public ServiceOutages afterClockStep(long step, long now) {
        long first = since > now ? since + step : since;
        Dropped sum = dropped.until() > now
                ? new Dropped(
                        dropped.until() + step,
                        dropped.unplanned(),
                        dropped.planned(),
                        dropped.disabledMillis(),
                        dropped.lastRecovery().map(record -> record.shifted(step)))
                : dropped;
        return new ServiceOutages(
                service,
                first,
                sum,
                closed.stream()
                        .map(record -> record.ended() > now ? record.shifted(step) : record)
                        .toList(),
                current.map(open -> new Current(open.outage().shifted(step), open.status())));
    }
}
