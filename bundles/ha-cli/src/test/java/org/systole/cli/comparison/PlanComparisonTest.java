package org.systole.cli.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.systole.cib.Element;
import org.systole.cli.comparison.PlanComparison.Level;

class PlanComparisonTest {
    private static SimulationOutput output(String action, String state) {
        return SimulationOutput.parse(
                "Transition Summary:\n  * " + action + "\n\nRevised Cluster Status:\n  * " + state + "\n");
    }

    private static Optional<Level> level(String action, String state) {
        return new PlanComparison(
                        Element.of("cib"),
                        output("Stop a ( n1 ) due to no quorum", "a: Stopped"),
                        output(action, state))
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
    void theOldRoleNamesAreNoOtherAction() {
        assertThat(output("Promote Master ( Slave -> Master n1 )", "").actions())
                .containsExactly("Promote Master ( Unpromoted -> Promoted n1 )");
    }

    @Test
    void findsTheReasonOfAnAction() {
        assertThat(output("Stop a ( n1 ) due to no quorum (blocked)", "").reason("Stop a ( n1 ) blocked"))
                .isEqualTo("no quorum");
        assertThat(output("Fence (off) n1 'peer is lost'", "").reason("Fence (off) n1"))
                .isEqualTo("peer is lost");
    }

    @Test
    void aBlockedActionIsAnotherAction() {
        assertThat(level("Stop a ( n1 ) due to no quorum (blocked)", "a: Stopped"))
                .contains(Level.ACTIONS);
    }
}
