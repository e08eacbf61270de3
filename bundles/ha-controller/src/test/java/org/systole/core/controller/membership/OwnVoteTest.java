package org.systole.core.controller.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.OneOfTwo.NODE1;
import static org.systole.core.controller.OneOfTwo.NODE2;
import static org.systole.core.controller.OneOfTwo.ON;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.systole.core.controller.Members;
import org.systole.core.controller.OneOfTwo;
import org.systole.core.controller.event.Event;
import org.systole.core.controller.event.Event.Submission.How;
import org.systole.core.request.Verb;
import org.systole.core.state.Capabilities;
import org.systole.core.state.Fencing;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.TwoNodeVote;

class OwnVoteTest {
    static Stream<Event> doubts() {
        return Stream.of(
                new Event.Paused(21_000), new Event.LogUsable(false), new Event.WasAway(), new Event.DrainSelf());
    }

    @ParameterizedTest
    @MethodSource("doubts")
    void aNodeWithAFaultOfItsOwnFencesNothing(Event event) {
        assertThat(new OneOfTwo(NODE1, ON).losePeer().tell(event).after(60).steps)
                .isEmpty();
    }

    @Test
    void aPausedNodeMayTakeOverAgainOnceItHasHadQuorum() {
        assertThat(new OneOfTwo(NODE2, ON).tell(new Event.Paused(21_000)).losePeer().steps)
                .hasSize(1);
    }

    @Test
    void aNodeThatBootsAloneFencesNothingAndStartsNothing() {
        OneOfTwo node = new OneOfTwo(NODE1, ON).reboot().after(120);

        assertThat(node.steps).isEmpty();
        assertThat(node.operations).isEmpty();
        assertThat(node.problems()).contains("waits and fences nothing", "systole fence confirm node2");
    }

    @Test
    void aShutdownHandsOverTheVote() {
        OneOfTwo node = new OneOfTwo(NODE2, ON).tell(new Event.DrainSelf()).after(5);

        assertThat(node.exited).isTrue();
        assertThat(node.state.roll().voters()).containsExactly(NODE1);
        assertThat(node.reboot().problems()).contains("It was the last voter");
    }

    @Test
    void soDoesAShutdownInMaintenanceMode() {
        OneOfTwo node = new OneOfTwo(NODE2, ON, "maintenance-mode=true").tell(new Event.DrainSelf());

        assertThat(node.exited).isTrue();
        assertThat(node.state.roll().voters()).containsExactly(NODE1);
    }

    @Test
    void aDrainedPeerKeepsItsVoteUntilItHasReleasedIt() {
        OneOfTwo node =
                new OneOfTwo(NODE1, ON).peerSets(NodeRecord.SHUTDOWN, "1").after(5);
        assertThat(node.state.node(NODE2).drained(Members.life(NODE2))).isTrue();
        assertThat(node.state.layout().mayLoseVote(NODE2)).isFalse();
        assertThat(node.controller.votes().expected()).isEqualTo(2);

        node.peerSets(TwoNodeVote.ATTRIBUTE, TwoNodeVote.released(Members.life(NODE2)));

        assertThat(node.see(false).after(60).controller.quorate()).isTrue();
        assertThat(node.steps).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"boot, true", "next-boot, true", "next-boot, false"})
    void theLastVoterFencesItsAbsentPeerAfterARestartBeforeItStartsAnything(String boot, boolean startupFencing) {
        OneOfTwo node = new OneOfTwo(NODE1, ON, "startup-fencing=" + startupFencing)
                .peerSets(NodeRecord.SHUTDOWN, "1")
                .after(5)
                .peerSets(TwoNodeVote.ATTRIBUTE, TwoNodeVote.released(Members.life(NODE2)));
        node.operations.clear();

        node.restartIn(boot).elect().after(19);
        assertThat(node.problems()).contains("node1 was the last voter");
        assertThat(node.state.fencings()).isEmpty();
        assertThat(node.after(2).operations).doesNotContain("start web");

        node.tell(new Event.FencingEnded(node.state.fencings().get(NODE2), Fencing.Outcome.CONFIRMED, ""))
                .after(1);
        assertThat(node.operations).contains("start web");
    }

    @Test
    void aLastVoterThatLosesPowerAfterEachFencingPauses() {
        OneOfTwo node = new OneOfTwo(NODE1, ON)
                .peerSets(NodeRecord.SHUTDOWN, "1")
                .after(5)
                .peerSets(TwoNodeVote.ATTRIBUTE, TwoNodeVote.released(Members.life(NODE2)));
        for (String boot : List.of("second-boot", "third-boot")) {
            node.restartIn(boot).elect().after(21);
            node.tell(new Event.FencingEnded(node.state.fencings().get(NODE2), Fencing.Outcome.CONFIRMED, ""))
                    .after(1);
        }

        assertThat(node.restartIn("fourth-boot").elect().after(1700).state.fencings())
                .isEmpty();
        assertThat(node.problems()).contains("may have fenced node1", "systole fence off node2");
        assertThat(node.after(101).state.fencings()).containsKey(NODE2);
    }

    @Test
    void aPauseThatBeganBeforeTheLossDelaysATakeover() {
        OneOfTwo node = new OneOfTwo(NODE1, ON).losePeer().tell(new Event.Paused(4000));
        assertThat(node.after(24).steps).isEmpty();
        assertThat(node.after(1).stepNames()).containsExactly("PowerOff");
    }

    /** The turn of node1 comes 10 s after the loss. If it is late, it waits for 15 s and a head start. */
    @ParameterizedTest
    @CsvSource({"4, 10", "8, 10", "9, 34", "12, 37"})
    void aPauseWithinTheHeadStartCostsNothing(int resumesAt, int fencesAt) {
        OneOfTwo node = new OneOfTwo(NODE1, ON).losePeer().after(resumesAt - 4).pause(4);

        assertThat(node.after(fencesAt - resumesAt - 1).steps).isEmpty();
        assertThat(node.after(1).stepNames()).containsExactly("PowerOff");
    }

    @Test
    void aPausedSurvivorReportsTheFencingAtOnce() {
        OneOfTwo node = new OneOfTwo(NODE1, ON).losePeer().pause(4).after(6);
        node.endStep(How.ACCEPTED).endStep(How.ACCEPTED);

        node.tell(new Event.FencingEnded(node.state.fencings().get(NODE2), Fencing.Outcome.CONFIRMED, ""));

        assertThat(node.state.node(NODE2).fenced()).isTrue();
    }

    @Test
    void anyPauseEndsTheRightOfANodeThatSbdCanFence() {
        OneOfTwo node = new OneOfTwo(NODE1, ON)
                .tell(new Event.AgentsChanged(OneOfTwo.agents(Capabilities.MAILBOX + "boot:disk")))
                .after(1);
        assertThat(node.losePeer().tell(new Event.Paused(4000)).after(60).steps).isEmpty();
    }

    @Test
    void theLastVoterWarnsThatItWouldWaitAfterARestart() {
        OneOfTwo node = new OneOfTwo(NODE1, ON)
                .peerSets(NodeRecord.SHUTDOWN, "1")
                .after(5)
                .peerSets(TwoNodeVote.ATTRIBUTE, TwoNodeVote.released(Members.life(NODE2)))
                .after(5);

        assertThat(node.problems()).contains("if node1 restarts while node2 is shut down");
    }

    @Test
    void afterACleanStopOfBothTheLastVoterFencesOnlyOnRequest() {
        OneOfTwo node = new OneOfTwo(NODE1, ON)
                .peerSets(NodeRecord.SHUTDOWN, "1")
                .after(5)
                .peerSets(TwoNodeVote.ATTRIBUTE, TwoNodeVote.released(Members.life(NODE2)))
                .tell(new Event.DrainSelf())
                .after(5);
        node.operations.clear();

        assertThat(node.reboot().elect().after(600).fences).isEmpty();
        assertThat(node.operations).doesNotContain("start web");
        assertThat(node.problems()).contains("systole fence off node2");
        assertThat(node.tell(new Event.Asked(1, new Verb.Fence(NODE2, "off", "test", "root")))
                        .after(1)
                        .fences)
                .hasSize(1);
    }
}
