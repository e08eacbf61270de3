package org.systole.core.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.state.StateBuilder.cluster;
import static org.systole.core.state.StateBuilder.life;

import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.core.model.Incarnation;
import org.systole.core.replay.RuleChange;
import org.systole.core.state.codec.StateCodec;
import org.systole.core.state.machine.Reprobe;
import org.systole.core.state.operation.Intent;
import org.systole.core.state.operation.Known;

class NothingStartsTwiceTest {
    private static StateBuilder threeNodes() {
        return cluster("n1", "n2", "n3").joined("n1").joined("n2").joined("n3");
    }

    @Test
    void whoIsRefusedIsToldWhatHasToComeBefore() {
        StateBuilder cluster =
                StateBuilder.cluster("n1", "n2", "n3").joined("n1").joined("n2").joined("n3");
        cluster.absent("web", "n1", "n2").intent("start", "web", "n1");
        assertThat(cluster.last().text()).contains("n3 (ONLINE, UNHEARD): a probe must complete first");

        cluster.absent("web", "n3").started("web", "n2").intent("start", "web", "n1");
        assertThat(cluster.last().text()).contains("n2 (ONLINE, STARTED): it must stop there first");

        cluster.lost("n2").intent("start", "web", "n1");
        assertThat(cluster.last().text())
                .contains("n2 (UNCLEAN): that node must be fenced", "systole fence confirm n2");
    }

    @Test
    void startsWhereItIsProvedAbsentEverywhere() {
        StateBuilder cluster = threeNodes().absent("web", "n1", "n2", "n3").started("web", "n2");

        assertThat(cluster.known("web", "n2")).isEqualTo(Known.STARTED);
    }

    @Test
    void refusesBeforeTheProbesOfAllNodesAreIn() {
        StateBuilder cluster = threeNodes().absent("web", "n1", "n2").intent("start", "web", "n1");

        assertThat(cluster.last().accepted()).isFalse();
        assertThat(cluster.last().text()).contains("start of web on n1 refused", "n3");
    }

    @Test
    void refusesWhileANodeWasNeverSeen() {
        StateBuilder cluster = cluster("n1", "n2", "n3")
                .joined("n1")
                .joined("n2")
                .absent("web", "n1", "n2")
                .intent("start", "web", "n1");

        assertThat(cluster.last().accepted()).isFalse();
        assertThat(cluster.last().text()).contains("n3", "UNSEEN");
    }

    @Test
    void refusesWhileItRunsElsewhere() {
        StateBuilder cluster = threeNodes()
                .absent("web", "n1", "n2", "n3")
                .started("web", "n2")
                .intent("start", "web", "n1");

        assertThat(cluster.last().accepted()).isFalse();
    }

    @Test
    void refusesWhileAStartElsewhereIsUnderWay() {
        StateBuilder cluster = threeNodes()
                .absent("web", "n1", "n2", "n3")
                .intent("start", "web", "n2")
                .intent("start", "web", "n1");

        assertThat(cluster.last().accepted()).isFalse();
    }

    @Test
    void refusesAfterAStopElsewhereFailed() {
        StateBuilder cluster = threeNodes()
                .absent("web", "n1", "n2", "n3")
                .started("web", "n2")
                .intent("stop", "web", "n2")
                .result("web", "n2", 1)
                .intent("start", "web", "n1");

        assertThat(cluster.last().accepted()).isFalse();
        assertThat(cluster.node("n2").attributes()).containsEntry("fail-count-web#stop_0", "INFINITY");
    }

    @Test
    void letsAnonymousClonesRunEverywhereAndFencingDevicesStartAtAnyTime() {
        StateBuilder cluster =
                threeNodes().absent("every", "n1", "n2").started("every", "n1").started("every", "n2");
        assertThat(cluster.known("every", "n2")).isEqualTo(Known.STARTED);

        cluster.absent("power", "n1").started("power", "n1");
        assertThat(cluster.known("power", "n1")).isEqualTo(Known.STARTED);
    }

    @Test
    void refusesAnInstanceBeyondCloneMaxUntilAnotherHasStopped() throws Xml.Malformed {
        Element cib = Xml.parse("test", """
                <cib><configuration><resources><clone id="one">
                  <meta_attributes id="m"><nvpair id="max" name="clone-max" value="1"/></meta_attributes>
                  <primitive id="only" class="ocf" provider="x" type="Y"/>
                </clone></resources></configuration></cib>""");
        StateBuilder cluster = cluster(cib, "n1", "n2").joined("n1").joined("n2");

        cluster.absent("only", "n1", "n2").started("only", "n1").intent("start", "only", "n2");
        assertThat(cluster.last().text()).contains("clone-max is reached", "n1");

        cluster.intent("stop", "only", "n1").result("only", "n1", 0).started("only", "n2");
        assertThat(cluster.known("only", "n2")).isEqualTo(Known.STARTED);
    }

    @Test
    void refusesWhileANodeReportsThatItMayRunTheResource() {
        StateBuilder cluster = threeNodes().knowing(LogLevel.NEWEST).absent("web", "n1", "n2", "n3");
        NodeRecord node = cluster.node("n3");
        Incarnation incarnation = node.incarnation().orElseThrow();
        TreeSet<String> report = new TreeSet<>(node.agents());
        report.add(Capabilities.UNRECORDED + "web");

        cluster.apply(new Entry.Agents(node.node(), incarnation, report, 100)).intent("start", "web", "n1");
        assertThat(cluster.last().accepted()).isFalse();
        assertThat(cluster.last().text()).contains("n3 reports that it may be running it");

        cluster.apply(new Entry.Agents(node.node(), incarnation, node.agents(), 100))
                .started("web", "n1");
        assertThat(cluster.known("web", "n1")).isEqualTo(Known.STARTED);
    }

    @Test
    void refusesADecisionOfAnotherTerm() {
        StateBuilder cluster = threeNodes().absent("web", "n1", "n2", "n3");
        Entry late = new Entry.Lost(
                StateBuilder.TERM, new NodeId("n2"), cluster.node("n2").incarnation(), "is gone", 100);
        cluster.apply(StateBuilder.TERM + 1, late);

        assertThat(cluster.last().accepted()).isFalse();
        assertThat(cluster.node("n2").online()).isTrue();
    }

    @Nested
    class WhenANodeIsLost {
        private final StateBuilder cluster = threeNodes()
                .absent("web", "n1", "n2", "n3")
                .started("web", "n2")
                .lost("n2");

        @Test
        void waitsForItsFencing() {
            assertThat(cluster.node("n2").life()).isEqualTo(Life.UNCLEAN);
            cluster.intent("start", "web", "n1");
            assertThat(cluster.last().accepted()).isFalse();

            cluster.fencing("n2", "n1").fenced("n2", Fencing.Outcome.CONFIRMED).started("web", "n1");
            assertThat(cluster.known("web", "n1")).isEqualTo(Known.STARTED);
        }

        @Test
        void anUnknownOutcomeReleasesNothing() {
            cluster.fencing("n2", "n1").fenced("n2", Fencing.Outcome.UNKNOWN).intent("start", "web", "n1");

            assertThat(cluster.last().accepted()).isFalse();
            assertThat(cluster.node("n2").life()).isEqualTo(Life.UNCLEAN);
        }

        @Test
        void staysUncleanWhenItReturnsInTheSameBoot() {
            cluster.joined("n2", life("n2", 1, 2));

            assertThat(cluster.node("n2").life()).isEqualTo(Life.UNCLEAN);
        }

        @Test
        void isCleanAgainInANewBootWithEverythingToBeProbed() {
            cluster.fencing("n2", "n1").joined("n2", life("n2", 2, 2));

            assertThat(cluster.node("n2").online()).isTrue();
            assertThat(cluster.beingFenced()).isEmpty();
            cluster.intent("start", "web", "n1");
            assertThat(cluster.last().text()).contains("n2");
        }

        @Test
        void aConfirmationCountsForNoLaterBoot() {
            cluster.fencing("n2", "n1");
            Fencing attempt = cluster.state().fencings().get(new NodeId("n2"));
            cluster.joined("n2", life("n2", 2, 2)).lost("n2");
            cluster.apply(new Entry.FenceResult(
                    new NodeId("n2"), attempt.id(), new NodeId("n1"), Fencing.Outcome.CONFIRMED, "", 101));

            assertThat(cluster.last().accepted()).isFalse();
            assertThat(cluster.node("n2").life()).isEqualTo(Life.UNCLEAN);
        }

        @Test
        void cannotJoinInTheBootThatWasFenced() {
            cluster.fencing("n2", "n1").fenced("n2", Fencing.Outcome.CONFIRMED).joined("n2", life("n2", 1, 7));

            assertThat(cluster.last().accepted()).isFalse();
            assertThat(cluster.last().text()).contains("boot the machine");
        }

        @Test
        void aLostExecutorEndsItsAttempt() {
            cluster.fencing("n2", "n3").lost("n3");

            assertThat(cluster.beingFenced()).isEmpty();
            assertThat(cluster.state().fencingHistory())
                    .extracting(Fencing::outcome)
                    .containsExactly(Fencing.Outcome.UNKNOWN);
        }
    }

    @Test
    void aNewProcessInTheSameBootIsProbedBeforeAnythingMoves() {
        StateBuilder cluster = threeNodes()
                .absent("web", "n1", "n2", "n3")
                .started("web", "n2")
                .joined("n2", life("n2", 1, 2));
        assertThat(cluster.known("web", "n2")).isEqualTo(Known.UNKNOWN);

        cluster.intent("start", "web", "n1");
        assertThat(cluster.last().accepted()).isFalse();

        cluster.intent("monitor", "web", "n2").result("web", "n2", 0);
        assertThat(cluster.known("web", "n2")).isEqualTo(Known.STARTED);
    }

    @Test
    void aViewThatIsOlderThanTheRecordBringsNoEarlierLifeBack() {
        StateBuilder cluster = threeNodes().joined("n2", life("n2", 2, 2)).joined("n2", life("n2", 1, 1));

        assertThat(cluster.last().accepted()).isFalse();
        assertThat(cluster.node("n2").incarnation()).contains(life("n2", 2, 2));
    }

    @Test
    void cleaningUpWhatIsActiveMakesItUnknownNotAbsent() {
        StateBuilder cluster = threeNodes().absent("web", "n1", "n2", "n3").started("web", "n2");
        cluster.apply(new Entry.CleanUp(new ResourceId("web"), Optional.empty(), 100))
                .absent("web", "n1", "n3");

        cluster.intent("start", "web", "n1");

        assertThat(cluster.last().accepted()).isFalse();
    }

    @Test
    void whatANodeLeavesRunningDoesNotStartElsewhere() {
        StateBuilder cluster = threeNodes().absent("web", "n1", "n2", "n3").started("web", "n2");
        Entry drained = new Entry.Drained(StateBuilder.TERM, new NodeId("n2"), StateBuilder.life("n2", 1, 1), 100);
        assertThat(cluster.apply(drained).last().accepted())
                .as("it was not asked to leave")
                .isFalse();

        cluster.apply(new Entry.SetAttribute(new NodeId("n2"), NodeRecord.SHUTDOWN, Optional.of("100"), 100))
                .apply(drained);

        assertThat(cluster.node("n2").life()).isEqualTo(Life.DOWN);
        assertThat(cluster.intent("start", "web", "n1").last().accepted()).isFalse();
    }

    @Test
    void beforeLevel6OnlyAnIdleNodeLeavesCleanly() {
        StateBuilder cluster = threeNodes()
                .knowing(RuleChange.LEFT_RESOURCES.level() - 1)
                .absent("web", "n1", "n2", "n3")
                .started("web", "n2");
        Incarnation life = cluster.node("n2").incarnation().orElseThrow();
        cluster.apply(new Entry.SetAttribute(new NodeId("n2"), NodeRecord.SHUTDOWN, Optional.of("100"), 100))
                .apply(new Entry.Drained(StateBuilder.TERM, new NodeId("n2"), life, 100));
        assertThat(cluster.last().accepted()).isFalse();

        cluster.intent("stop", "web", "n2")
                .result("web", "n2", 0)
                .apply(new Entry.Drained(StateBuilder.TERM, new NodeId("n2"), life, 100));
        assertThat(cluster.node("n2").life()).isEqualTo(Life.DOWN);
    }

    @Test
    void aSnapshotRestoresTheSameState() {
        StateBuilder cluster = threeNodes()
                .absent("web", "n1", "n2", "n3")
                .started("web", "n2")
                .intent("stop", "web", "n2")
                .lost("n3")
                .fencing("n3", "n1");

        ClusterState restored = StateCodec.decode(StateCodec.encode(cluster.state()));

        assertThat(restored.nodes()).isEqualTo(cluster.state().nodes());
        assertThat(restored.fencings()).isEqualTo(cluster.state().fencings());
        assertThat(restored.configuration()).isEqualTo(cluster.state().configuration());
        assertThat(StateCodec.encode(restored)).isEqualTo(StateCodec.encode(cluster.state()));
    }

    @Test
    void refusesWhatWasPlannedBeforeTheNodeAskedToBeProbedAgain() {
        StateBuilder cluster = threeNodes()
                .knowing(LogLevel.NEWEST)
                .absent("web", "n1", "n2", "n3")
                .started("web", "n2");
        NodeRecord node = cluster.node("n2");
        Incarnation incarnation = node.incarnation().orElseThrow();
        List<Intent> stop =
                List.of(new Intent("stop", new ResourceId("web"), node.node(), incarnation, 20_000, 0, "", 100));
        long planned = cluster.index;
        cluster.apply(new Reprobe(node.node(), incarnation, planned).entry(100));

        assertThat(cluster.apply(new Entry.Intents(StateBuilder.TERM, stop, 100, planned))
                        .last()
                        .text())
                .contains("without quorum");
        assertThat(cluster.apply(new Entry.Intents(StateBuilder.TERM, stop, 100, cluster.index))
                        .last()
                        .accepted())
                .isTrue();
    }
}
