package org.systole.core.worker;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.systole.api.model.NodeId;
import org.systole.core.state.ClusterState;

/** Sees every request of a worker with the workers' key, on the voter that has authenticated it. */
public interface RequestFilter {
    RequestFilter DENY_ALL = (worker, state, request, forward) -> {
        throw new IOException("this voter accepts no requests with the workers' key");
    };

    /**
     * Answers the request, or passes on its permitted form. Is called on the thread of the worker's connection.
     *
     * @throws IOException to refuse it
     */
    CompletableFuture<byte[]> handle(
            NodeId worker, ClusterState state, byte[] request, Function<byte[], CompletableFuture<byte[]>> forward)
            throws IOException;
}
