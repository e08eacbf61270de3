package org.systole.core.worker;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.systole.api.model.ResourceId;
import org.systole.core.membership.MachineToken;
import org.systole.core.model.Incarnation;
import org.systole.core.settings.KeyRing;
import org.systole.core.settings.NodeSettings;
import org.systole.core.state.LogLevel;
import org.systole.core.thread.EssentialThread;
import org.systole.core.worker.WorkerProtocol.Condition;
import org.systole.core.worker.WorkerProtocol.Heartbeat;
import org.systole.core.worker.WorkerProtocol.Lease;
import org.systole.support.DaemonThreads;

/** A worker's connection to one address of a voter. It sends the heartbeats and reconnects. Thread-safe. */
final class VoterConnection implements AutoCloseable {
    private static final int MAX_UNANSWERED = 2;
    private static final int CLOSE_AFTER_UNANSWERED = 200;

    private final InetSocketAddress address;
    private final Owner owner;
    private final Semaphore wakeUp = new Semaphore(0);

    /** Earlier connections, which stay open until their large transfer has ended. */
    private final List<RpcChannel> replaced = new CopyOnWriteArrayList<>();

    private volatile boolean closed;
    private volatile RpcChannel channel;
    private volatile Grant grant;
    private volatile String failure = "no response";
    private final AtomicInteger unanswered = new AtomicInteger();
    private int failedHandshakes;

    /** A lease counts from when the worker requested it. */
    record Grant(RpcChannel channel, Lease lease, long requestedNanos) {}

    interface Owner extends RpcChannel.Handler {
        NodeSettings settings();

        KeyRing keys();

        /** Empty while the worker must not appear alive. */
        Optional<Incarnation> announced();

        List<ResourceId> activeResources();

        Condition condition();

        /** A lease does not show this: a second machine with the same name gets one too. */
        boolean hasJoined();

        MachineToken token();

        void leasesChanged();
    }

    VoterConnection(InetSocketAddress address, Owner owner) {
        this.address = address;
        this.owner = owner;
    }

    void start() {
        new EssentialThread(this::run, "systole-voter-heartbeat").start();
    }

    Optional<Grant> grant() {
        return Optional.ofNullable(grant)
                .filter(last -> System.nanoTime() - last.requestedNanos()
                        < owner.settings().deadtime().toNanos());
    }

    String failure() {
        return failure;
    }

    private void run() {
        try {
            long next;
            do {
                next = System.nanoTime() + owner.settings().keepalive().toNanos();
                sendHeartbeat();
                // After packet loss TCP backs off for longer than deadtime, so a new connection is quicker.
                if (!(isResponsive() && hasCurrentKey()) && owner.announced().isPresent()) {
                    reconnect();
                }
                closeReplaced(old -> !old.isTransferring());
                if (unanswered.get() > CLOSE_AFTER_UNANSWERED) {
                    channel.close();
                }
                if (wakeUp.tryAcquire(next - System.nanoTime(), TimeUnit.NANOSECONDS)) {
                    wakeUp.drainPermits();
                }
            } while (!closed);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            close();
        }
    }

    private void closeReplaced(Predicate<RpcChannel> finished) {
        for (RpcChannel old : List.copyOf(replaced)) {
            if (finished.test(old)) {
                old.close();
                replaced.remove(old);
            }
        }
    }

    /** Ends the current interval, which may be longer than a new {@code deadtime}. */
    void sendHeartbeatNow() {
        wakeUp.release();
    }

    boolean isResponsive() {
        return channel != null && channel.isOpen() && unanswered.get() <= MAX_UNANSWERED;
    }

    /** Whether authkeys still has the key of the connection. */
    private boolean hasCurrentKey() {
        KeyRing ring = owner.keys();
        return channel.access().restricted() == ring.isForWorkers()
                && ring.fingerprints().containsValue(channel.access().fingerprint());
    }

    private void sendHeartbeat() {
        RpcChannel current = channel;
        Optional<Incarnation> incarnation = owner.announced();
        if (current != null && current.isOpen() && incarnation.isPresent()) {
            long requested = System.nanoTime();
            unanswered.incrementAndGet();
            Heartbeat heartbeat = new Heartbeat(
                    incarnation.get(),
                    LogLevel.NEWEST,
                    grant().isPresent() && owner.hasJoined() ? List.of() : owner.activeResources(),
                    owner.condition(),
                    owner.token());
            var unused = current.ask(WorkerProtocol.HEARTBEAT, heartbeat.encode())
                    .thenAccept(response -> granted(current, response, requested))
                    .exceptionally(error -> {
                        failure = RpcChannel.messageOf(error);
                        return null;
                    });
        }
    }

    private void granted(RpcChannel current, byte[] response, long requested) {
        try {
            Optional<Grant> before = grant();
            if (!current.equals(channel)) {
                return;
            }
            grant = new Grant(current, response.length == 0 ? grant.lease() : Lease.decode(response), requested);
            unanswered.set(0);
            if (before.filter(last ->
                            last.channel().equals(current) && last.lease().equals(grant.lease()))
                    .isEmpty()) {
                owner.leasesChanged();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void reconnect() {
        Socket socket = null;
        try {
            socket = SmallSegmentSocket.open();
            socket.connect(address, (int) owner.settings().keepalive().toMillis());
            RpcChannel next = authenticate(socket);
            if (isResponsive() && hasCurrentKey()) {
                next.close();
                return;
            }
            Optional.ofNullable(channel).ifPresent(replaced::add);
            channel = next;
            unanswered.set(0);
            DaemonThreads.create(() -> next.serve(owner), "systole-voter-receive")
                    .start();
            sendHeartbeat();
        } catch (IOException e) {
            failure = RpcChannel.messageOf(e);
            Optional.ofNullable(socket).ifPresent(RpcChannel::closeQuietly);
        }
    }

    /** Tries the keys in turn, because the voter may have only one of them during a rotation. */
    private RpcChannel authenticate(Socket socket) throws IOException {
        KeyRing ring = owner.keys();
        List<Integer> numbers = List.copyOf(ring.keys().keySet());
        int number = numbers.get(Math.floorMod(numbers.indexOf(ring.active()) + failedHandshakes, numbers.size()));
        try {
            // Without a lease to save, giving up early would only add to the load of a busy voter.
            socket.setSoTimeout((int) owner.settings()
                    .deadtime()
                    .dividedBy(grant().isPresent() ? 3 : 1)
                    .toMillis());
            RpcChannel next = WorkerProtocol.connect(
                    socket, ring, number, owner.settings().self());
            socket.setSoTimeout(0);
            return next;
        } catch (SocketTimeoutException e) {
            throw new IOException("no response", e);
        } catch (IOException | IllegalArgumentException e) {
            failedHandshakes++;
            throw new IOException(
                    "it closed the connection; "
                            + (ring.isForWorkers()
                                    ? "check that authkeys is the current output of 'systole worker key'"
                                    : "check that both have the same authkeys"),
                    e);
        }
    }

    @Override
    public void close() {
        closed = true;
        wakeUp.release();
        Optional.ofNullable(channel).ifPresent(RpcChannel::close);
        closeReplaced(old -> true);
    }
}
