package org.systole.core.node.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class NodeTimerTest {
    @Test
    void completesAnAnswerThatDoesNotCome() {
        assertThat(NodeTimer.SYSTEM.completeAfter(new CompletableFuture<>(), Duration.ofMillis(1), "late"))
                .succeedsWithin(Duration.ofSeconds(30))
                .isEqualTo("late");
    }

    @Test
    void repeatsATask() throws InterruptedException {
        CountDownLatch runs = new CountDownLatch(3);
        Runnable stop = NodeTimer.SYSTEM.repeat("test-timer", Duration.ofMillis(1), runs::countDown);
        boolean repeated = runs.await(30, TimeUnit.SECONDS);
        stop.run();
        assertThat(repeated).isTrue();
    }
}
