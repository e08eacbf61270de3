package org.systole.core.transport;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import org.systole.api.model.NodeId;

/** Requests from node to node; nothing that is sent here is remembered by anyone. */
public interface Messenger {
    /** The question was certainly not sent, as the node is not in this node's view. */
    final class NotSent extends IOException {
        private static final long serialVersionUID = 1L;

        public NotSent(NodeId node) {
            super(node + " is not in this node's view");
        }
    }

    /**
     * Asks another node, or this one.
     *
     * @return its answer; fails with {@link NotSent} when the node is not in the view, and with another {@link
     *     IOException} when it does not answer in time, in which case it may or may not have acted
     */
    CompletableFuture<byte[]> ask(NodeId node, byte[] question, Duration timeout);

    /** Sets who answers what other nodes ask; called on the transport's threads, must answer soon. */
    void answerWith(BiFunction<NodeId, byte[], CompletableFuture<byte[]>> answerer);
}
