package org.systole.testbed.bench;

import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.systole.testbed.Programs;
import org.systole.testbed.story.FileClient;

/** Writes files of mixed sizes, one after the other, and afterwards checks each one that was acknowledged. */
public final class WriteLoad implements AutoCloseable {
    /** Above 256 KiB for each server, a request has several buffers. */
    private static final List<Integer> SIZES = List.of(4_000_000, 1_000, 70_000, 1_500_000, 300_000, 20_000);

    private final FileClient client;
    private final String prefix;
    private final AtomicInteger attempts = new AtomicInteger();
    private final List<Integer> acknowledged = new CopyOnWriteArrayList<>();
    private final List<String> errors = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> writer;
    private volatile boolean closed;

    /** The names of the files begin with the prefix. */
    public WriteLoad(FileClient client, String prefix) {
        this.client = client;
        this.prefix = prefix;
        this.writer = CompletableFuture.runAsync(this::write, task -> new Thread(task, "write-load").start());
    }

    private void write() {
        while (!closed) {
            int number = attempts.getAndIncrement();
            Programs.Ended ended = client.write(prefix + number, content(number));
            if (ended.exit() == 0) {
                acknowledged.add(number);
            } else {
                errors.add(prefix + number + ": "
                        + ended.text().lines().reduce((first, last) -> last).orElse("exit code " + ended.exit()));
            }
        }
    }

    private static byte[] content(int number) {
        byte[] content = new byte[SIZES.get(number % SIZES.size())];
        new Random(number).nextBytes(content);
        return content;
    }

    public int acknowledged() {
        return acknowledged.size();
    }

    /** The writes that the client reported as failed. */
    public List<String> errors() {
        return List.copyOf(errors);
    }

    /** Stops writing, and returns the acknowledged files that cannot be read back as they were written. */
    public List<String> damaged() {
        close();
        writer.join();
        return acknowledged.stream()
                .filter(number -> client.read(prefix + number)
                        .filter(content -> Arrays.equals(content, content(number)))
                        .isEmpty())
                .map(number -> prefix + number)
                .toList();
    }

    @Override
    public void close() {
        closed = true;
    }
}
