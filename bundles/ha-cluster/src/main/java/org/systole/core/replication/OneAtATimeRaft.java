package org.systole.core.replication;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jgroups.Address;
import org.jgroups.protocols.raft.RAFT;
import org.systole.core.replication.storage.LogFailed;
import org.systole.core.transport.JGroupsLogs;

/**
 * jgroups-raft's RAFT, whose state changes on one thread at a time. RAFT itself answers vote requests on other threads
 * in the middle of an append; here a vote and an append never interleave. What fails to reach the disk stops the
 * engine, whichever way it came.
 */
abstract class OneAtATimeRaft extends RAFT {
    static final String CLOSED = "this node has stopped participating in Raft replication";

    static {
        JGroupsLogs.install(); // before the first is made: JGroups' own log writes every trace line, to drop it
    }

    /** Longer than a step takes on a working disk, and shorter than a view waits for its acknowledgements. */
    private static final long DEFER_AFTER_MILLIS = 200;

    private final ReentrantLock turn = new ReentrantLock();
    private final Queue<Runnable> deferred = new ConcurrentLinkedQueue<>();
    private final AtomicLong lockChanges = new AtomicLong();
    private volatile boolean halted;

    /** Runs something while nothing else changes the engine's state. */
    final <T> T alone(Supplier<T> work) {
        turn.lock();
        return runAndUnlock(work);
    }

    /**
     * Like {@link #alone}, for a caller that must not wait for a hanging disk. If the current step takes long, the work
     * runs on another thread, before any later step. It must not write to the disk itself.
     */
    final void runOrDefer(Runnable work) {
        long timeout = deferred.isEmpty() ? DEFER_AFTER_MILLIS : 0;
        deferred.add(work);
        if (tryLock(timeout)) {
            runAndUnlock(() -> null);
        } else {
            enqueue(() -> {}); // so that there is a later step
        }
    }

    private boolean tryLock(long millis) {
        try {
            return turn.tryLock(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private <T> T runAndUnlock(Supplier<T> work) {
        countLockChange();
        try {
            while (turn.getHoldCount() == 1 && !deferred.isEmpty()) {
                deferred.remove().run();
            }
            return work.get();
        } catch (LogFailed e) {
            halt(e.getMessage());
            throw e;
        } finally {
            changed();
            countLockChange();
            turn.unlock();
        }
    }

    private void countLockChange() {
        if (turn.getHoldCount() == 1) {
            lockChanges.incrementAndGet();
        }
    }

    /** Identifies the step that holds the lock; empty if none does. Never waits. */
    final OptionalLong currentStep() {
        long changes = lockChanges.get();
        return changes % 2 == 1 ? OptionalLong.of(changes) : OptionalLong.empty();
    }

    /** Runs something on the engine's thread, unless the engine has stopped. */
    final void enqueue(Runnable work) {
        enqueue(work, why -> log.debug("%s: skipped a step: %s", local_addr, why));
    }

    /**
     * The same for work that somebody waits for.
     *
     * @param leftOut told why the work was certainly not and will not be done
     */
    final void enqueue(Runnable work, Consumer<String> leftOut) {
        if (halted) {
            leftOut.accept(CLOSED);
        } else if (processing_queue == null) {
            leftOut.accept("this node is joining");
        } else {
            offer(new Step(work, leftOut));
        }
    }

    private static final class Step extends Request {
        private final Runnable work;
        private final Consumer<String> leftOut;

        Step(Runnable work, Consumer<String> leftOut) {
            this.work = work;
            this.leftOut = leftOut;
        }

        @Override
        protected void failed(Throwable cause) {
            leftOut.accept("the Raft request queue is full; try again");
        }
    }

    @Override
    protected final void process(List<Request> queue) {
        alone(() -> {
            try {
                processAlone(queue);
            } catch (LogFailed e) {
                halt(e.getMessage());
            }
            return null;
        });
    }

    private void processAlone(List<Request> queue) {
        List<Request> engine = new ArrayList<>();
        for (Request request : queue) {
            if (!(request instanceof Step step)) {
                engine.add(request);
            } else if (halted) {
                step.leftOut.accept(CLOSED);
            } else {
                step.work.run();
            }
        }
        if (!engine.isEmpty() && !halted) {
            super.process(engine);
        }
        if (!halted) {
            settle();
        }
    }

    /** Everything that came in together was worked on; still alone. */
    abstract void settle();

    /** Stops taking part for good; only the first reason counts. */
    final void halt(String reason) {
        if (halted) {
            return;
        }
        halted = true;
        wasHalted();
        failed(reason);
    }

    /** Stops taking part because the node leaves. */
    final void haltQuietly() {
        turn.lock();
        try {
            halted = true;
            wasHalted();
        } finally {
            turn.unlock();
        }
    }

    final boolean halted() {
        return halted;
    }

    /** Something may have changed; called before the lock is given back. */
    abstract void changed();

    /** Nothing is done any more; what waits must be told so. */
    abstract void wasHalted();

    /** The engine stopped by itself. */
    abstract void failed(String reason);

    @Override
    public int currentTerm(long newTerm) {
        return alone(() -> super.currentTerm(newTerm));
    }

    @Override
    public RAFT votedFor(Address member) {
        return alone(() -> super.votedFor(member));
    }

    @Override
    public long createNewTerm() {
        return alone(super::createNewTerm);
    }

    @Override
    public RAFT leader(Address leader) {
        return alone(() -> super.leader(leader));
    }

    @Override
    public RAFT setLeaderAndTerm(Address leader) {
        return alone(() -> super.setLeaderAndTerm(leader));
    }

    @Override
    public RAFT setLeaderAndTerm(Address leader, long term) {
        return alone(() -> super.setLeaderAndTerm(leader, term));
    }

    @Override
    public int trySetLeaderAndTerm(Address leader, long term) {
        return alone(() -> super.trySetLeaderAndTerm(leader, term));
    }
}
