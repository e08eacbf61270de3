package org.systole.core.controller.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.Members.NODE1;
import static org.systole.core.controller.Members.NODE2;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.api.model.NodeId;
import org.systole.cib.change.NodesChange;
import org.systole.core.controller.CoordinatedCluster;
import org.systole.core.controller.Members;
import org.systole.core.model.Incarnation;
import org.systole.core.state.Capabilities;
import org.systole.core.state.Entry;
import org.systole.core.state.LogLevel;

class MemberDeadlinesTest {
    private static final String RESOURCES = "<nodes/><resources>" + CoordinatedCluster.DEVICE
            + "<primitive id='web' class='ocf' provider='x' type='Y'><operations>"
            + "<op id='m' name='monitor' interval='10s'/><op id='s' name='stop' interval='0' timeout='%s'/>"
            + "</operations></primitive></resources>"
            + "<constraints><rsc_location id='l' rsc='web' node='node1' score='100'/></constraints>";

    private static CoordinatedCluster cluster(String... options) {
        return new CoordinatedCluster(CoordinatedCluster.options(options) + RESOURCES.formatted("20s")).settle();
    }

    /** The service fails on node1, which never answers the stop. */
    private static CoordinatedCluster stopHangs(CoordinatedCluster cluster) {
        cluster.hanging.add(NODE1);
        cluster.members.monitor("web", NODE1, 7);
        return cluster.settle();
    }

    @Test
    void aMemberThatNeverAnswersAnOperationIsFencedAndItsServiceRecovered() {
        CoordinatedCluster cluster = stopHangs(cluster()).runFor(95);
        assertThat(cluster.fencings()).isEmpty();
        assertThat(cluster.problems())
                .singleElement()
                .asString()
                .startsWith("node1 has not reported the result of stop of web; it will be fenced");

        cluster.runFor(10).confirmFencings();

        assertThat(cluster.operations).containsSubsequence("reboot node1", "start web on node3");
    }

    @Test
    void anOperationGetsItsWholeTimeout() {
        CoordinatedCluster cluster = stopHangs(new CoordinatedCluster(RESOURCES.formatted("5min")).settle());

        cluster.runFor(590);

        assertThat(cluster.problems()).isEmpty();
        assertThat(cluster.fencings()).isEmpty();
    }

    @Test
    void anOperationWithoutATimeoutGetsTheOneThatTheAgentRecommends() {
        CoordinatedCluster cluster = new CoordinatedCluster(RESOURCES.replace(" timeout='%s'", "")).settle();
        String word = Capabilities.timeoutWord("ocf:x:Y", "stop", Duration.ofMinutes(5))
                .orElseThrow();
        cluster.members.apply(
                new Entry.Agents(NODE1, Members.life(NODE1), Members.published("ocf:x:Y", "stonith:z", word), 100));

        assertThat(stopHangs(cluster).runFor(590).fencings()).isEmpty();
        assertThat(cluster.runFor(80).operations).contains("reboot node1");
    }

    @Test
    void aMemberThatNeverReportsItsAgentsIsFencedSoThatServicesStart() {
        CoordinatedCluster cluster = new CoordinatedCluster(RESOURCES.formatted("20s"), List.of(NODE1, Members.SELF));
        cluster.members.apply(new Entry.Joined(1, NODE2, Members.life(NODE2), 100));
        cluster.members.see(Members.NODES);

        assertThat(cluster.runFor(55).running()).isEmpty();
        cluster.runFor(10).confirmFencings();

        assertThat(cluster.operations).startsWith("reboot node2");
        assertThat(cluster.running()).containsExactly("web on node1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLateMemberThatHasNotDeclaredItsOnlyFencingStaysOnline(boolean sbd) {
        String configuration = sbd
                ? RESOURCES.replace("type='z'", "type='fence_sbd'")
                : CoordinatedCluster.options("stonith-watchdog-timeout=20s")
                        + RESOURCES.replace(CoordinatedCluster.DEVICE, "");
        CoordinatedCluster cluster =
                new CoordinatedCluster(configuration.formatted("20s"), List.of(NODE1, Members.SELF));
        cluster.members.apply(new Entry.Joined(1, NODE2, Members.life(NODE2), 100));
        cluster.members.see(Members.NODES);

        assertThat(cluster.runFor(200).state().node(NODE2).online()).isTrue();
        assertThat(cluster.problems()).anyMatch(problem -> problem.startsWith("node2 has not reported its agents"));

        cluster.members.apply(new Entry.Agents(NODE2, Members.life(NODE2), Members.published("ocf:x:Y"), 300));
        assertThat(cluster.settle().running()).containsExactly("web on node1");
    }

    @ParameterizedTest
    @CsvSource({"60s,60", "2min,120", "0,30"})
    void clusterDelaySetsTheLimitButNotBelowThirtySeconds(String delay, long seconds) {
        CoordinatedCluster cluster = cluster("cluster-delay=" + delay).behind(NODE2);

        assertThat(cluster.runFor(seconds - 1).fencings()).isEmpty();
        assertThat(cluster.runFor(2).operations).contains("reboot node2");
    }

    @Test
    void aMemberThatCatchesUpStartsFromZero() {
        CoordinatedCluster cluster = cluster().behind(NODE2).runFor(58);

        assertThat(cluster.behind().runFor(1).problems()).isEmpty();
        assertThat(cluster.behind(NODE2).runFor(58).fencings()).isEmpty();
    }

    @Test
    void aPauseOfTheCoordinatorDoesNotCount() {
        assertThat(stopHangs(cluster()).after(3600).runFor(30).fencings()).isEmpty();
    }

    @Test
    void afterAStallOfTheLogAMemberHasTimeToAnswer() {
        CoordinatedCluster cluster = stopHangs(cluster()).logStallsFor(300).runFor(5);

        cluster.hanging.clear();

        assertThat(cluster.runFor(30).fencings()).isEmpty();
        assertThat(cluster.running()).containsExactly("web on node1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"stonith-enabled=false", "maintenance-mode=true"})
    void aMemberThatMustNotBeFencedIsOnlyReported(String option) {
        CoordinatedCluster cluster = cluster(option).behind(NODE1).runFor(200);

        assertThat(cluster.state().node(NODE1).online()).isTrue();
        assertThat(cluster.problems())
                .anyMatch(problem -> problem.startsWith("node1 does not keep up with the Raft log"));
    }

    @Test
    void aLateMemberStaysOnlineIfFencingIsDisabledBeforeItsLossIsCommitted() {
        CoordinatedCluster cluster = cluster().behind(NODE1).runFor(58);
        Entry lost = cluster.nextProposal(Entry.Lost.class);

        cluster.request(CoordinatedCluster.options("stonith-enabled=false"));
        cluster.members.apply(lost);

        assertThat(cluster.state().node(NODE1).online()).isTrue();
        assertThat(cluster.settle().running()).containsExactly("web on node1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anotherMachineWithAMembersNameJoinsOnlyAfterThatMemberIsFenced(boolean lostAlready) {
        CoordinatedCluster cluster = cluster();
        if (lostAlready) {
            cluster.members.apply(new Entry.Lost(1, NODE1, Optional.of(Members.life(NODE1)), "is absent", 100));
        }
        cluster.members.see(NODE1, new Incarnation("another-uuid", "another-boot", 2));
        cluster.hanging.add(NODE1);

        cluster.runFor(2);
        assertThat(cluster.operations).contains("reboot node1").doesNotContain("start web on node3");

        cluster.confirmFencings();
        assertThat(cluster.state().node(NODE1).incarnation().orElseThrow().uuid())
                .isEqualTo("another-uuid");
    }

    @Test
    void aWorkerHasItsDeadtimeToTurnToAnotherVoter() {
        NodeId worker = new NodeId("io1");
        CoordinatedCluster cluster = cluster();
        cluster.members.apply(
                new Entry.ChangeNodes(new NodesChange.AddWorkers(List.of(worker), false), "", "test", 100));
        cluster.joins(worker)
                .offers(worker, LogLevel.NEWEST, Capabilities.word(new NodesChange.Pace(1000, 12_000)))
                .runFor(5);

        assertThat(cluster.behind(worker).runFor(11).problems()).isEmpty();
        assertThat(cluster.runFor(2).problems()).anyMatch(cause -> cause.startsWith("io1 does not keep up"));
    }
}
