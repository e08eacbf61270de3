package org.systole.simulator.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.systole.api.model.NodeId;
import org.systole.cib.access.Access;
import org.systole.core.worker.WorkerChannel;

/** One end of a TCP connection. What it sends arrives in order, and waits while there is no path. */
final class SimulatedChannel implements WorkerChannel {
    private final SimulatedPlatform own;
    private final Access access;
    private final Deque<Runnable> unsent = new ArrayDeque<>();
    private final List<CompletableFuture<byte[]>> pending = new ArrayList<>();
    private SimulatedChannel other;
    private Handler handler;
    private boolean open = true;

    SimulatedChannel(SimulatedPlatform own, Access access) {
        this.own = own;
        this.access = access;
    }

    void connectTo(SimulatedChannel end) {
        other = end;
        end.other = this;
    }

    void serve(Handler next) {
        handler = next;
    }

    @Override
    public NodeId peer() {
        return other.own.machine.node;
    }

    @Override
    public Access access() {
        return access;
    }

    @Override
    public String address() {
        return peer().value();
    }

    @Override
    public boolean isOpen() {
        return open;
    }

    @Override
    public boolean isTransferring() {
        return false;
    }

    @Override
    public CompletableFuture<byte[]> ask(byte kind, byte[] body, Duration timeout) {
        CompletableFuture<byte[]> response = ask(kind, body);
        own.failAfter(timeout, response);
        return response;
    }

    @Override
    public CompletableFuture<byte[]> ask(byte kind, byte[] body) {
        if (!open) {
            return CompletableFuture.failedFuture(closed());
        }
        CompletableFuture<byte[]> response = new CompletableFuture<>();
        pending.removeIf(CompletableFuture::isDone);
        pending.add(response);
        send(() -> other.respond(kind, body, response));
        return response;
    }

    private void respond(byte kind, byte[] body, CompletableFuture<byte[]> response) {
        try {
            var _ = handler.handle(kind, body)
                    .whenComplete((bytes, failure) -> send(() -> SimulatedPlatform.complete(response, bytes, failure)));
        } catch (IOException e) {
            send(() -> response.completeExceptionally(e));
        }
    }

    private void send(Runnable arrival) {
        if (open) {
            unsent.add(arrival);
            own.cluster.agenda.within(1, 4, this::transmit);
        }
    }

    private void transmit() {
        if (!own.isLinkedTo(other.own)) {
            return;
        }
        if (!other.own.isAlive()) {
            unsent.clear();
            own.execute(this::closedByPeer);
        }
        while (!unsent.isEmpty()) {
            Runnable arrival = unsent.remove();
            other.own.execute(() -> {
                if (other.open) {
                    arrival.run();
                }
            });
        }
    }

    private void closedByPeer() {
        if (open) {
            close();
            handler.closedByPeer();
        }
    }

    private IOException closed() {
        return new IOException("the connection to " + peer() + " was closed");
    }

    @Override
    public void close() {
        send(other::closedByPeer);
        open = false;
        if (own.isAlive()) {
            pending.removeIf(CompletableFuture::isDone); // creating an exception is slow
            List.copyOf(pending).forEach(response -> response.completeExceptionally(closed()));
        }
    }
}
