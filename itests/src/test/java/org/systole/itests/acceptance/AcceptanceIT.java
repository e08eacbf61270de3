package org.systole.itests.acceptance;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.systole.itests.fixture.SystoleStack;

/** Systole recovers from each scenario on each layout. {@code -Dacceptance.scenarios=PATTERN} selects some. */
@Tag("cluster")
@Timeout(value = 8, unit = TimeUnit.MINUTES)
class AcceptanceIT {
    static List<Combination> combinations() {
        return Combination.matching(System.getProperty("acceptance.scenarios", ".*"));
    }

    @ParameterizedTest
    @MethodSource("combinations")
    void theServiceReturnsWithoutAnOperator(Combination combination) throws IOException {
        Outcome outcome = combination.run("Systole", SystoleStack::new);

        KnownFailures.load().deviation(combination, outcome).ifPresent(deviation -> {
            throw new AssertionError(deviation, outcome.failedStep().orElse(null));
        });
    }
}
