package org.systole.core.transport.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.Random;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jgroups.protocols.TCP;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ProtocolTimerTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final ProtocolTimer timer = new ProtocolTimer(new TCP());
    private final AtomicInteger missingThreads = new AtomicInteger();
    private final AtomicInteger runs = new AtomicInteger();

    @BeforeEach
    void start() {
        timer.setThreadPool(task -> {
            if (missingThreads.getAndDecrement() > 0) {
                throw new OutOfMemoryError("unable to create native thread");
            }
            task.run();
        });
        timer.start();
    }

    @AfterEach
    void stop() {
        timer.stop();
    }

    @Test
    void aPeriodicTaskContinuesAfterNoThreadCouldBeStarted() {
        missingThreads.set(3);
        var _ = timer.scheduleWithFixedDelay(runs::incrementAndGet, 1, 1, TimeUnit.MILLISECONDS, true);

        await().atMost(LIMIT).until(() -> runs.get() >= 3);
    }

    @Test
    void aSingleTaskRunsOnceWhenAThreadIsAvailableAgain() {
        missingThreads.set(3);
        Future<?> task = timer.schedule(runs::incrementAndGet, 0, TimeUnit.MILLISECONDS);

        await().atMost(LIMIT).until(() -> task.isDone() && timer.size() == 0);
        assertThat(runs).hasValue(1);
    }

    @Test
    void aPeriodicTaskSurvivesItsOwnFailureAndEndsWhenItIsCancelled() {
        Future<?> task = timer.scheduleWithFixedDelay(
                () -> {
                    throw new IllegalStateException("run " + runs.incrementAndGet());
                },
                0,
                100,
                TimeUnit.MILLISECONDS,
                false);
        await().atMost(LIMIT).until(() -> runs.get() >= 3);

        task.cancel(false);

        await().atMost(LIMIT).until(() -> timer.size() == 0);
    }

    @Test
    void delaysStayNearThePeriodAndReachItsMultiples() {
        Random random = new Random(1);
        for (int round = 0; round < 1000; round++) {
            long period = 1000L * (1 + random.nextInt(500));
            long due = random.nextInt(10_000_000);
            for (int run = 0; run < 30; run++) {
                long ended = due + random.nextInt((int) period / 100);
                long delay = ProtocolTimer.alignedDelay(ended, period);
                assertThat(delay).isBetween(period * 95 / 100, period);
                due = ended + delay;
            }
            assertThat(due % period).isZero();
        }
    }
}
