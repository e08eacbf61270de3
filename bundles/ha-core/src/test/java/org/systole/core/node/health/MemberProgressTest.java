package org.systole.core.node.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.core.model.Incarnation;

class MemberProgressTest {
    private static final NodeId NODE = new NodeId("n2");

    private final MemberProgress progress = new MemberProgress();

    private Set<NodeId> behindAfterManyRounds(IntConsumer inEachRound) {
        for (int round = 0; round < 2 * MemberProgress.MAX_ROUNDS; round++) {
            nextRound(1);
            inEachRound.accept(round);
        }
        return nextRound(1);
    }

    private Set<NodeId> nextRound(long incarnation) {
        return progress.nextRound(Map.of(NODE, new Incarnation("uuid", "boot", incarnation)));
    }

    @Test
    void anIdleMemberKeepsUp() {
        assertThat(behindAfterManyRounds(round -> progress.reported(NODE, 7, 7)))
                .isEmpty();
    }

    @Test
    void aSlowMemberThatAdvancesKeepsUp() {
        assertThat(behindAfterManyRounds(round -> progress.reported(NODE, round, 1000)))
                .isEmpty();
    }

    @Test
    void aMemberThatIsStuckAtAnOldEntryIsBehind() {
        assertThat(behindAfterManyRounds(round -> progress.reported(NODE, 7, 8)))
                .containsExactly(NODE);
    }

    @Test
    void aSilentMemberIsBehindUntilItRestarts() {
        assertThat(behindAfterManyRounds(round -> {})).containsExactly(NODE);
        assertThat(nextRound(2)).isEmpty();
    }
}
