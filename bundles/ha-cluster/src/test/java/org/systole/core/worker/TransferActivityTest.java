package org.systole.core.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.worker.TransferActivity.LARGE_BYTES;
import static org.systole.core.worker.TransferActivity.MAX_GAP;
import static org.systole.core.worker.TransferActivity.MAX_STALL;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class TransferActivityTest {
    private long nanos;
    private final TransferActivity activity = new TransferActivity(() -> nanos);

    private boolean isActiveAfter(Duration time) {
        nanos += time.toNanos();
        return activity.isActive();
    }

    @Test
    void aSmallFrameIsNoTransfer() {
        activity.received(0, LARGE_BYTES - 1);

        assertThat(activity.isActive()).isFalse();
    }

    @Test
    void aLargeFrameCountsUntilItStallsForTooLong() {
        activity.received(0, LARGE_BYTES);
        assertThat(isActiveAfter(MAX_STALL.minusSeconds(1))).isTrue();

        activity.received(1, LARGE_BYTES);
        assertThat(isActiveAfter(MAX_STALL.minusSeconds(1))).isTrue();
        assertThat(isActiveAfter(Duration.ofSeconds(1))).isFalse();
    }

    @Test
    void aFinishedTransferCountsOnlyBriefly() {
        CompletableFuture<Void> response = new CompletableFuture<>();
        activity.track(response);
        assertThat(isActiveAfter(MAX_GAP)).isTrue();

        activity.received(LARGE_BYTES, LARGE_BYTES);
        response.complete(null);
        assertThat(activity.isActive()).isTrue();
        assertThat(isActiveAfter(MAX_GAP)).isFalse();
    }
}
