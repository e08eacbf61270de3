package org.systole.core.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.membership.Membership;
import org.systole.core.node.rpc.Dispatch;
import org.systole.core.node.service.NodeServices;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.EntryStamp;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.machine.Reprobe;

/**
 * Measures the times from which outages are recorded, and adds them to entries as an {@link EntryStamp}. Thread-safe.
 *
 * <p>When all nodes lose power, none of them remembers when it last heard the others. So the modification time of
 * {@code var/last-active} records when this node was last part of a working cluster.
 */
final class EntryStamper implements Dispatch.Stamper, NodeServices.Service {
    static final Duration SAVE_INTERVAL = Duration.ofSeconds(5);

    private static final Logger log = LoggerFactory.getLogger(EntryStamper.class);

    private final NodeId self;
    private final Path file;
    private final Membership membership;
    private final Function<ResourceId, OptionalLong> lastAlive;
    private final LongSupplier nanoTime;
    private final LongSupplier wallMillis;
    private final long startedAt;
    private volatile ClusterState state = ClusterState.empty();
    private volatile OptionalLong clockOffset = OptionalLong.empty();
    private volatile Activity activity = new Activity(false, OptionalLong.empty(), OptionalLong.empty(), 0);

    /** The wall time at which the cluster is last known to have worked before this process started; 0 for never. */
    private volatile long activeBeforeStart;

    private volatile boolean hasSubmitted;

    /**
     * Whether this node may run resources, and the monotonic times of its latest period without that right.
     *
     * @param last when it last had the right
     * @param lostAt when the latest period without it began
     * @param regainedAt when that period ended
     */
    private record Activity(boolean active, OptionalLong last, OptionalLong lostAt, long regainedAt) {}

    /** @param lastAlive the {@link System#nanoTime} of the last sign of life of a resource on this node */
    EntryStamper(
            NodeId self,
            Path base,
            Membership membership,
            Function<ResourceId, OptionalLong> lastAlive,
            LongSupplier nanoTime,
            LongSupplier wallMillis) {
        this.self = self;
        this.file = base.resolve("var/last-active");
        this.membership = membership;
        this.lastAlive = lastAlive;
        this.nanoTime = nanoTime;
        this.wallMillis = wallMillis;
        this.startedAt = wallMillis.getAsLong();
        try {
            activeBeforeStart = Files.getLastModifiedTime(file).toMillis();
        } catch (IOException e) {
            log.debug("It is unknown when this node was last active: {}", e.toString());
        }
    }

    @Override
    public void register(NodeServices services) {
        services.onState(this::applied);
    }

    void applied(ClusterState next) {
        state = next;
        // The entries of earlier runs show how long the others went on without this node.
        if (!hasSubmitted && (next.time() + 1) * 1000 < startedAt) {
            activeBeforeStart = Math.max(activeBeforeStart, next.time() * 1000);
        }
    }

    /**
     * Called after each step of the controller.
     *
     * @param offset by how much cluster time is ahead of the monotonic clock; empty until the clocks have agreed once
     */
    void stepped(OptionalLong offset, boolean keepsResources) {
        clockOffset = offset;
        Activity was = activity;
        long now = monotonicMillis();
        if (keepsResources) {
            activity = new Activity(true, OptionalLong.of(now), was.lostAt(), was.active() ? was.regainedAt() : now);
        } else if (was.active()) {
            activity = new Activity(false, was.last(), was.last(), 0);
        }
    }

    /** Returns false if the write has failed. */
    boolean save() {
        OptionalLong last = activity.last();
        if (last.isEmpty() || monotonicMillis() - last.getAsLong() > 2 * SAVE_INTERVAL.toMillis()) {
            return true;
        }
        try {
            if (!Files.exists(file)) {
                Files.createFile(file);
            }
            long age = monotonicMillis() - last.getAsLong();
            Files.setLastModifiedTime(file, FileTime.fromMillis(wallMillis.getAsLong() - age));
            return true;
        } catch (IOException e) {
            log.debug("Cannot record that this node is active: {}", e.toString());
            return false;
        }
    }

    @Override
    public byte[] submitted(Entry entry, byte[] encoded) {
        hasSubmitted = true;
        return EntryStamp.withSilence(encoded, silentMillis(entry));
    }

    @Override
    public byte[] proposed(byte[] encoded) {
        long now = monotonicMillis();
        OptionalLong offset = clockOffset;
        // Right after a start, cluster time continues from the log, as if the nodes had not been off.
        long millis =
                offset.isPresent() ? offset.getAsLong() + now : Math.max(wallMillis.getAsLong(), state.time() * 1000);
        return EntryStamp.withTime(encoded, millis, now);
    }

    private long silentMillis(Entry entry) {
        if (entry instanceof Entry.Lost lost && !lost.running()) {
            return silenceOf(state.node(lost.node()));
        }
        if (entry instanceof Entry.Joined joined) {
            return silenceOf(state.node(joined.node()));
        }
        if (entry instanceof Entry.FenceResult result) {
            // At least 1, which shows that the node was heard at all.
            return heard(state.node(result.target())).stream()
                    .map(at -> Math.max(1, monotonicMillis() - at))
                    .sum();
        }
        if (entry instanceof Entry.SetAttribute set && Reprobe.isRequest(set)) {
            return activity.lostAt().stream().map(at -> monotonicMillis() - at).sum();
        }
        if (entry instanceof Entry.Results results && results.node().equals(self)) {
            return results.results().stream().mapToLong(this::silenceOf).max().orElse(0);
        }
        return 0;
    }

    /** Only a failed recurring monitor leaves a time behind. One that an operator reports has no digest. */
    private long silenceOf(Entry.Result result) {
        return result.intervalMillis() == 0 || result.digest().isEmpty()
                ? 0
                : lastAlive.apply(result.resource()).stream()
                        .map(nanos -> TimeUnit.NANOSECONDS.toMillis(nanoTime.getAsLong() - nanos))
                        .sum();
    }

    private long silenceOf(NodeRecord node) {
        Activity own = activity;
        OptionalLong heard = node.node().equals(self) ? own.last() : heard(node);
        if (heard.isEmpty()) {
            return activeBeforeStart == 0 ? 0 : wallMillis.getAsLong() - activeBeforeStart;
        }
        long at = heard.getAsLong();
        // A node that shared this node's loss of quorum has stopped its resources then, however long it was heard.
        if (own.lostAt().isPresent() && at > own.lostAt().getAsLong() && (!own.active() || at < own.regainedAt())) {
            at = own.lostAt().getAsLong();
        }
        return monotonicMillis() - at;
    }

    private OptionalLong heard(NodeRecord node) {
        return node.incarnation().stream()
                .flatMapToLong(incarnation -> membership.lastHeard(node.node(), incarnation).stream())
                .map(TimeUnit.NANOSECONDS::toMillis)
                .findFirst();
    }

    private long monotonicMillis() {
        return TimeUnit.NANOSECONDS.toMillis(nanoTime.getAsLong());
    }
}
