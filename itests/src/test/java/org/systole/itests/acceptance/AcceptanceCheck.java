package org.systole.itests.acceptance;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.systole.itests.fixture.SystoleStack;

/**
 * Systole recovers from each scenario. The layouts have separate subclasses, because a class is the unit that runs
 * concurrently with others. {@code -Dacceptance.scenarios=PATTERN} selects some combinations.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(value = 8, unit = TimeUnit.MINUTES)
abstract class AcceptanceCheck {
    private final String layouts;

    /** Takes a regular expression for the names of the layouts. */
    AcceptanceCheck(String layouts) {
        this.layouts = layouts;
    }

    List<Combination> combinations() {
        String selected = System.getProperty("acceptance.scenarios", ".*");
        return Combination.matching("(" + layouts + ")-.*").stream()
                .filter(combination -> combination.name().matches(selected))
                .toList();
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
