package org.systole.core.report;

import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.systole.core.command.NodeReports.PackedFile;
import org.systole.core.command.NodeReports.Part;
import org.systole.core.command.NodeReports.Wanted;
import org.systole.support.DaemonThreads;

/**
 * Answers nodes that ask for this node's part: first with its length, then piece by piece, so that no message is large.
 * The part is made on a thread of its own; a few are kept until they are fetched, or others need their place.
 */
public final class PreparedParts {
    /** Bytes of one answer. */
    public static final int PIECE = 64 << 10;

    /** No node may ask for more. */
    static final int LARGEST = 8 << 20;

    private static final int KEPT = 3;
    private static final int AT_ONCE = 2;
    private static final Duration FORGOTTEN = Duration.ofMinutes(2);
    private static final byte PREPARE = 1;
    private static final byte FETCH = 2;

    private final BiConsumer<Wanted, Consumer<PackedFile>> maker;
    private final Duration limit;
    private final AtomicInteger making = new AtomicInteger();

    /** By number; the eldest first. Guarded by itself. */
    private final Map<Long, byte[]> ready = new LinkedHashMap<>();

    private long last = System.nanoTime();

    /** What a node has ready, under which number. */
    public record Ready(long number, int length) {}

    /**
     * @param maker makes the files of a part, the most important first; called on a thread of its own
     * @param limit after this time, a part consists of the files that are ready
     */
    public PreparedParts(BiConsumer<Wanted, Consumer<PackedFile>> maker, Duration limit) {
        this.maker = maker;
        this.limit = limit;
    }

    /** The question that has a node make its part. */
    public static byte[] prepare(Wanted wanted) {
        return ByteBuffer.allocate(1 + 2 * Long.BYTES + Integer.BYTES)
                .put(PREPARE)
                .putLong(wanted.from().getEpochSecond())
                .putLong(wanted.to().getEpochSecond())
                .putInt(wanted.largest())
                .array();
    }

    /** What a node answers to that. */
    public static Ready ready(byte[] answer) throws IOException {
        if (answer.length != Long.BYTES + Integer.BYTES) {
            throw new IOException("its response has an invalid length of " + answer.length + " bytes");
        }
        ByteBuffer bytes = ByteBuffer.wrap(answer);
        return new Ready(bytes.getLong(), bytes.getInt());
    }

    /** The question for a piece. */
    public static byte[] fetch(Ready part, int offset) {
        return ByteBuffer.allocate(1 + Long.BYTES + Integer.BYTES)
                .put(FETCH)
                .putLong(part.number())
                .putInt(offset)
                .array();
    }

    /** Answers either question. */
    public CompletableFuture<byte[]> answer(byte[] question) {
        ByteBuffer bytes = ByteBuffer.wrap(question);
        try {
            return switch (bytes.get()) {
                case PREPARE ->
                    make(new Wanted(
                                    Instant.ofEpochSecond(bytes.getLong()),
                                    Instant.ofEpochSecond(bytes.getLong()),
                                    Math.min(LARGEST, bytes.getInt())))
                            .thenApply(this::keep);
                case FETCH -> CompletableFuture.completedFuture(piece(bytes.getLong(), bytes.getInt()));
                default -> throw new IOException("this version does not support the report request");
            };
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        } catch (BufferUnderflowException | IllegalArgumentException | java.time.DateTimeException e) {
            return CompletableFuture.failedFuture(new IOException("malformed report request", e));
        }
    }

    /** Makes the part of this node, unless it is busy with others. */
    public CompletableFuture<byte[]> make(Wanted wanted) {
        if (making.incrementAndGet() > AT_ONCE) {
            making.decrementAndGet();
            return CompletableFuture.failedFuture(new IOException("it is busy with other reports"));
        }
        List<PackedFile> files = new CopyOnWriteArrayList<>();
        CompletableFuture<String> trouble = new CompletableFuture<>();
        DaemonThreads.start(() -> collect(wanted, files, trouble), "systole-report");
        return trouble.completeOnTimeout(
                        "it could not collect all its files within " + limit.toSeconds() + " s",
                        limit.toMillis(),
                        TimeUnit.MILLISECONDS)
                .thenApply(reason -> PartCodec.encode(new Part(files, reason)));
    }

    private void collect(Wanted wanted, List<PackedFile> files, CompletableFuture<String> trouble) {
        try {
            maker.accept(wanted, file -> {
                if (trouble.isDone()) {
                    throw new CancellationException("the part has been sent without this file");
                }
                files.add(file);
            });
            trouble.complete("");
        } catch (RuntimeException | OutOfMemoryError e) {
            trouble.complete("it failed to create its part of the report: " + e);
        } finally {
            making.decrementAndGet();
        }
    }

    private byte[] keep(byte[] part) {
        long number;
        synchronized (ready) {
            number = ++last;
            ready.put(number, part);
            if (ready.size() > KEPT) {
                ready.remove(ready.keySet().iterator().next());
            }
        }
        CompletableFuture.delayedExecutor(
                        FORGOTTEN.toSeconds(), TimeUnit.SECONDS, DaemonThreads.perTask("systole-report-expiry"))
                .execute(() -> forget(number));
        return ByteBuffer.allocate(Long.BYTES + Integer.BYTES)
                .putLong(number)
                .putInt(part.length)
                .array();
    }

    private void forget(long number) {
        synchronized (ready) {
            ready.remove(number);
        }
    }

    private byte[] piece(long number, int offset) throws IOException {
        byte[] part;
        synchronized (ready) {
            part = ready.get(number);
        }
        if (part == null || offset < 0 || offset >= part.length) {
            throw new IOException("its part of the report is no longer available; try again");
        }
        int end = Math.min(part.length, offset + PIECE);
        if (end == part.length) {
            forget(number);
        }
        return Arrays.copyOfRange(part, offset, end);
    }
}
