package org.systole.itests.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.systole.itests.policy.PlanComparison.Level;

class PlanComparisonTest {
    private static SimulationOutput output(String action, String state) {
        return SimulationOutput.parse(
                "Transition Summary:\n  * " + action + "\n\nRevised Cluster Status:\n  * " + state + "\n");
    }

    private static Optional<Level> level(String action, String state) {
        return new PlanComparison(
                        new Tag("cib"), output("Stop a ( n1 ) due to no quorum", "a: Stopped"), output(action, state))
                .level();
    }

    @Test
    void reportsTheMostImportantDifference() {
        assertThat(level("Stop   a (  n1 )  due to no quorum", "a: Stopped")).isEmpty();
        assertThat(level("Stop a ( n1 )", "a: Stopped")).contains(Level.REASONS);
        assertThat(level("Stop a ( n1 )", "a: Started")).contains(Level.FINAL_STATE);
        assertThat(level("Stop a ( n2 )", "a: Started")).contains(Level.ACTIONS);
    }

    @Test
    void aBlockedActionIsAnotherAction() {
        assertThat(level("Stop a ( n1 ) due to no quorum (blocked)", "a: Stopped"))
                .contains(Level.ACTIONS);
    }
}
