package org.systole.core.node.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class BackgroundTaskTest {
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final SteppedTimer timer = new SteppedTimer();
    private final List<Long> seconds = new ArrayList<>();
    private BackgroundTask.Work work = Optional::empty;
    private final BackgroundTask task = new BackgroundTask(timer, "test", SECOND, () -> {
        seconds.add(Duration.ofNanos(timer.nanoTime()).toSeconds());
        return work.run();
    });

    @Test
    void runsOnlyAfterItsStartAndThenWaitsWithoutATimer() {
        task.requestWithin(Duration.ZERO);
        timer.advance(MINUTE);
        task.start();
        timer.advance(MINUTE);

        assertThat(seconds).containsExactly(61L);
        assertThat(timer.pending()).isZero();
    }

    @Test
    void requestsShareTheEarliestRun() {
        task.start();
        timer.advance(SECOND);
        task.requestWithin(Duration.ofSeconds(9));
        task.requestWithin(Duration.ofSeconds(4));
        task.requestWithin(Duration.ofSeconds(7));
        timer.advance(MINUTE);

        assertThat(seconds).containsExactly(1L, 5L);
    }

    @Test
    void aRequestDuringARunCausesAnotherAfterIt() {
        work = () -> {
            work = Optional::empty;
            task.requestWithin(Duration.ZERO);
            timer.advance(Duration.ZERO);
            assertThat(seconds).hasSize(1);
            return Optional.of(MINUTE);
        };
        task.start();
        timer.advance(SECOND);

        assertThat(seconds).containsExactly(1L, 1L);
    }

    @Test
    void repeatsAfterAFailureUntilItIsClosed() {
        work = () -> {
            work = () -> Optional.of(Duration.ofSeconds(10));
            throw new IllegalStateException("test");
        };
        task.start();
        assertThatThrownBy(() -> timer.advance(SECOND)).hasMessage("test");
        timer.advance(Duration.ofSeconds(15));
        task.close();
        task.request();
        timer.advance(MINUTE);

        assertThat(seconds).containsExactly(1L, 2L, 12L);
    }

    @Test
    void blockedTasksDelayNoOtherAndAreInterruptedAtTheirClose() {
        Semaphore disk = new Semaphore(0);
        AtomicInteger interrupted = new AtomicInteger();
        List<Runnable> stops = new ArrayList<>();
        for (int i = 0; i <= SharedThreads.RESERVED; i++) {
            stops.add(NodeTimer.SYSTEM.repeat("test-blocked", Duration.ofMillis(1), () -> {
                try {
                    disk.acquire();
                } catch (InterruptedException e) {
                    interrupted.incrementAndGet();
                }
            }));
        }

        await().atMost(MINUTE).until(() -> disk.getQueueLength() == stops.size());
        stops.forEach(Runnable::run);
        await().atMost(MINUTE).until(() -> interrupted.get() == stops.size());
    }
}
