package org.systole.itests.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.systole.itests.chaos.FaultKind.Scope;

class RoundPlannerTest {
    private static List<List<Fault>> rounds(int nodes, long seed, int count) {
        RoundPlanner planner = new RoundPlanner(nodes, EnumSet.allOf(FaultKind.class), seed);
        return Stream.generate(planner::next).limit(count).toList();
    }

    private static List<Integer> victims(List<Fault> round) {
        return round.stream()
                .filter(fault -> fault.kind().scope() == Scope.NODE)
                .map(Fault::node)
                .toList();
    }

    @Test
    void theSeedDecidesTheRounds() {
        assertThat(rounds(5, 1, 20)).isEqualTo(rounds(5, 1, 20)).isNotEqualTo(rounds(5, 2, 20));
    }

    @Test
    void everyKindOccursInOneCycle() {
        assertThat(rounds(5, 1, FaultKind.values().length).stream()
                        .flatMap(List::stream)
                        .map(Fault::kind))
                .contains(FaultKind.values());
    }

    @Test
    void aMinorityFailsAtMost() {
        assertThat(rounds(5, 1, 1000))
                .map(RoundPlannerTest::victims)
                .allSatisfy(
                        victims -> assertThat(victims).doesNotHaveDuplicates().hasSizeLessThan(3))
                .anyMatch(victims -> victims.size() == 2);
    }

    @Test
    void theTwoSurvivorsOfThreeKeepTheirLink() {
        assertThat(rounds(3, 1, 1000))
                .filteredOn(round -> !victims(round).isEmpty())
                .isNotEmpty()
                .allSatisfy(round -> {
                    int one = victims(round).get(0) % 3 + 1;
                    int other = one % 3 + 1;
                    assertThat(round).noneMatch(fault -> fault.cuts(one, other, 3) || fault.cuts(other, one, 3));
                });
    }

    @Test
    void theSurvivorOfTwoKeepsItsAgent() {
        assertThat(rounds(2, 1, 1000))
                .filteredOn(round -> round.stream().anyMatch(fault -> fault.kind() == FaultKind.MISSING_AGENT))
                .isNotEmpty()
                .allMatch(round -> victims(round).isEmpty());
    }
}
