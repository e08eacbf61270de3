package org.systole.itests.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The beginning of one story of {@code benchmarks/search --real}. */
@Tag("cluster")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class RealSearchIT {
    private static final long SEED = Long.getLong("search.seed", 26);
    private static final int STEPS = Integer.getInteger("search.steps", 15);

    @Test
    void nothingIsViolated() throws Exception {
        AtomicInteger steps = new AtomicInteger();

        RealSearch.Outcome outcome = RealSearch.play(SEED, () -> steps.incrementAndGet() <= STEPS);

        assertThat(outcome.violations()).as(outcome::toString).isEmpty();
        assertThat(outcome.story().steps()).hasSizeGreaterThanOrEqualTo(STEPS);
    }
}
