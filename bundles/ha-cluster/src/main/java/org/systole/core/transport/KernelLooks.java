package org.systole.core.transport;

import java.io.IOException;
import java.net.InetAddress;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.systole.core.heartbeat.Detector.Look;
import org.systole.support.DaemonThreads;

/**
 * Sees whether a machine's kernel answers: an ICMP echo, or for a node that may not send one, the refusal of a closed
 * port. Each look waits on a thread of its own.
 */
final class KernelLooks implements AutoCloseable {
    private static final int PATIENCE_MILLIS = 200;
    private static final int MOST = 64;

    private final Runnable ended;
    private final Queue<Ended> results = new ConcurrentLinkedQueue<>();
    private final ThreadPoolExecutor lookers = new ThreadPoolExecutor(
            0, MOST, 15, TimeUnit.SECONDS, new SynchronousQueue<>(), DaemonThreads.factory("systole-look"));

    /** How a look ended. */
    record Ended(Look look, boolean answered) {}

    /** @param ended told that there is a result */
    KernelLooks(Runnable ended) {
        this.ended = ended;
    }

    void begin(Look look) {
        try {
            lookers.execute(() -> end(look, answers(look.address())));
        } catch (RejectedExecutionException e) {
            Heartbeats.log.debug("too many concurrent reachability checks; treating {} as answered", look, e);
            end(look, true);
        }
    }

    private static boolean answers(String address) {
        try {
            return InetAddress.getByName(address).isReachable(PATIENCE_MILLIS);
        } catch (IOException e) {
            // This node cannot ask, which says nothing about the other one: the ordinary limit counts.
            Heartbeats.log.trace("cannot check whether {} is reachable", address, e);
            return true;
        }
    }

    private void end(Look look, boolean answered) {
        results.add(new Ended(look, answered));
        ended.run();
    }

    /** The next result; null if there is none. */
    Ended next() {
        return results.poll();
    }

    @Override
    public void close() {
        lookers.shutdownNow();
    }
}
