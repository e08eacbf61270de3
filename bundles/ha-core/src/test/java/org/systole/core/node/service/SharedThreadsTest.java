package org.systole.core.node.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.systole.support.DaemonThreads;

class SharedThreadsTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);

    @Test
    void aTaskWaitsForAReservedThreadIfNoneCanBeStarted() {
        AtomicInteger wanted = new AtomicInteger();
        SharedThreads threads = new SharedThreads(task -> {
            if (wanted.incrementAndGet() > SharedThreads.RESERVED) {
                throw new OutOfMemoryError("unable to create native thread");
            }
            return DaemonThreads.create(task, "test");
        });
        Semaphore disk = new Semaphore(0);
        for (int i = 0; i < SharedThreads.RESERVED; i++) {
            threads.schedule("blocked", Duration.ZERO, disk::acquireUninterruptibly);
        }
        await().atMost(LIMIT).until(() -> disk.getQueueLength() == SharedThreads.RESERVED);
        int before = wanted.get();
        CompletableFuture<String> name = new CompletableFuture<>();

        threads.schedule(
                "late",
                Duration.ZERO,
                () -> name.complete(Thread.currentThread().getName()));
        await().atMost(LIMIT).until(() -> wanted.get() > before);
        disk.release(SharedThreads.RESERVED);

        assertThat(name).succeedsWithin(LIMIT).isEqualTo("late");
    }
}
