package org.systole.core.worker;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.systole.api.model.NodeId;

/** One end of an authenticated connection between a worker and a voter. No caller blocks. */
public interface WorkerChannel extends AutoCloseable {
    /** Is called on the reading thread, and must not block. */
    interface Handler {
        CompletableFuture<byte[]> handle(byte kind, byte[] body) throws IOException;

        /** The other machine has ended the connection, as it does when the process exits. A power cut does not. */
        default void closedByPeer() {}
    }

    /**
     * How the connection was authenticated.
     *
     * @param onWorker whether this is the worker's end
     * @param restricted whether the worker has used the workers' key
     * @param fingerprint that of the cluster key
     */
    record Access(boolean onWorker, boolean restricted, String fingerprint) {
        /** The largest frame from the worker. */
        int maxWorkerBytes() {
            return restricted ? RpcChannel.MAX_RESTRICTED_BYTES : RpcChannel.MAX_BYTES;
        }
    }

    NodeId peer();

    Access access();

    /** The peer's network address. */
    String address();

    boolean isOpen();

    /** Whether closing the connection now would abort a large transfer. */
    boolean isTransferring();

    /** Fails with an {@link IOException}, after which the peer may or may not have acted. */
    CompletableFuture<byte[]> ask(byte kind, byte[] body, Duration timeout);

    /** Has no timeout: the caller closes a connection that does not respond. */
    CompletableFuture<byte[]> ask(byte kind, byte[] body);

    @Override
    void close();
}
