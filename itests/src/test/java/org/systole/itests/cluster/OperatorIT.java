package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.testbed.operator.Operator;

/** Lives with a running cluster for a while; {@code benchmarks/operator} does so for longer. */
@Tag("cluster")
class OperatorIT {
    private static final int CHANGES = 25;

    @Test
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void whatRunsIsWhatIsConfigured() throws InterruptedException {
        long seed = Long.getLong("operator.seed", 1);

        assertThat(Operator.run(CHANGES, seed, System.out))
                .as("differences between configuration and kernel with -Doperator.seed=%d", seed)
                .isEmpty();
    }
}
