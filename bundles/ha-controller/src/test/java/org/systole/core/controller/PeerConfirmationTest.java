package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.OneOfTwo.NODE1;
import static org.systole.core.controller.OneOfTwo.NODE2;
import static org.systole.core.controller.OneOfTwo.ON;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.core.controller.event.Event;
import org.systole.core.controller.event.Event.Submission.How;
import org.systole.core.controller.event.TakeoverStep;
import org.systole.core.request.Answer;
import org.systole.core.request.Verb;

class PeerConfirmationTest {
    private static OneOfTwo confirm(OneOfTwo node, NodeId target) {
        return node.tell(new Event.Asked(1, new Verb.ConfirmDown(target, "root stonith_admin")));
    }

    private static boolean givesUpPeerLog(OneOfTwo node) {
        return ((TakeoverStep.BecomeSoleVoter) node.steps.get(0)).giveUpPeerLog();
    }

    @Test
    void aWorkingVoterContinuesAndThePeerKeepsItsLog() {
        OneOfTwo node = confirm(new OneOfTwo(NODE1, ON).losePeer(), NODE2).endStep(How.ACCEPTED);

        assertThat(givesUpPeerLog(node)).isFalse();
        assertThat(node.answers)
                .containsExactly(new Answer.Done("node2 is confirmed to be down, and node1 continues alone"));
    }

    @Test
    void aRebootedNodeGivesUpTheLogOfItsPeer() {
        OneOfTwo node = confirm(new OneOfTwo(NODE1, ON).reboot(), NODE2)
                .endStep(How.ACCEPTED)
                .after(2);

        assertThat(givesUpPeerLog(node)).isTrue();
        assertThat(node.answers)
                .singleElement()
                .asString()
                .contains("that node2 made alone is lost")
                .doesNotContain("var/raft");
        assertThat(node.operations).contains("start web");
    }

    @Test
    void onlyAnAbsentPeerInTwoNodeModeCanBeConfirmed() {
        for (OneOfTwo node : List.of(
                confirm(new OneOfTwo(NODE1, ON).reboot(), NODE1),
                confirm(new OneOfTwo(NODE1, ON).reboot().see(true), NODE2),
                confirm(new OneOfTwo(NODE1).reboot(), NODE2))) {
            assertThat(node.steps).isEmpty();
            assertThat(node.answers).singleElement().isInstanceOf(Answer.Refused.class);
        }
    }
}
