package org.systole.core.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class TimeLimitTest {
    private static final Duration SOON = Duration.ofMinutes(1);

    @Test
    void onlyAnAnswerThatHasNotComeIsLate() {
        CompletableFuture<String> late = new CompletableFuture<>();
        CompletableFuture<String> given = new CompletableFuture<>();
        CompletableFuture<String> failed = CompletableFuture.failedFuture(new IOException("it left the view"));
        TimeLimit.of(given, Duration.ofMillis(900), () -> late.complete("given"));
        given.complete("yes");
        TimeLimit.of(failed, Duration.ZERO, () -> late.complete("failed"));
        TimeLimit.of(new CompletableFuture<>(), Duration.ofSeconds(1), () -> late.complete("missing"));

        assertThat(late).succeedsWithin(SOON).isEqualTo("missing");
    }

    @Test
    void whatIsDoneAboutOneDoesNotHoldUpTheNext() {
        CompletableFuture<String> next = new CompletableFuture<>();
        TimeLimit.of(new CompletableFuture<>(), Duration.ofMillis(10), next::join);
        TimeLimit.of(new CompletableFuture<>(), Duration.ofMillis(50), () -> next.complete("late"));

        assertThat(next).succeedsWithin(SOON);
    }

    @Test
    void expiresAlsoIfNoThreadCanBeStarted() {
        CompletableFuture<String> late = new CompletableFuture<>();
        TimeLimit.of(new CompletableFuture<>(), Duration.ofMillis(10), () -> late.complete("late"), task -> {
            throw new OutOfMemoryError("unable to create native thread");
        });

        assertThat(late).succeedsWithin(SOON);
    }

    @Test
    void anEarlierLimitMovesTheAlarmAndALaterOneOutlivesIt() {
        CompletableFuture<String> distant = new CompletableFuture<>();
        CompletableFuture<String> given = new CompletableFuture<>();
        CompletableFuture<String> late = new CompletableFuture<>();
        TimeLimit.of(distant, ChronoUnit.FOREVER.getDuration(), () -> late.complete("distant"));
        TimeLimit.of(given, Duration.ofMillis(100), () -> {});
        TimeLimit.of(new CompletableFuture<>(), Duration.ofMillis(300), () -> late.complete("missing"));
        given.complete("yes");

        assertThat(late).succeedsWithin(SOON).isEqualTo("missing");
        distant.complete("yes");
    }
}
