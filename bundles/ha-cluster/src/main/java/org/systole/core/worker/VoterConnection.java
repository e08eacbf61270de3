package org.systole.core.worker;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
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

/** A worker's connection to one address of a voter. It sends the heartbeats and reconnects. Thread-safe. */
final class VoterConnection implements AutoCloseable {
    private static final int MAX_UNANSWERED = 2;
    private static final int CLOSE_AFTER_UNANSWERED = 200;

    private final WorkerPlatform platform;
    private final WorkerPlatform.Connector connector;
    private final Owner owner;
    private final WorkerPlatform.TaskQueue thread;

    /** Earlier connections, which stay open until their large transfer has ended. */
    private final List<WorkerChannel> replaced = new CopyOnWriteArrayList<>();

    private volatile boolean closed;
    private volatile WorkerChannel channel;
    private volatile Grant grant;
    private volatile String failure = "no response";
    private final AtomicInteger unanswered = new AtomicInteger();
    private long rounds;

    /** A lease counts from when the worker requested it. */
    record Grant(WorkerChannel channel, Lease lease, long requestedNanos) {}

    interface Owner extends WorkerChannel.Handler {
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

    VoterConnection(WorkerPlatform platform, WorkerPlatform.Connector connector, Owner owner) {
        this.platform = platform;
        this.connector = connector;
        this.owner = owner;
        this.thread = platform.newQueue(EssentialThread.factory("systole-voter-heartbeat"));
    }

    Optional<Grant> grant() {
        return Optional.ofNullable(grant)
                .filter(last -> platform.nanoTime() - last.requestedNanos()
                        < owner.settings().deadtime().toNanos());
    }

    String failure() {
        return failure;
    }

    private void round() {
        long number = ++rounds;
        long next = platform.nanoTime() + owner.settings().keepalive().toNanos();
        sendHeartbeat();
        // After packet loss TCP backs off for longer than deadtime, so a new connection is quicker.
        if (!(isResponsive() && hasCurrentKey()) && owner.announced().isPresent()) {
            reconnect();
        }
        closeReplaced(old -> !old.isTransferring());
        if (unanswered.get() > CLOSE_AFTER_UNANSWERED) {
            channel.close();
        }
        if (closed) {
            close(); // a connection may have been opened since
        }
        thread.scheduleEssential(TimeUnit.NANOSECONDS.toMillis(next - platform.nanoTime()), () -> {
            if (number == rounds) {
                round();
            }
        });
    }

    private void closeReplaced(Predicate<WorkerChannel> finished) {
        for (WorkerChannel old : List.copyOf(replaced)) {
            if (finished.test(old)) {
                old.close();
                replaced.remove(old);
            }
        }
    }

    /** Starts the heartbeats, or ends the current interval, which may be longer than a new {@code deadtime}. */
    void sendHeartbeatNow() {
        thread.scheduleEssential(0, this::round);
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
        WorkerChannel current = channel;
        Optional<Incarnation> incarnation = owner.announced();
        if (current != null && current.isOpen() && incarnation.isPresent()) {
            long requested = platform.nanoTime();
            unanswered.incrementAndGet();
            // A new connection may lead to voters with another Raft log, which this worker has not joined.
            boolean isKnown =
                    grant().filter(last -> last.channel().equals(current)).isPresent() && owner.hasJoined();
            Heartbeat heartbeat = new Heartbeat(
                    incarnation.get(),
                    LogLevel.NEWEST,
                    isKnown ? List.of() : owner.activeResources(),
                    owner.condition(),
                    owner.token());
            var _ = current.ask(WorkerProtocol.HEARTBEAT, heartbeat.encode())
                    .thenAccept(response -> granted(current, response, requested))
                    .exceptionally(error -> {
                        failure = RpcChannel.messageOf(error);
                        return null;
                    });
        }
    }

    private void granted(WorkerChannel current, byte[] response, long requested) {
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
            current.close(); // the voter would not send this lease again
            throw new UncheckedIOException(e);
        }
    }

    private void reconnect() {
        try {
            // Without a lease to save, giving up early would only add to the load of a busy voter.
            Duration handshake = owner.settings().deadtime().dividedBy(grant().isPresent() ? 3 : 1);
            WorkerChannel next = connector.connect(owner.settings(), owner.keys(), handshake, owner);
            if (isResponsive() && hasCurrentKey()) {
                next.close();
                return;
            }
            Optional.ofNullable(channel).ifPresent(replaced::add);
            channel = next;
            unanswered.set(0);
            sendHeartbeat();
        } catch (IOException e) {
            failure = RpcChannel.messageOf(e);
        }
    }

    @Override
    public void close() {
        closed = true;
        thread.close();
        Optional.ofNullable(channel).ifPresent(WorkerChannel::close);
        closeReplaced(old -> true);
    }
}
