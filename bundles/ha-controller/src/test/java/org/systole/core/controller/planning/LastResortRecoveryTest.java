package org.systole.core.controller.planning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.CoordinatedCluster.DEVICE;
import static org.systole.core.controller.CoordinatedCluster.options;
import static org.systole.core.controller.CoordinatedCluster.service;
import static org.systole.core.controller.SteppedCluster.meta;
import static org.systole.core.controller.SteppedCluster.primitive;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.core.controller.CoordinatedCluster;
import org.systole.core.controller.Members;

class LastResortRecoveryTest {
    private static final String GROUP = "<group id='g'>" + service("ip") + service("web") + "</group>";

    private CoordinatedCluster cluster;

    private void create(boolean retry, String resources, String constraints, String... failing) {
        cluster = new CoordinatedCluster((retry ? "" : options("failure-retry=false")) + "<resources>" + DEVICE
                + resources + "</resources><constraints>" + constraints + "</constraints>");
        cluster.failing.addAll(List.of(failing));
        cluster.settle();
    }

    private void create(String resources, String... failing) {
        create(true, resources, "", failing);
    }

    /** The seconds from now at which an operation with this prefix is executed. */
    private List<Integer> timesOf(String operation, int seconds) {
        List<Integer> times = new ArrayList<>();
        for (int second = 5; second <= seconds; second += 5) {
            cluster.operations.clear();
            if (cluster.after(5).operations.stream().anyMatch(done -> done.startsWith(operation))) {
                times.add(second);
            }
        }
        return times;
    }

    @Test
    void aServiceThatFailedEverywhereReturnsWhenTheCauseIsGone() {
        create(service("web"), "start web");
        assertThat(cluster.problems())
                .singleElement()
                .asString()
                .contains("web can run nowhere", "the start of web failed", "attempt is at 1970-01-01T00:01:50Z");
        cluster.failing.clear();

        assertThat(cluster.after(9).running()).isEmpty();
        assertThat(cluster.after(1).running()).hasSize(1);
        assertThat(cluster.problems()).isEmpty();
    }

    @Test
    void theDelayDoublesUpToFiveMinutes() {
        create(service("web"), "start web");

        assertThat(timesOf("start web", 1000)).containsExactly(10, 30, 70, 150, 310, 610, 910);
    }

    @Test
    void theDelayAlsoDoublesIfAStartTakesLongToFail() {
        create(service("web"), "start web");
        cluster.delayed.add("start");
        cluster.runFor(10 + 30).delayed.clear();
        cluster.settle();

        assertThat(timesOf("start web", 70)).containsExactly(20, 60);
    }

    @Test
    void aNodeThatIsStillBrokenDoesNotDelayTheOthers() {
        create(service("web"), "start web");
        cluster.failing.clear();
        cluster.failing.addAll(List.of("start web on node1", "start web on node2"));

        assertThat(cluster.after(10).running()).containsExactly("web on node3");
    }

    @Test
    void aServiceThatRunsElsewhereKeepsItsBan() {
        create(true, service("web"), "<rsc_location id='l' rsc='web' node='node1' score='9'/>", "start web on node1");
        cluster.failing.clear();

        assertThat(timesOf("", 400)).isEmpty();
    }

    @Test
    void anUnrelatedBanIsNotCleared() {
        create(
                true,
                service("web") + service("db"),
                "<rsc_location id='l' rsc='db' node='node1' score='9'/>",
                "start web",
                "start db on node1");

        assertThat(timesOf("start db", 100)).isEmpty();
    }

    @Test
    void runningMembersOfAGroupAreMovedLessAndLessOften() {
        create(GROUP, "start web");

        assertThat(timesOf("stop ip", 1000)).hasSizeBetween(2, 3).first().isEqualTo(30);
    }

    @Test
    void aGroupMovesIfItsNodeStaysBroken() {
        create(GROUP, "start web");
        String broken = cluster.running().get(0).replace("ip", "start web");
        cluster.failing.clear();
        cluster.failing.add(broken);

        assertThat(cluster.runFor(30).running()).hasSize(2);
    }

    @Test
    void theBanOfAResourceThatOthersFollowIsClearedForTheirSake() {
        create(
                true,
                service("ip") + service("web"),
                "<rsc_colocation id='c' rsc='web' with-rsc='ip' score='INFINITY'/>"
                        + "<rsc_location id='l' rsc='web' node='node2' score='-INFINITY'/>"
                        + "<rsc_location id='m' rsc='web' node='node3' score='-INFINITY'/>",
                "start ip on node1");
        cluster.failing.clear();

        assertThat(cluster.runFor(30).running()).containsExactly("ip on node1", "web on node1");
    }

    @Test
    void aCloneGetsAllItsInstancesBack() {
        create("<clone id='c'>" + service("web") + "</clone>", "start web");
        cluster.failing.clear();

        assertThat(cluster.after(10).running()).hasSize(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"stop", "block", "standby"})
    void anOnFailThatAsksForTheOutageIsRespected(String onFail) {
        String start = "<operations><op id='s' name='start' interval='0' on-fail='" + onFail + "'/></operations>";
        create(primitive("web", start), "start web");

        assertThat(timesOf("start", 100)).isEmpty();
    }

    @Test
    void aDisabledResourceKeepsItsFailures() {
        create(service("web"), "start web");
        cluster.replace(
                "<resources>" + DEVICE + primitive("web", meta("m", "target-role", "Stopped")) + "</resources>");

        assertThat(cluster.runFor(20).state().node(Members.NODE1).attributes()).containsKey("fail-count-web#start_0");
        assertThat(cluster.problems()).isEmpty();
    }

    @Test
    void aClusterWithoutTheOptionOnlyOffersIt() {
        create(false, service("web"), "", "start web");

        assertThat(timesOf("start", 100)).isEmpty();
        assertThat(cluster.remedies()).singleElement().asString().contains("systole property set failure-retry=true");
    }

    @Test
    void theMetaAttributeOverridesTheOption() {
        create(primitive("web", meta("m", "failure-retry", "false")), "start web");
        assertThat(timesOf("start", 30)).isEmpty();
        assertThat(cluster.problems()).isEmpty();

        create(false, primitive("web", meta("m", "failure-retry", "true")), "", "start web");
        assertThat(timesOf("start", 30)).containsExactly(10, 30);
    }

    @Test
    void aServiceIsRetriedInPlaceWhileTheOtherNodeCannotBeFenced() {
        create(
                true,
                service("web"),
                "<rsc_location id='l' rsc='web' node='node1' score='9'/>"
                        + "<rsc_location id='m' rsc='web' node='node3' score='-INFINITY'/>");
        cluster.cutOff(Members.NODE2).failing.add("start web");
        cluster.members.monitor("web", Members.NODE1, 1);
        assertThat(cluster.settle().running()).isEmpty();
        cluster.failing.clear();

        assertThat(cluster.runFor(15).running()).containsExactly("web on node1");
    }

    @Test
    void aNewCoordinatorContinues() {
        create(service("web"), "start web");
        cluster.failing.clear();

        assertThat(cluster.restartCoordinator().after(10).running()).hasSize(1);
    }
}
