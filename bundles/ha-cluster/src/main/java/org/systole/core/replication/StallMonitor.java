package org.systole.core.replication;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jgroups.Address;
import org.jgroups.EmptyMessage;
import org.jgroups.Message;
import org.jgroups.View;
import org.jgroups.protocols.raft.RaftHeader;
import org.jgroups.util.TimeScheduler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.core.replication.ElectionNotice.Kind;
import org.systole.core.replication.ElectionNotice.Standing;
import org.systole.core.transport.protocol.MemberAddress;

/**
 * Detects that the Raft engine is blocked in one step, usually by a hanging disk. The node first announces it, so that
 * the others elect a leader without it, and later leaves the cluster. A leader that misses its {@link CommitDeadline}
 * makes the same announcement for a moment. Nothing here takes the engine's lock.
 */
final class StallMonitor {
    /** Replacing a leader costs little. A stall of five seconds stays below this limit. */
    static final Duration ANNOUNCE_AFTER = Duration.ofSeconds(6);

    /** Leaving costs a fencing. */
    static final Duration LEAVE_AFTER = Duration.ofSeconds(30);

    private static final Logger LOG = LoggerFactory.getLogger(StallMonitor.class);
    private static final long SAMPLE_MILLIS = 500;

    /** An announcement is an answer to a survey that no node has begun. */
    private static final long STALLED_SURVEY = Long.MIN_VALUE + 1;

    private final GuardedRaft engine;
    private final GuardedElection election;
    private final Predicate<List<Address>> isMajority;
    private final Runnable leave;
    private final StallTimer timer = new StallTimer();
    private final CommitDeadline commitDeadline = new CommitDeadline();
    private final StalledMembers stalledMembers = new StalledMembers();
    private final StalledMembers blockedMembers = new StalledMembers();
    private volatile Future<?> sampling = CompletableFuture.completedFuture(null);
    private volatile boolean stalled;
    private boolean left;

    /** @param leave called at most once; must not wait */
    StallMonitor(GuardedRaft engine, GuardedElection election, Predicate<List<Address>> isMajority, Runnable leave) {
        this.engine = engine;
        this.election = election;
        this.isMajority = isMajority;
        this.leave = leave;
    }

    /** Samples on the timer's own thread, because the pool's threads may all be waiting for the engine. */
    void start(TimeScheduler scheduler) {
        sampling = scheduler.scheduleWithFixedDelay(
                this::sample, SAMPLE_MILLIS, SAMPLE_MILLIS, TimeUnit.MILLISECONDS, false);
    }

    void stop() {
        sampling.cancel(false);
        stalled = false;
    }

    /** Whether this node's engine has been blocked for {@link #ANNOUNCE_AFTER}, or it is stepping down. */
    boolean isStalled() {
        return stalled;
    }

    /** The names of the members whose engine is blocked, this node included. A leader that steps down is not. */
    List<String> stalledNames() {
        return blockedMembers.current(System.nanoTime()).stream()
                .map(MemberAddress::nameOf)
                .sorted()
                .toList();
    }

    /** The members of the view that can lead or count votes, in its order. */
    List<Address> eligible(View view) {
        return stalledMembers.eligible(view.getMembers(), isMajority, System.nanoTime());
    }

    /** Records the header if it is an announcement, and returns whether it was. */
    boolean receive(Address sender, RaftHeader header) {
        if (header instanceof ElectionNotice notice && notice.survey() == STALLED_SURVEY) {
            record(sender, notice);
            return true;
        }
        return false;
    }

    private void record(Address member, ElectionNotice announcement) {
        stalledMembers.announced(member, System.nanoTime());
        if (!announcement.leads()) {
            blockedMembers.announced(member, System.nanoTime());
        }
        election.wake();
    }

    private void sample() {
        Duration blocked = timer.sample(engine.currentStep(), System.nanoTime());
        View view = election.currentView();
        boolean stepsDown = commitDeadline.sample(
                engine.commitIndex(), engine.lastAppended(), awaitsCommit(view), System.nanoTime());
        if (stepsDown && !stalled) {
            LOG.warn("SY-1220 This node is the leader but cannot commit an entry within seconds; stepping down.");
        }
        stalled = stepsDown || blocked.compareTo(ANNOUNCE_AFTER) >= 0;
        if (!stalled || view == null) {
            return;
        }
        announce(blocked.compareTo(ANNOUNCE_AFTER) < 0);
        if (!left && blocked.compareTo(LEAVE_AFTER) >= 0 && othersCanContinue(view)) {
            left = true;
            leave.run();
        }
    }

    /** While a majority is stalled, as on shared storage, nobody could take over. */
    private boolean othersCanContinue(View view) {
        return !eligible(view).contains(election.getAddress())
                || (engine.machine().allowsTakeover()
                        && engine.members().size() == 2
                        && !stalledMembers.current(System.nanoTime()).containsAll(view.getMembers()));
    }

    /** Whether this node leads and has uncommitted entries, and the others could do without it. */
    private boolean awaitsCommit(View view) {
        if (view == null || !engine.isLeader() || engine.lastAppended() <= engine.commitIndex()) {
            return false;
        }
        List<Address> others = new ArrayList<>(view.getMembers());
        others.remove(election.getAddress());
        others.removeAll(stalledMembers.current(System.nanoTime()));
        return isMajority.test(others);
    }

    /** The flag {@code leads} marks a leader that only steps down. */
    private void announce(boolean onlyStepsDown) {
        ElectionNotice notice = new ElectionNotice(Kind.STANDING, Standing.OUT, onlyStepsDown, STALLED_SURVEY, 0);
        record(election.getAddress(), notice);
        engine.send(
                election,
                new EmptyMessage(null)
                        .putHeader(election.getId(), notice)
                        .setFlag(Message.Flag.OOB, Message.Flag.NO_RELIABILITY, Message.Flag.NO_FC)
                        .setFlag(Message.TransientFlag.DONT_LOOPBACK));
    }
}
