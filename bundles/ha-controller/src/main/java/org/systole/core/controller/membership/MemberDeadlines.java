package org.systole.core.controller.membership;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.controller.event.Event;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.controller.event.WaitList;
import org.systole.core.controller.fencing.FencingAttempts;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Wait.Kind;
import org.systole.core.state.Capabilities;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.operation.Intent;
import org.systole.core.state.operation.ResourceRecord;

/**
 * Bounds the coordinator's waits for members that are in the view but make no progress. A member that misses its
 * deadline by {@code cluster-delay} is lost.
 *
 * <p>A stall of the whole log makes every member look late. So the coordinator first commits an entry, and the member
 * is lost only if it is still late {@link #GRACE_MILLIS} after that.
 */
public final class MemberDeadlines {
    static final long GRACE_MILLIS = 10_000;

    private static final long CHECK_MILLIS = 1000;

    /** A longer gap between two checks is a pause of this node, which no member has to answer for. */
    private static final long MAX_GAP_MILLIS = 2000;

    private final Knowledge known;
    private final SortedMap<NodeId, Lateness> waits = new TreeMap<>();
    private final SortedMap<NodeId, Long> sinceCommitMillis = new TreeMap<>();
    private SortedSet<NodeId> behind = new TreeSet<>();
    private final SortedMap<NodeId, String> lost = new TreeMap<>();
    private long checkedAt;

    public MemberDeadlines(Knowledge known) {
        this.known = known;
    }

    /** These members do not keep up with the log. */
    public void behind(SortedSet<NodeId> members) {
        behind = members;
    }

    /** Advances the timers, and returns the members that are lost now, with the reason. */
    public SortedMap<NodeId, String> overdue() {
        lost.keySet().removeIf(node -> !isMember(node, waits.get(node)));
        long elapsed = Math.min(known.nowMillis - checkedAt, MAX_GAP_MILLIS);
        if (elapsed < CHECK_MILLIS) {
            return lost;
        }
        checkedAt = known.nowMillis;
        lost.clear();
        waits.entrySet().removeIf(wait -> !isMember(wait.getKey(), wait.getValue()));
        sinceCommitMillis.keySet().retainAll(waits.keySet());
        sinceCommitMillis.replaceAll((node, millis) -> millis + elapsed);
        known.view.members().forEach((node, present) -> {
            NodeRecord record = known.state.node(node);
            if (record.online()) {
                Lateness wait = waits.computeIfAbsent(node, name -> new Lateness(record));
                wait.advance(known.state, record, inactivity(record, present), elapsed);
                if (isLost(record, wait)) {
                    lost.put(node, wait.reason());
                }
            }
        });
        return lost;
    }

    private boolean isMember(NodeId node, Lateness wait) {
        return known.view.members().containsKey(node) && wait.isFor(known.state.node(node));
    }

    private Optional<String> inactivity(NodeRecord record, Incarnation present) {
        if (!record.isLiving(present)) {
            return Optional.of("runs with an older incarnation than the Raft log has recorded");
        }
        if (record.agents().isEmpty()) {
            return Optional.of("has not reported its agents");
        }
        return behind.contains(record.node()) ? Optional.of("does not keep up with the Raft log") : Optional.empty();
    }

    private boolean isLost(NodeRecord record, Lateness wait) {
        NodeId node = record.node();
        long remaining = known.state.options().clusterDelay().toMillis() - wait.lateMillis();
        if (remaining > GRACE_MILLIS || !canFence(record)) {
            sinceCommitMillis.remove(node);
            return false;
        }
        if (!sinceCommitMillis.containsKey(node)) {
            commitBarrier(node);
            return false;
        }
        return remaining <= 0 && sinceCommitMillis.get(node) >= GRACE_MILLIS;
    }

    /**
     * Without fencing, a lost member's resources would start elsewhere although it evidently still runs. A lost member
     * can no longer declare its watchdog or SBD slot, so without them it would stay unclean after it has recovered.
     */
    private boolean canFence(NodeRecord record) {
        return known.state.fencingEnabled()
                && !known.inMaintenance()
                && !record.witness()
                && !new FencingAttempts(known.fencingMethods(), known.view, known.self())
                        .needsDeclaration(record.node());
    }

    private void commitBarrier(NodeId node) {
        known.submitOnce(this, node, new Entry.Barrier(known.leadership.term(), known.self(), known.at()), answer -> {
            if (answer.how() == Event.Submission.How.ACCEPTED) {
                sinceCommitMillis.put(node, 0L);
            }
        });
    }

    /** Lists the members that are late. A short delay is no problem, and is listed only if the member is replaced. */
    public void addWaits(WaitList list) {
        waits.forEach((node, wait) -> {
            NodeRecord record = known.state.node(node);
            if (wait.lateMillis() == 0 || !isMember(node, wait)) {
                return;
            }
            // A worker needs deadtime to notice that its voter is lost, and to turn to another.
            long tolerated = known.state.isWorker(node) ? record.deadtime().toMillis() : 0;
            boolean stalled =
                    wait.lateMillis() > tolerated && (behind.contains(node) || wait.lateMillis() >= GRACE_MILLIS);
            if (!stalled && record.isLiving(known.view.members().get(node))) {
                return;
            }
            Kind kind = stalled ? Kind.STALLED_MEMBER : Kind.NEW_INCARNATION;
            String reason = node + " " + wait.reason();
            if (canFence(record)) {
                long remaining = known.state.options().clusterDelay().toMillis() - wait.lateMillis();
                long grace = GRACE_MILLIS - sinceCommitMillis.getOrDefault(node, 0L);
                list.addUntil(
                        checkedAt + Math.max(remaining, grace) + 2 * CHECK_MILLIS,
                        kind,
                        List.of(node),
                        reason + "; it will be fenced if that lasts for cluster-delay");
            } else {
                list.add(kind, node, reason, "Check its log file, its network and its load, or restart Systole there.");
            }
        });
    }

    /** For how long the coordinator has been waiting for one incarnation of a member. */
    private static final class Lateness {
        private NodeRecord record;
        private Optional<String> inactivity = Optional.empty();
        private long inactiveMillis;
        private Optional<Slowest> slowest = Optional.empty();
        private long withoutResultMillis;

        /** The pending operation that may take longest. */
        private record Slowest(Intent intent, long limitMillis) {}

        Lateness(NodeRecord record) {
            this.record = record;
        }

        boolean isFor(NodeRecord current) {
            return current.online() && current.incarnation().equals(record.incarnation());
        }

        /**
         * Lets time pass. Any result restarts the wait for all operations, because they may be in one queue.
         *
         * @param cause why the member does not take part, if it does not
         */
        void advance(ClusterState state, NodeRecord current, Optional<String> cause, long elapsedMillis) {
            inactivity = cause;
            inactiveMillis = cause.isPresent() ? inactiveMillis + elapsedMillis : 0;
            boolean waited = slowest.isPresent()
                    && current.changedSince(record).stream().noneMatch(resource -> hasResult(current, resource));
            withoutResultMillis = waited ? withoutResultMillis + elapsedMillis : 0;
            record = current;
            slowest = current.resources().values().stream()
                    .flatMap(resource -> resource.pending().stream())
                    .map(pending -> new Slowest(pending.intent(), limitMillis(state, pending)))
                    .reduce((a, b) -> a.limitMillis() >= b.limitMillis() ? a : b);
        }

        private boolean hasResult(NodeRecord current, ResourceId resource) {
            ResourceRecord before = record.resources().get(resource);
            ResourceRecord after = current.resources().get(resource);
            if (before == null) {
                return after != null && !after.history().isEmpty();
            }
            boolean ended = before.pending().isPresent()
                    && (after == null || !after.pending().equals(before.pending()));
            return ended
                    || (after != null
                            && !after.history().isEmpty()
                            && !after.history().equals(before.history()));
        }

        /** An operation can wait for its timeout behind a call that hangs, and then run for its timeout. */
        private static long limitMillis(ClusterState state, ResourceRecord.Pending pending) {
            Intent intent = pending.intent();
            Capabilities node = state.node(intent.node()).capabilities();
            long recommended = pending.definition()
                    .filter(any -> state.view()
                            .primitive(intent.resource())
                            .filter(p -> p.operation(intent.operation(), Duration.ZERO)
                                    .timeoutConfigured())
                            .isEmpty())
                    .map(with -> node.recommendedTimeout(with.agent(), intent.operation())
                            .toMillis())
                    .orElse(0L);
            long startDelay = state.view()
                    .primitive(intent.resource())
                    .map(primitive -> primitive
                            .operation(intent.operation(), Duration.ZERO)
                            .startDelay()
                            .toMillis())
                    .orElse(0L);
            return (long) (startDelay + 2.0 * Math.max(intent.timeoutMillis(), recommended)); // cannot overflow
        }

        /** By how much the member is late; 0 if it is not. */
        long lateMillis() {
            return Math.max(inactiveMillis, resultLateMillis());
        }

        private long resultLateMillis() {
            return slowest.map(one -> Math.max(0, withoutResultMillis - one.limitMillis()))
                    .orElse(0L);
        }

        /** What the member is late for, to follow its name. Only valid while it is late. */
        String reason() {
            return inactiveMillis >= resultLateMillis()
                    ? inactivity.orElseThrow()
                    : "has not reported the result of "
                            + slowest.orElseThrow().intent().operation() + " of "
                            + slowest.orElseThrow().intent().resource();
        }
    }
}
