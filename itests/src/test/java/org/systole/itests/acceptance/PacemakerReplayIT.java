package org.systole.itests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code systole migrate replay} explains the inputs that a real Pacemaker saves during a few short scenarios. */
@Tag("cluster")
@Timeout(value = 8, unit = TimeUnit.MINUTES)
class PacemakerReplayIT {
    @ParameterizedTest
    @ValueSource(strings = {"2-active-power-cut", "3-primary-power-cut", "3-stop-fails"})
    void everyDifferenceIsIntentional(String scenario) throws IOException {
        PacemakerInputs inputs =
                new PacemakerInputs(Combination.matching(scenario).get(0));
        assertThat(inputs.play().failedStep()).isEmpty();
        assertThat(inputs.files())
                .as("each scenario fences a node, which Pacemaker saves as a warning")
                .anyMatch(file -> file.getFileName().toString().startsWith("pe-warn-"));

        PacemakerInputs.Replayed replayed = inputs.replay();
        assertThat(replayed.inputs())
                .as(replayed.text())
                .isEqualTo(inputs.files().size());
        assertThat(replayed.unexplained()).as(replayed.text()).isZero();
        // The power cut can truncate the file that Pacemaker has just written.
        assertThat(replayed.skipped()).as(replayed.text()).isLessThan(2);
    }
}
