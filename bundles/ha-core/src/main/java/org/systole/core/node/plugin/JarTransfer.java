package org.systole.core.node.plugin;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.core.command.PluginJars;
import org.systole.core.node.rpc.Dispatch;
import org.systole.core.plugin.PluginSet;
import org.systole.support.DaemonThreads;

/**
 * Copies jars between nodes. The receiver asks for one chunk at a time, so that a transfer does not crowd out the
 * cluster's other messages, and stores a jar only if its checksum is right. Thread-safe.
 */
final class JarTransfer implements AutoCloseable {
    static final int CHUNK_BYTES = 256 << 10;

    /** A request is one of these bytes, the checksum, and an offset. A chunk follows the size of the whole jar. */
    private static final byte GET_CHUNK = 'G';

    private static final byte FETCH = 'F';
    private static final int CHECKSUM_BYTES = 64;
    private static final Duration CHUNK_TIMEOUT = Duration.ofSeconds(10);

    /** Enough for the largest set at half a MiB per second. */
    private static final Duration FETCH_TIMEOUT = Duration.ofMinutes(5);

    /** Sends a request to the {@link JarTransfer#answer} of another node. */
    interface Peers {
        CompletableFuture<byte[]> ask(NodeId node, byte[] request, Duration timeout);
    }

    private final NodeId self;
    private final JarStore store;
    private final Supplier<Set<NodeId>> members;
    private final Peers peers;
    private final Object fetching = new Object();

    // Two threads, because two nodes may fetch from each other at the same time.
    private final ExecutorService sender = Executors.newSingleThreadExecutor(DaemonThreads.factory("systole-jar-send"));
    private final ExecutorService receiver =
            Executors.newSingleThreadExecutor(DaemonThreads.factory("systole-jar-fetch"));

    JarTransfer(NodeId self, JarStore store, Supplier<Set<NodeId>> members, Peers peers) {
        this.self = self;
        this.store = store;
        this.members = members;
        this.peers = peers;
    }

    /** Answers another node, without blocking the caller. */
    CompletableFuture<byte[]> answer(NodeId from, byte[] request) {
        if (request.length != 1 + CHECKSUM_BYTES + Integer.BYTES || (request[0] != GET_CHUNK && request[0] != FETCH)) {
            return CompletableFuture.failedFuture(new IOException("invalid request for a jar from " + from));
        }
        String sha256 = new String(request, 1, CHECKSUM_BYTES, StandardCharsets.US_ASCII);
        int offset = ByteBuffer.wrap(request).getInt(1 + CHECKSUM_BYTES);
        if (request[0] == GET_CHUNK) {
            return run(sender, () -> chunk(sha256, offset));
        }
        return run(receiver, () -> {
            fetch(sha256, from);
            return new byte[0];
        });
    }

    static boolean isDownload(byte[] request) {
        return request.length > CHECKSUM_BYTES
                && request[0] == GET_CHUNK
                && new String(request, 1, CHECKSUM_BYTES, StandardCharsets.US_ASCII).matches("[0-9a-f]+");
    }

    private interface Task {
        byte[] call() throws IOException, InterruptedException;
    }

    private static CompletableFuture<byte[]> run(Executor thread, Task task) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return task.call();
                    } catch (IOException e) {
                        throw new CompletionException(e);
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                        throw new CompletionException(new IOException("the node is stopping", e));
                    }
                },
                thread);
    }

    private byte[] chunk(String sha256, int offset) throws IOException {
        try (InputStream in = Files.newInputStream(store.path(sha256))) {
            in.skipNBytes(offset);
            byte[] chunk = in.readNBytes(CHUNK_BYTES);
            return ByteBuffer.allocate(Integer.BYTES + chunk.length)
                    .putInt((int) Files.size(store.path(sha256)))
                    .put(chunk)
                    .array();
        } catch (NoSuchFileException e) {
            throw new IOException("it does not have the jar", e);
        }
    }

    /** Returns the verified file, after fetching it from another node if necessary. */
    Path fetch(String sha256) throws IOException, InterruptedException {
        return fetch(sha256, self);
    }

    private Path fetch(String sha256, NodeId preferred) throws IOException, InterruptedException {
        synchronized (fetching) {
            if (!store.verify(sha256)) {
                download(sha256, preferred);
            }
            return store.path(sha256);
        }
    }

    private void download(String sha256, NodeId preferred) throws IOException, InterruptedException {
        List<NodeId> sources = Stream.concat(Stream.of(preferred), members.get().stream())
                .distinct()
                .filter(node -> !node.equals(self))
                .toList();
        List<String> failures = new ArrayList<>();
        for (NodeId source : sources) {
            Path file = store.temporary();
            try {
                downloadFrom(source, sha256, file);
                store.put(sha256, file);
                return;
            } catch (IOException e) {
                failures.add(source + ": " + e.getMessage());
            } finally {
                JarStore.discard(file);
            }
        }
        throw new IOException("no other node supplied the jar " + failures);
    }

    private void downloadFrom(NodeId source, String sha256, Path file) throws IOException, InterruptedException {
        try (OutputStream out = Files.newOutputStream(file)) {
            int received = 0;
            int size;
            do {
                byte[] answer;
                try {
                    answer = peers.ask(source, request(GET_CHUNK, sha256, received), CHUNK_TIMEOUT)
                            .get();
                } catch (ExecutionException e) {
                    throw new IOException(Dispatch.messageOf(e.getCause()), e);
                }
                size = answer.length > Integer.BYTES ? ByteBuffer.wrap(answer).getInt() : 0;
                if (size <= 0 || size > PluginSet.MAX_BYTES) {
                    throw new IOException("its copy has an invalid size");
                }
                out.write(answer, Integer.BYTES, answer.length - Integer.BYTES);
                received += answer.length - Integer.BYTES;
            } while (received < size);
        }
        if (!JarStore.checksum(file).equals(sha256)) {
            throw new IOException("its copy has the wrong checksum");
        }
    }

    private static byte[] request(byte kind, String sha256, int offset) {
        return ByteBuffer.allocate(1 + CHECKSUM_BYTES + Integer.BYTES)
                .put(kind)
                .put(sha256.getBytes(StandardCharsets.US_ASCII))
                .putInt(offset)
                .array();
    }

    /** Has all members fetch the jars. Returns when their holders are enough, or when all members have answered. */
    PluginJars.Stored distribute(List<String> checksums, Predicate<List<NodeId>> enough) throws InterruptedException {
        record Reply(NodeId node, Optional<String> failure) {}
        BlockingQueue<Reply> replies = new LinkedBlockingQueue<>();
        Set<NodeId> asked = members.get();
        for (NodeId node : asked) {
            CompletableFuture<byte[]> all = CompletableFuture.completedFuture(new byte[0]);
            for (String sha256 : checksums) {
                byte[] request = request(FETCH, sha256, 0);
                all = all.thenCompose(
                        _ -> node.equals(self) ? answer(self, request) : peers.ask(node, request, FETCH_TIMEOUT));
            }
            CompletableFuture<?> _ = all.handle((done, failure) ->
                    replies.add(new Reply(node, Optional.ofNullable(failure).map(Dispatch::messageOf))));
        }
        List<NodeId> holders = new ArrayList<>();
        List<String> failures = new ArrayList<>();
        while (!enough.test(holders) && holders.size() + failures.size() < asked.size()) {
            Reply reply = replies.poll(FETCH_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            if (reply == null) {
                failures.add("some nodes did not answer within " + FETCH_TIMEOUT.toSeconds() + " s");
                break;
            }
            reply.failure()
                    .ifPresentOrElse(
                            reason -> failures.add(reply.node() + " did not store the jar: " + reason),
                            () -> holders.add(reply.node()));
        }
        return new PluginJars.Stored(holders, failures);
    }

    @Override
    public void close() {
        sender.shutdownNow();
        receiver.shutdownNow();
    }
}
