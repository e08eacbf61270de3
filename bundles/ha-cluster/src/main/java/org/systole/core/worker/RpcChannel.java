package org.systole.core.worker;

import java.io.Closeable;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.model.NodeId;
import org.systole.core.transport.TimeLimit;
import org.systole.core.transport.encryption.EncryptedStream;
import org.systole.support.DaemonThreads;

/**
 * Requests and responses in both directions of an authenticated connection. No caller blocks: if the peer does not
 * read, the connection is closed when its queue is full. Thread-safe.
 */
final class RpcChannel implements WorkerChannel {
    private static final Logger LOG = LoggerFactory.getLogger(RpcChannel.class);
    static final int MAX_BYTES = 64 << 20;
    static final int MAX_RESTRICTED_BYTES = 4 << 20;
    private static final int HEADER_BYTES = 1 + Long.BYTES;
    private static final int MAX_QUEUED_FRAMES = 4096;
    private static final byte RESPONSE = 0;
    private static final byte FAILURE = 1;

    private final NodeId peer;
    private final String address;
    private final Access access;
    private final EncryptedStream stream;
    private final TransferActivity transfers = new TransferActivity(System::nanoTime);
    private final AtomicLong numbers = new AtomicLong();
    private final AtomicLong queuedBytes = new AtomicLong();
    private final Map<Long, CompletableFuture<byte[]>> pending = new ConcurrentHashMap<>();
    private final ThreadPoolExecutor writer = new ThreadPoolExecutor(
            1,
            1,
            0,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(MAX_QUEUED_FRAMES),
            DaemonThreads.factory("systole-worker-send"));

    private volatile boolean closedByPeer;

    RpcChannel(NodeId peer, String address, EncryptedStream stream, Access access) {
        this.access = access;
        this.peer = peer;
        this.address = address;
        this.stream = stream;
    }

    @Override
    public NodeId peer() {
        return peer;
    }

    @Override
    public Access access() {
        return access;
    }

    @Override
    public String address() {
        return address;
    }

    @Override
    public boolean isOpen() {
        return !writer.isShutdown();
    }

    @Override
    public boolean isTransferring() {
        return isOpen() && transfers.isActive();
    }

    @Override
    public CompletableFuture<byte[]> ask(byte kind, byte[] body, Duration timeout) {
        long number = numbers.incrementAndGet();
        CompletableFuture<byte[]> response = request(kind, number, body);

        TimeLimit.of(
                response, timeout, () -> fail(number, peer + " did not respond within " + timeout.toMillis() + " ms"));
        return response;
    }

    @Override
    public CompletableFuture<byte[]> ask(byte kind, byte[] body) {
        return request(kind, numbers.incrementAndGet(), body);
    }

    private CompletableFuture<byte[]> request(byte kind, long number, byte[] body) {
        if (access.onWorker() && HEADER_BYTES + body.length > access.maxWorkerBytes()) {
            return CompletableFuture.failedFuture(
                    new IOException("the request was not sent, because it exceeds this worker's limit of "
                            + (access.maxWorkerBytes() >> 20) + " MiB; run the command on a voter"));
        }
        CompletableFuture<byte[]> response = new CompletableFuture<>();
        pending.put(number, response);
        trackIfLarge(kind, body, response);
        send(kind, number, body);
        return response;
    }

    private void trackIfLarge(byte kind, byte[] request, CompletableFuture<byte[]> response) {
        if (request.length >= TransferActivity.LARGE_BYTES || kind == WorkerProtocol.SNAPSHOT_CHUNK) {
            transfers.track(response);
        }
    }

    private void fail(long number, String reason) {
        Optional.ofNullable(pending.remove(number))
                .ifPresent(response -> response.completeExceptionally(new IOException(reason)));
    }

    private void send(byte kind, long number, byte[] body) {
        byte[] frame = ByteBuffer.allocate(HEADER_BYTES + body.length)
                .put(kind)
                .putLong(number)
                .put(body)
                .array();
        try {
            if (queuedBytes.addAndGet(frame.length) > MAX_BYTES) {
                close();
            } else {
                writer.execute(() -> write(frame));
            }
        } catch (RejectedExecutionException e) {
            close();
        }
    }

    private void write(byte[] frame) {
        try {
            stream.write(frame);
            queuedBytes.addAndGet(-frame.length);
        } catch (IOException e) {
            LOG.debug("Cannot write to {}: {}", peer, e.getMessage());
            noteEnd(e);
            close();
        }
    }

    /** Reads on the caller's thread until the connection ends. */
    void serve(Handler handler) {
        try {
            while (isOpen()) {
                ByteBuffer frame = ByteBuffer.wrap(
                        stream.read(access.onWorker() ? MAX_BYTES : access.maxWorkerBytes(), transfers::received));
                byte kind = frame.get();
                long number = frame.getLong();
                byte[] body = Arrays.copyOfRange(frame.array(), HEADER_BYTES, frame.limit());
                switch (kind) {
                    case RESPONSE ->
                        Optional.ofNullable(pending.remove(number)).ifPresent(response -> response.complete(body));
                    case FAILURE -> fail(number, new String(body, StandardCharsets.UTF_8));
                    default -> respond(handler, kind, number, body);
                }
            }
        } catch (IOException | RuntimeException e) {
            LOG.debug("The connection to {} has ended: {}", peer, e.toString());
            noteEnd(e);
        } finally {
            close();
        }
        if (closedByPeer) {
            handler.closedByPeer();
        }
    }

    private void noteEnd(Exception cause) {
        if (isOpen() && cause instanceof IOException && !(cause instanceof SocketTimeoutException)) {
            closedByPeer = true;
        }
    }

    private void respond(Handler handler, byte kind, long number, byte[] request) {
        CompletableFuture<byte[]> response;
        try {
            response = handler.handle(kind, request);
        } catch (IOException | RuntimeException e) {
            response = CompletableFuture.failedFuture(e);
        }
        trackIfLarge(kind, request, response);
        var _ = response.whenComplete((body, failure) -> send(
                failure == null ? RESPONSE : FAILURE,
                number,
                failure == null ? body : messageOf(failure).getBytes(StandardCharsets.UTF_8)));
    }

    static String messageOf(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        return Objects.requireNonNullElse(cause.getMessage(), cause.toString());
    }

    static void closeQuietly(Closeable socket) {
        try {
            socket.close();
        } catch (IOException e) {
            LOG.debug("Cannot close a socket.", e);
        }
    }

    @Override
    public void close() {
        writer.shutdownNow();
        closeQuietly(stream);
        pending.keySet().forEach(number -> fail(number, "the connection to " + peer + " was closed"));
    }
}
