package org.systole.core.worker;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.LongSupplier;

/** Limits the number, the size and the concurrency of one worker's requests of one kind. Thread-safe. */
final class RequestBudget {
    static final int PER_SECOND = 200;
    static final int BURST = 1000;
    static final int MAX_OPEN = 256;

    /** A fetch stays open until there are changes, and the feed examines each for every entry. */
    static final int MAX_OPEN_FETCHES = 32;

    /** With the cluster key, one command may send several requests to each node. */
    private static final int CLUSTER_KEY_FACTOR = 10;

    private final RateLimit requests;
    private final RateLimit bytes;
    private final Semaphore open;

    /** @param maxBytes the largest request; a quarter of it is allowed each second */
    RequestBudget(byte kind, boolean restricted, int maxBytes, LongSupplier nanoTime) {
        int factor = restricted ? 1 : CLUSTER_KEY_FACTOR;
        this.requests = new RateLimit((long) factor * PER_SECOND, (long) factor * BURST, nanoTime);
        this.bytes = new RateLimit(maxBytes / 4, maxBytes, nanoTime);
        this.open = new Semaphore(kind == WorkerProtocol.FETCH ? MAX_OPEN_FETCHES : factor * MAX_OPEN);
    }

    /** Calls the handler, unless the request exceeds the budget. */
    CompletableFuture<byte[]> handle(byte kind, byte[] body, WorkerChannel.Handler handler) throws IOException {
        if (!requests.tryAcquire(1) || !bytes.tryAcquire(body.length) || !open.tryAcquire()) {
            throw new IOException("the voter ignored the request, because this worker sends too many; retry later");
        }
        try {
            return handler.handle(kind, body).whenComplete((response, failure) -> open.release());
        } catch (IOException | RuntimeException e) {
            open.release();
            throw e;
        }
    }
}
