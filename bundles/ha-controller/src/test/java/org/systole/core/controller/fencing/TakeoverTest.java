package org.systole.core.controller.fencing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.OneOfTwo.NODE1;
import static org.systole.core.controller.OneOfTwo.NODE2;
import static org.systole.core.controller.OneOfTwo.ON;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.api.fencing.FencingDriver.Trait;
import org.systole.cib.change.NodesChange.Pace;
import org.systole.core.controller.FailoverReadiness;
import org.systole.core.controller.Members;
import org.systole.core.controller.OneOfTwo;
import org.systole.core.controller.event.Event;
import org.systole.core.controller.event.Event.Submission.How;
import org.systole.core.controller.event.TakeoverStep;
import org.systole.core.request.Verb;
import org.systole.core.state.Capabilities;
import org.systole.core.state.Fencing;
import org.systole.core.state.NodeRecord;

class TakeoverTest {
    @Test
    void resourcesStartOnlyAfterThePeerIsOffTheVoteIsRecordedAndTheFencingIsCommitted() {
        OneOfTwo node = new OneOfTwo(NODE1, ON).losePeer().after(10);
        assertThat(node.stepNames()).containsExactly("PowerOff");

        node.endStep(How.ACCEPTED).endStep(How.ACCEPTED);
        assertThat(node.stepNames()).containsExactly("PowerOff", "BecomeSoleVoter");
        assertThat(node.operations).doesNotContain("start web");

        node.tell(new Event.FencingEnded(node.state.fencings().get(NODE2), Fencing.Outcome.CONFIRMED, ""))
                .after(1);
        assertThat(node.operations).contains("start web");
    }

    @Test
    void nothingIsFencedWithoutTheOption() {
        OneOfTwo node = new OneOfTwo(NODE2).losePeer().after(60);

        assertThat(node.steps).isEmpty();
        assertThat(node.operations).contains("stop web");
    }

    @Test
    void theIdleNodeWaits() {
        OneOfTwo node = new OneOfTwo(NODE1, ON).losePeer().after(9);
        assertThat(node.steps).isEmpty();
        assertThat(node.problems()).contains("after a delay of 10 s");

        assertThat(node.after(1).stepNames()).containsExactly("PowerOff");
        assertThat(node.operations).isEmpty();
    }

    @Test
    void theDefaultHeadStartFollowsTheDeadtime() {
        OneOfTwo node = new OneOfTwo(NODE1, ON)
                .tell(new Event.AgentsChanged(OneOfTwo.agents(Capabilities.word(new Pace(1000, 10_000)))))
                .after(1);

        assertThat(node.problems()).doesNotContain("head start");
        assertThat(node.losePeer().after(16).steps).isEmpty();
        assertThat(node.after(1).stepNames()).containsExactly("PowerOff");
    }

    @Test
    void aHeadStartThatIsTooShortIsAProblem() {
        assertThat(new OneOfTwo(NODE1, ON, "priority-fencing-delay=3s").problems())
                .contains("head start of 3 s", "priority-fencing-delay=10s");
    }

    @Test
    void theNodeWithTheMoreImportantResourcesFencesFirst() {
        assertThat(new OneOfTwo(NODE2, ON, "priority-fencing-delay=30s").losePeer().steps)
                .hasSize(1);

        OneOfTwo other = new OneOfTwo(NODE1, ON, "priority-fencing-delay=30s").losePeer();
        assertThat(other.after(29).steps).isEmpty();
        assertThat(other.after(1).steps).hasSize(1);
    }

    @Test
    void aPeerThatIsToBeFencedGetsNoHeadStart() {
        OneOfTwo node =
                new OneOfTwo(NODE1, ON).tell(new Event.Asked(1, new Verb.Fence(NODE2, "reboot", "test", "root")));

        assertThat(node.losePeer().stepNames()).containsExactly("PowerOff");
    }

    @Test
    void aConfirmationIsVoidIfThePeerWasSeenMeanwhile() {
        OneOfTwo node = new OneOfTwo(NODE1, ON).losePeer().after(10);

        node.see(true).see(false).endStep(How.ACCEPTED);

        assertThat(node.stepNames()).containsExactly("PowerOff", "Cancel");
    }

    @Test
    void afterAFailureTheDelayCountsFromWhenTheDeviceRespondsAgain() {
        OneOfTwo node = new OneOfTwo(NODE1, ON)
                .losePeer()
                .after(10)
                .endStep(How.REFUSED)
                .after(60);
        assertThat(node.problems()).contains("keeps retrying: no response", "systole fence confirm node2");

        assertThat(node.endStep(How.ACCEPTED).after(14).stepNames()).containsExactly("PowerOff", "CheckDevices");
        assertThat(node.after(1).stepNames()).endsWith("PowerOff");
        assertThat(node.operations).isEmpty();
    }

    @Test
    void aPeerThatAnnouncedANewIncarnationGetsTimeToReturn() {
        OneOfTwo node = new OneOfTwo(NODE2, ON)
                .peerSets(NodeRecord.ENDING_LIFE, Members.life(NODE1).toString())
                .losePeer();

        assertThat(node.after(14).steps).isEmpty();
        assertThat(node.after(1).steps).hasSize(1);
    }

    @Test
    void aFabricDeviceIsRefusedWithTheReason() {
        OneOfTwo node = new OneOfTwo(NODE1, ON);
        assertThat(node.problems()).isEmpty();
        assertThat(node.controller.votes().twoNode().orElseThrow().onFailure()).contains(NODE1, NODE2);
        assertThat(node.controller.votes().toleratedFailures()).isOne();

        node.tell(new Event.AgentsChanged(OneOfTwo.agents(Capabilities.word(Trait.OFF_ONLY, "z"))))
                .after(1);

        assertThat(node.problems()).contains("node1 could not take over if node2 failed", "both nodes could continue");
        assertThat(node.controller.votes().twoNode().orElseThrow().onFailure()).isEmpty();
        assertThat(node.controller.votes().toleratedFailures()).isZero();
        assertThat(node.losePeer().after(60).steps).isEmpty();
    }

    @Test
    void nothingIsFencedInMaintenanceModeOrWithFencingDisabled() {
        assertThat(new OneOfTwo(NODE1, ON, "maintenance-mode=true").losePeer().after(60).steps)
                .isEmpty();
        assertThat(new OneOfTwo(NODE1, ON, "stonith-enabled=false").losePeer().after(60).steps)
                .isEmpty();
    }

    @Test
    void aHeuristicDoesNotTurnAFabricLevelIntoAPowerLevel() {
        OneOfTwo node = new OneOfTwo(NODE1, true, ON);
        node.tell(new Event.AgentsChanged(OneOfTwo.agents(Capabilities.word(Trait.OFF_ONLY, "z"))))
                .after(1);

        assertThat(node.losePeer().after(60).steps).isEmpty();
    }

    @Test
    void aHeuristicRunsBeforeThePowerDevice() {
        OneOfTwo node = new OneOfTwo(NODE1, true, ON).losePeer().after(10);

        assertThat(node.steps)
                .singleElement()
                .isInstanceOfSatisfying(
                        TakeoverStep.PowerOff.class,
                        off -> assertThat(off.order().devices()).containsExactly("ping", "power"));
    }

    @Test
    void aMemberThatReappearsBrieflyIsNotWaitedForUntilInitdead() {
        OneOfTwo node =
                new OneOfTwo(NODE1, ON).losePeer().seeRebootedPeer().see(false).after(10);

        node.endStep(How.ACCEPTED).endStep(How.ACCEPTED).after(1);

        assertThat(node.controller.quorate()).isTrue();
        assertThat(node.state.node(NODE2).online()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aNodeKeepsItsResourcesWhileItWaits(boolean fencing) {
        assertThat(new OneOfTwo(NODE2, ON, "stonith-enabled=" + fencing)
                        .losePeer()
                        .after(60)
                        .operations)
                .isEmpty();
    }

    @Test
    void thePowerIsCutOnlyIfKdumpReportsNoDump() {
        OneOfTwo node = OneOfTwo.withKdump(NODE2).losePeer().endStep(How.REFUSED);

        assertThat(node.steps)
                .map(step -> ((TakeoverStep.PowerOff) step).order().device())
                .containsExactly("kdump", "power");
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 8, 12})
    void aDeviceThatIsSlowerThanTheHeadStartIsReported(int seconds) {
        OneOfTwo node = new OneOfTwo(NODE2, ON).losePeer().after(seconds).endStep(How.ACCEPTED);

        assertThat(node.log).filteredOn(line -> line.contains("SY-1146")).hasSize(seconds > 7 ? 1 : 0);
    }

    @Test
    void aPairWithoutTheOptionIsAProblem() {
        for (OneOfTwo node : List.of(new OneOfTwo(NODE1), new OneOfTwo(NODE1, "two-node=false"))) {
            assertThat(new FailoverReadiness(node.state, node.controller.view(), 100).problems())
                    .singleElement()
                    .asString()
                    .contains("two-node=true");
        }
    }

    @Test
    void theSurvivorKeepsItsResourcesWithoutQuorum() {
        assertThat(new OneOfTwo(NODE2, OneOfTwo.ON).losePeer().controller.keepsResources())
                .isTrue();
        assertThat(new OneOfTwo(NODE2).losePeer().controller.keepsResources()).isFalse();
    }

    @Test
    void withoutCarrierTheDeviceMustHaveRespondedBeforeTheDelayEnds() {
        OneOfTwo node = new OneOfTwo(NODE2, ON)
                .tell(new Event.ServiceNetwork(false))
                .losePeer()
                .after(15);

        assertThat(node.endStep(How.ACCEPTED).after(4).stepNames()).containsExactly("CheckDevices");
        assertThat(node.after(1).stepNames()).endsWith("PowerOff");
    }
}
