package org.systole.core.transport.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.jgroups.util.TimeScheduler;
import org.jgroups.util.TimeScheduler3;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TicksTest {
    private static final Duration SOON = Duration.ofSeconds(60);

    private final TimeScheduler timer = new TimeScheduler3();
    private final AtomicInteger wanted = new AtomicInteger();
    private final AtomicInteger done = new AtomicInteger();
    private final AtomicInteger asked = new AtomicInteger();

    @AfterEach
    void end() {
        timer.stop();
    }

    private boolean reason() {
        asked.incrementAndGet();
        return done.get() < wanted.get();
    }

    @Test
    void findsAReasonUntoldAndRestsWhenItIsGone() {
        new Ticks(1, this::reason, done::incrementAndGet).start(timer);
        await().atMost(SOON).until(() -> asked.get() >= 2);
        assertThat(done).hasValue(0);

        wanted.set(20);
        await().atMost(SOON).until(() -> done.get() >= 20);
        int looks = asked.get();
        await().atMost(SOON).until(() -> asked.get() >= looks + 3);
        assertThat(done.get()).as("one more if a look met the last tick").isBetween(20, 21);
    }

    @Test
    void goesOnAfterATickThatFails() {
        wanted.set(3);
        new Ticks(1, this::reason, () -> {
                    throw new IllegalStateException("tick " + done.incrementAndGet());
                })
                .start(timer);
        await().atMost(SOON).until(() -> done.get() >= 3);
    }
}
