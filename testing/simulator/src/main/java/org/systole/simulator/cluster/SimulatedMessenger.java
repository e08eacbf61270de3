package org.systole.simulator.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import org.systole.api.model.NodeId;
import org.systole.core.model.Incarnation;
import org.systole.core.transport.Messenger;

/** Requests between voters. A message is repeated until it arrives, or its addressee leaves the view. */
final class SimulatedMessenger implements Messenger {
    private static final long REPEAT_MILLIS = 200;

    private final SimulatedCluster cluster;
    private final NodeProcess process;
    private BiFunction<NodeId, byte[], CompletableFuture<byte[]>> answerer;

    SimulatedMessenger(SimulatedCluster cluster, NodeProcess process) {
        this.cluster = cluster;
        this.process = process;
    }

    @Override
    public void answerWith(BiFunction<NodeId, byte[], CompletableFuture<byte[]>> next) {
        answerer = next;
    }

    @Override
    public CompletableFuture<byte[]> ask(NodeId node, byte[] question, Duration timeout) {
        Incarnation addressee = member(node);
        if (addressee == null) {
            return CompletableFuture.failedFuture(new NotSent(node));
        }
        Exchange exchange = new Exchange(node, addressee, question);
        process.after(timeout.toMillis(), () -> exchange.fail("within " + timeout.toMillis() + " ms"));
        process.after(1, exchange::proceed);
        return exchange.answer;
    }

    private Incarnation member(NodeId node) {
        return process.voter().orElseThrow().view().members().get(node);
    }

    private final class Exchange {
        private final CompletableFuture<byte[]> answer = new CompletableFuture<>();
        private final NodeId node;
        private final Incarnation addressee;
        private final byte[] question;
        private CompletableFuture<byte[]> response;

        Exchange(NodeId node, Incarnation addressee, byte[] question) {
            this.node = node;
            this.addressee = addressee;
            this.question = question;
        }

        void fail(String why) {
            answer.completeExceptionally(new IOException(node + " did not respond " + why));
        }

        void proceed() {
            if (!addressee.equals(member(node))) {
                fail("before it left the view");
            }
            transmit();
            if (!answer.isDone()) {
                process.after(REPEAT_MILLIS, this::proceed);
            }
        }

        private void transmit() {
            Optional<NodeProcess> other = cluster.process(node)
                    .filter(running ->
                            running.incarnation().equals(addressee) && cluster.network.reaches(process.node(), node));
            if (answer.isDone() || other.isEmpty()) {
                return;
            }
            if (response == null) {
                response =
                        other.get().voter().orElseThrow().amongVoters.answerer.apply(process.node(), question);
                var _ = response.whenComplete((bytes, failure) -> process.after(1, this::transmit));
            } else if (response.isDone()) {
                var _ = response.handle((bytes, failure) -> failure == null
                        ? answer.complete(bytes)
                        : answer.completeExceptionally(new IOException(failure.getMessage())));
            }
        }
    }
}
