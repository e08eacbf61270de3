package org.systole.core.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RequestBudgetTest {
    private static final int MAX_BYTES = 4000;

    private long nanos;
    private final RequestBudget budget = new RequestBudget(WorkerProtocol.ROUTED, true, MAX_BYTES, () -> nanos);
    private CompletableFuture<byte[]> response = CompletableFuture.completedFuture(new byte[0]);

    private int accepted(int bytes) {
        for (int count = 0; count < 10_000; count++) {
            try {
                var _ = budget.handle(WorkerProtocol.ROUTED, new byte[bytes], (kind, body) -> response);
            } catch (IOException e) {
                return count;
            }
        }
        return Integer.MAX_VALUE;
    }

    @Test
    void aBurstIsFollowedByASteadyRate() {
        assertThat(accepted(0)).isEqualTo(RequestBudget.BURST);
        nanos += TimeUnit.SECONDS.toNanos(1);
        assertThat(accepted(0)).isEqualTo(RequestBudget.PER_SECOND);
    }

    @Test
    void bytesAreLimited() {
        assertThat(accepted(1000)).isEqualTo(4);
        nanos += TimeUnit.SECONDS.toNanos(1);
        assertThat(accepted(1000)).isEqualTo(1);
    }

    @Test
    void openRequestsAreLimited() {
        response = new CompletableFuture<>();
        assertThat(accepted(0)).isEqualTo(RequestBudget.MAX_OPEN);
        response.complete(new byte[0]);
        assertThat(accepted(0)).isPositive();
    }
}
