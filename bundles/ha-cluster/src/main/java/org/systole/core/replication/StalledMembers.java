package org.systole.core.replication;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jgroups.Address;

/** The members that have recently announced that their log is blocked. Thread-safe, and never waits. */
final class StalledMembers {
    /** An announcement expires unless it is repeated within this time. */
    private static final long VALID_NANOS = Duration.ofSeconds(2).toNanos();

    private final Map<Address, Long> announcedAt = new ConcurrentHashMap<>();

    void announced(Address member, long nowNanos) {
        announcedAt.put(member, nowNanos);
    }

    List<Address> current(long nowNanos) {
        expire(nowNanos);
        return List.copyOf(announcedAt.keySet());
    }

    private void expire(long nowNanos) {
        announcedAt.values().removeIf(at -> nowNanos - at > VALID_NANOS);
    }

    /**
     * The members that can lead or count votes: those that are not stalled. If these are no majority, excluding the
     * others gains nothing, so all members are returned.
     */
    List<Address> eligible(List<Address> members, Predicate<List<Address>> isMajority, long nowNanos) {
        expire(nowNanos);
        if (announcedAt.isEmpty()) {
            return members;
        }
        List<Address> working = members.stream()
                .filter(member -> !announcedAt.containsKey(member))
                .toList();
        return isMajority.test(working) ? working : members;
    }
}
