package org.systole.web.show;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.core.model.ProblemCode;

class RemedyButtonsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Fix the cause, and run: systole resource cleanup web.1    | [[resource, cleanup, web.1]]
            Run systole fencing drill, and then systole why a.        | [[fencing, drill], [why, a]]
            If it is off, run: systole fence confirm n1               | [[fence, confirm, n1, --is-off]]
            Run: systole property set two-node=true (see the manual)  | [[property, set, two-node=true]]
            Run: systole fence release --reason TEXT                  | [[fence, release]]
            If one is off, run: systole fence confirm NODE            | []
            Run systole diagnose on that node.                        | []
            To list the changes, run on n1: systole set-aside show    | []
            """)
    void onlyACompleteCommandBecomesAButton(String remedy, String commands) {
        assertThat(RemedyButtons.in(remedy).stream()
                        .map(button -> button.get("words"))
                        .toList())
                .hasToString(commands);
    }

    @ParameterizedTest
    @CsvSource({"fence confirm n1, true", "fence release --reason TEXT, true", "drain n1, true", "online n1, false"})
    void aRemedyThatTakesANodeAwayIsGrave(String command, boolean grave) {
        assertThat(RemedyButtons.in("Run: systole " + command).getFirst()).containsEntry("grave", grave);
    }

    @Test
    void aReasonIsAskedFor() {
        Map<String, Object> button = RemedyButtons.in(
                        ProblemCode.CIRCUIT_BREAKER.of("", "").remedy())
                .getFirst();

        assertThat(button).containsEntry("needsReason", true);
    }

    /** The others must run on a certain node, or need files or values that only the operator knows. */
    @Test
    void everyGeneralRemedyWithACommandHasAButton() {
        assertThat(Stream.of(ProblemCode.values()).filter(code -> {
                    String remedy = code.of("a", "").remedy();
                    return remedy.contains("systole ")
                            && RemedyButtons.in(remedy).isEmpty();
                }))
                .containsExactlyInAnyOrderElementsOf(Set.of(
                        ProblemCode.DIVERGED_LOGS,
                        ProblemCode.DUPLICATE_NAME,
                        ProblemCode.SECRET_MISSING,
                        ProblemCode.PVFS2_SERVER_MISSING,
                        ProblemCode.OTHER));
    }
}
