package org.systole.itests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.systole.itests.fixture.Layout;

class ScenarioTest {
    private static final Duration LONG = Duration.ofSeconds(4);

    private static Combination named(String name) {
        return Combination.matching(name).get(0);
    }

    @Test
    void everyCombinationBelongsToOneTestClass() {
        List<AcceptanceCheck> tests = List.of(
                new AcceptancePairIT(), new AcceptanceWitnessIT(), new AcceptanceVotersIT(), new AcceptanceWorkersIT());

        assertThat(tests.stream().flatMap(test -> test.combinations().stream()).map(Combination::name))
                .containsExactlyInAnyOrderElementsOf(Combination.matching(".*").stream()
                        .map(Combination::name)
                        .toList());
    }

    @Test
    void aNameSelectsOneCombinationAndStatesItsLayout() {
        for (Combination combination : Combination.matching(".*")) {
            assertThat(Combination.matching(combination.name())).hasSize(1);
            assertThat(combination.name()).startsWith(combination.spec().layout() + "-");
        }
    }

    @Test
    void theActiveAndTheStandbyNodeAreWorkersIfThereAreAny() {
        assertThat(Role.ACTIVE.nodes(Layout.TWO_WORKERS)).containsExactly("node2");
        assertThat(Role.STANDBY.nodes(Layout.TWO_WORKERS)).containsExactly("node1");
        assertThat(Role.THIRD.nodes(Layout.PAIR_WITH_WITNESS))
                .singleElement()
                .matches(Layout.PAIR_WITH_WITNESS::isWitness);
        assertThat(Role.STANDBY.nodes(Layout.ONE_NODE)).isEmpty();
    }

    @Test
    void aFencingNeedsACauseOnItsLayout() {
        Outcome standbyFenced = new Outcome(true, Duration.ZERO, List.of("node1"), false);

        assertThat(named("2-switch-away-5s").symptom(standbyFenced)).isEmpty();
        assertThat(named("3-switch-away-5s").symptom(standbyFenced)).contains(Symptom.FENCED_WITHOUT_CAUSE);
    }

    @Test
    void theMostSeriousSymptomCounts() {
        Combination combination = named("3-short-outages");
        Optional<Throwable> failure = Optional.of(new AssertionError());

        assertThat(combination.symptom(new Outcome(false, LONG, List.of(), true, failure)))
                .contains(Symptom.RAN_TWICE);
        assertThat(combination.symptom(new Outcome(true, LONG, List.of(), false, failure)))
                .contains(Symptom.STEP_FAILED);
        assertThat(combination.symptom(new Outcome(false, LONG, List.of(), false)))
                .contains(Symptom.NO_RECOVERY);
        assertThat(combination.symptom(new Outcome(true, LONG, List.of(), false)))
                .contains(Symptom.INTERRUPTED);
        assertThat(named("3-start-fails").symptom(new Outcome(true, LONG, List.of(), false)))
                .isEmpty();
    }

    @Test
    void anUnsafeOrMissingRecoveryIsNotShownAsAnOutage() {
        Duration outage = Duration.ofMillis(4200);

        assertThat(new Outcome(true, outage, List.of("node2"), false).cells()).isEqualTo("4 s | 1");
        assertThat(new Outcome(false, outage, List.of(), false).cells()).contains("needs an operator");
        assertThat(new Outcome(true, outage, List.of(), true).cells()).contains("ran twice");
    }
}
