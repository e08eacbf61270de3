package org.systole.itests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KnownFailuresTest {
    private static final Outcome PASSED = new Outcome(true, Duration.ZERO, List.of(), false);
    private static final Outcome DOWN = new Outcome(false, Duration.ofMinutes(2), List.of(), false);
    private static final Outcome TWICE = new Outcome(false, Duration.ZERO, List.of(), true);

    private final KnownFailures list =
            KnownFailures.parse("# Comment\n\n2-stop-fails no-recovery\n    A reason\n    in two lines.\n\n");
    private final Combination listed = Combination.matching("2-stop-fails").get(0);
    private final Combination unlisted = Combination.matching("3-stop-fails").get(0);

    @Test
    void everyEntryNamesACombination() throws IOException {
        assertThat(Combination.matching(".*").stream().map(Combination::name))
                .containsAll(KnownFailures.load().symptoms().keySet());
    }

    @Test
    void onlyAListedCombinationMayFail() {
        assertThat(list.deviation(listed, DOWN)).isEmpty();
        assertThat(list.deviation(unlisted, PASSED)).isEmpty();
        assertThat(list.deviation(unlisted, DOWN).orElseThrow()).contains("has failed with no-recovery");
    }

    @Test
    void aListedCombinationThatPassesIsReported() {
        assertThat(list.deviation(listed, PASSED).orElseThrow()).contains("remove it from known-failures.txt");
    }

    @Test
    void anEntryExcusesNoOtherSymptom() {
        assertThat(list.deviation(listed, TWICE).orElseThrow()).contains("ran-twice", "lists no-recovery");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a no-recovery\n", "a slow\n Reason.", "a\n Reason.", "a ran-twice\n X.\na ran-twice\n Y."})
    void anIncompleteOrRepeatedEntryIsRejected(String text) {
        assertThatIllegalArgumentException().isThrownBy(() -> KnownFailures.parse(text));
    }
}
