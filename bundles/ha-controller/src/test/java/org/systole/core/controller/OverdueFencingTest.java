package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.systole.core.controller.CoordinatedCluster.options;
import static org.systole.core.controller.CoordinatedCluster.service;
import static org.systole.core.controller.Members.NODE1;
import static org.systole.core.controller.Members.NODE2;
import static org.systole.core.controller.Members.SELF;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.core.state.Entry;
import org.systole.core.state.Fencing;
import org.systole.core.state.machine.InterruptedUnfencings;

/** An online executor never reports the result of its attempt, whose timeout is 10 s. */
class OverdueFencingTest {
    private static CoordinatedCluster cluster(String clusterDelay, String deviceDelay) {
        return new CoordinatedCluster(options("stonith-timeout=10s", "cluster-delay=" + clusterDelay)
                        + "<resources>" + service("web")
                        + "<primitive id='power' class='stonith' type='z'><instance_attributes id='a'>"
                        + "<nvpair id='d' name='pcmk_delay_max' value='" + deviceDelay + "'/>"
                        + "</instance_attributes></primitive></resources>"
                        + "<constraints><rsc_location id='home' rsc='web' node='node1' score='100'/></constraints>")
                .settle();
    }

    @ParameterizedTest
    @CsvSource({"60s,0,80", "1s,0,50", "30s,100s,150"})
    void anotherNodeRetriesAfterTheDeadline(String clusterDelay, String deviceDelay, long seconds) {
        CoordinatedCluster cluster = cluster(clusterDelay, deviceDelay).cutOff(NODE1);

        assertThat(cluster.runFor(seconds - 1).fencings())
                .extracting(Fencing::executor)
                .containsExactly(SELF);
        assertThat(cluster.runFor(4).fencings()).extracting(Fencing::executor).containsExactly(NODE2);
        assertThat(cluster.state().fencingHistory())
                .extracting(Fencing::outcome, Fencing::said)
                .containsExactly(tuple(Fencing.Outcome.UNKNOWN, "its executor node3 reported no result in time"));
        assertThat(cluster.running()).containsExactly("web on node1");
    }

    @Test
    void theDeadlineDoublesSoThatASlowDriverFinishes() {
        CoordinatedCluster cluster = cluster("30s", "0").cutOff(NODE1);

        assertThat(cluster.runFor(50 + 99).state().fencingHistory()).hasSize(1);
        assertThat(cluster.runFor(5).state().fencingHistory()).hasSize(2);
    }

    @Test
    void aLaterFencingOfTheNodeStartsWithTheFirstDeadline() {
        CoordinatedCluster cluster =
                cluster("30s", "0").cutOff(NODE1).runFor(55).confirmFencings();
        cluster.members.apply(new Entry.FenceRequest(NODE1, "on", "root", "", 155));

        assertThat(cluster.settle().runFor(53).state().fencingHistory()).hasSize(3);
    }

    @Test
    void theStatusNamesALateExecutor() {
        CoordinatedCluster cluster = cluster("30s", "0").cutOff(NODE1);

        assertThat(cluster.runFor(19).problems()).noneMatch(problem -> problem.contains("has not reported"));
        assertThat(cluster.runFor(3).problems())
                .anyMatch(
                        problem -> problem.startsWith("node3 has not reported the result of fencing node1 with power"));
        assertThat(cluster.confirmFencings().problems()).isEmpty();
    }

    @Test
    void anOverdueUnfencingMayStillBeSent() {
        CoordinatedCluster cluster = cluster("30s", "0");
        cluster.members.apply(new Entry.FenceRequest(NODE1, "on", "root", "", 100));

        assertThat(InterruptedUnfencings.of(cluster.settle().runFor(53).state()))
                .extracting(Fencing::executor)
                .containsExactly(SELF);
    }
}
