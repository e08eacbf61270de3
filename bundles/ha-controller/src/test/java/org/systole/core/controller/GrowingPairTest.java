package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.OneOfTwo.NODE1;
import static org.systole.core.controller.OneOfTwo.NODE2;
import static org.systole.core.controller.OneOfTwo.NODE3;
import static org.systole.core.controller.OneOfTwo.ON;

import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.core.controller.event.Event;
import org.systole.core.controller.event.Event.Submission.How;
import org.systole.core.state.Capabilities;
import org.systole.core.state.Entry;
import org.systole.core.state.Fencing;

/** A pair that gets a third node or a witness. */
class GrowingPairTest {
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void itFailsOverUntilTheThirdNodeHasJoined(boolean witness) {
        OneOfTwo node = new OneOfTwo(NODE1, ON).addThirdNode(witness);
        assertThat(node.state.nodes()).containsKey(NODE3);

        node.losePeer().after(10);
        assertThat(node.stepNames()).containsExactly("PowerOff");

        node.endStep(How.ACCEPTED).endStep(How.ACCEPTED);
        node.tell(new Event.FencingEnded(node.state.fencings().get(NODE2), Fencing.Outcome.CONFIRMED, ""))
                .after(1);
        assertThat(node.operations).contains("start web");
    }

    @Test
    void theAddedNodeIsNotOneOfTheTwo() {
        OneOfTwo node = new OneOfTwo(NODE1, ON).addThirdNode(true);

        assertThat(node.state.layout().isTwoNodeModeFor(NODE1)).isTrue();
        assertThat(node.state.layout().isTwoNodeModeFor(NODE3)).isFalse();
    }

    @Test
    void theThirdNodeVotesOnlyAfterThePeerKnowsThatTwoNodeModeHasEnded() {
        OneOfTwo node = new OneOfTwo(NODE1, ON).addThirdNode(true);
        node.committed.clear();

        node.startThirdNode();

        assertThat(node.committed)
                .filteredOn(Entry.Voters.class::isInstance)
                .<Set<?>>map(entry -> ((Entry.Voters) entry).voters())
                .containsExactly(Set.of(NODE1, NODE2), Set.of(NODE1, NODE2, NODE3));
        assertThat(node.losePeer().after(60).steps).isEmpty();
    }

    /** Otherwise the two original nodes would have no quorum after a failure of the third. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPeerThatIsDownRegainsItsVoteWhenTheThirdNodeVotes(boolean witness) {
        OneOfTwo node = new OneOfTwo(NODE1, ON).addThirdNode(witness);
        node.losePeer().after(10).endStep(How.ACCEPTED).endStep(How.ACCEPTED);
        node.tell(new Event.FencingEnded(node.state.fencings().get(NODE2), Fencing.Outcome.CONFIRMED, ""))
                .after(1);
        assertThat(node.state.layout().voters()).containsExactly(NODE1);

        node.startThirdNode();

        assertThat(node.state.layout().voters()).containsExactly(NODE1, NODE2, NODE3);
    }

    @Test
    void aNodeThatIsRestartedAsAWitnessReportsThatItsResourcesMayBeRunning() {
        OneOfTwo active = new OneOfTwo(NODE2, ON).tell(new Event.AgentsChanged(OneOfTwo.agents(Capabilities.WITNESS)));

        assertThat(active.problems()).contains("node2 was restarted as a witness");
        assertThat(new OneOfTwo(NODE2, ON).problems()).doesNotContain("as a witness");
    }
}
