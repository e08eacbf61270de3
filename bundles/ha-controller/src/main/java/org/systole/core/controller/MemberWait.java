package org.systole.core.controller;

import java.time.Duration;
import java.util.Optional;
import org.systole.api.model.ResourceId;
import org.systole.core.state.Capabilities;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Intent;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.ResourceRecord;

/** For how long the coordinator has been waiting for one incarnation of a member. */
final class MemberWait {
    private NodeRecord record;
    private Optional<String> inactivity = Optional.empty();
    private long inactiveMillis;
    private Optional<Slowest> slowest = Optional.empty();
    private long withoutResultMillis;

    /** The pending operation that may take longest. */
    private record Slowest(Intent intent, long limitMillis) {}

    MemberWait(NodeRecord record) {
        this.record = record;
    }

    boolean isFor(NodeRecord current) {
        return current.online() && current.incarnation().equals(record.incarnation());
    }

    /**
     * Lets time pass. Any result restarts the wait for all operations, because they may be queued behind each other.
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
                        .filter(p ->
                                p.operation(intent.operation(), Duration.ZERO).timeoutConfigured())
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
