package org.systole.management.plugin;

import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.cluster.ClusterChange;
import org.systole.api.cluster.ClusterListener;
import org.systole.api.cluster.ClusterStatus;
import org.systole.core.console.ClusterView;
import org.systole.management.event.EventLog;
import org.systole.support.DaemonThreads;

/** Calls one listener. Only the newest view waits for it, so a listener that hangs holds no growing queue. */
final class ListenerThread implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(ListenerThread.class);

    private final ClusterListener listener;
    private final ThreadPoolExecutor thread = new ThreadPoolExecutor(
            1,
            1,
            0,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(1),
            DaemonThreads.factory("systole-plugin-listener"),
            new ThreadPoolExecutor.DiscardOldestPolicy());

    // Of the thread alone; null before the first call.
    private EventLog events;
    private ClusterView lastView;
    private ClusterStatus lastStatus;
    private boolean hadQuorum;
    private boolean failing;

    ListenerThread(ClusterListener listener) {
        this.listener = listener;
    }

    /** Never waits. */
    void offer(ClusterView view) {
        thread.execute(() -> deliver(view));
    }

    private void deliver(ClusterView view) {
        if (lastView != null && view.at(lastView.taken()).equals(lastView)) {
            return;
        }
        ClusterStatus status = ClusterStateProvider.statusOf(view);
        if (events == null) {
            events = new EventLog(view);
        }
        List<ClusterChange> changes = (hadQuorum ? events.advance(view) : events.catchUp(view))
                .stream()
                        .map(event -> new ClusterChange(event.type(), event.object(), event.message()))
                        .toList();
        boolean differs = !changes.isEmpty() || !status.equals(lastStatus);
        hadQuorum |= view.quorate();
        lastView = view;
        lastStatus = status;
        if (differs) {
            call(status, changes);
        }
    }

    private void call(ClusterStatus status, List<ClusterChange> changes) {
        try {
            listener.changed(status, changes);
            failing = false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException | LinkageError | AssertionError | StackOverflowError e) {
            if (!failing) {
                log.warn(
                        "SY-2031 The cluster listener {} failed; this is a bug in the plug-in. Further failures are"
                                + " not logged until a call succeeds.",
                        listener.getClass().getName(),
                        e);
            }
            failing = true;
        }
    }

    /** Interrupts a call in progress, and does not wait for it. */
    @Override
    public void close() {
        thread.shutdownNow();
    }
}
