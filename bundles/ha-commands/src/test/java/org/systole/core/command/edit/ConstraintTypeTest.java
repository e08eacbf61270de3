package org.systole.core.command.edit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.FakeTerminal;

class ConstraintTypeTest {
    private final EditedCluster cluster = new EditedCluster().withUnits("a", "b", "c");

    @ParameterizedTest
    @CsvSource({
        "location a prefers node1=50, rsc=a node=node1 score=50",
        "create location a avoids node1, score=-INFINITY",
        "location a avoids node1=-5, score=5",
        "colocation add a with master b 7, rsc=a with-rsc-role=Promoted with-rsc=b score=7",
        "colocation a with b score=-INFINITY, with-rsc=b score=-INFINITY",
        "order promote a then b kind=Optional, first-action=promote first=a then-action=start then=b kind=Optional"
    })
    void isCreatedOnce(String line, String expected) {
        assertThat(cluster.run("constraint " + line, "constraint list")).contains(expected);
        assertThat(cluster.refusal("constraint " + line)).contains("already exists");
    }

    @Test
    void isUpdatedAndDeletedByItsName() {
        assertThat(cluster.run(
                        "constraint colocation a with b id=x", "constraint update x score=3", "constraint show x"))
                .contains("score=3");
        assertThat(cluster.run("constraint delete x", "constraint list")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "location a prefers nod1, node1",
        "location a prefers node1=x, whole number",
        "order a b, then",
        "order a then absent, does not exist",
        "order a then b knd=Optional, kind"
    })
    void badInputChangesNothing(String line, String message) {
        assertThat(cluster.refusal("constraint " + line)).contains(message);
    }

    @Test
    void aColocationNeedsAScore() {
        assertThat(cluster.refusal("constraint colocation a with b score=")).contains("needs a score");
        cluster.run("constraint colocation a with b id=x");
        assertThat(cluster.refusal("constraint update x score=")).contains("needs a score");
    }

    @ParameterizedTest
    @CsvSource({"avoids node1=10, true", "prefers node1=-10, true", "avoids node1, false", "prefers node1=10, false"})
    void aFiniteNegativeScoreIsSaidToBan(String words, boolean warns) {
        FakeTerminal terminal = new FakeTerminal();

        assertThat(cluster.execute("constraint location a " + words, terminal)).isEqualTo(ExitCode.OK);

        assertThat(terminal.err().contains("total score is negative")).isEqualTo(warns);
    }
}
