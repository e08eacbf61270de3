package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.CoordinatedCluster.DEVICE;
import static org.systole.core.controller.CoordinatedCluster.between;
import static org.systole.core.controller.CoordinatedCluster.options;
import static org.systole.core.controller.CoordinatedCluster.service;
import static org.systole.core.controller.CoordinatedCluster.set;
import static org.systole.core.controller.Members.NODE1;
import static org.systole.core.controller.Members.NODE2;
import static org.systole.core.controller.Members.SELF;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.api.model.NodeId;
import org.systole.core.request.Answer;
import org.systole.core.state.Capabilities;
import org.systole.core.state.Fencing;
import org.systole.core.state.Life;
import org.systole.core.state.LogLevel;

/** The options that decide whether and how a lost node is fenced, in all the ways they can be written. */
class FencingOptionsTest {
    private static final String WEB = "<resources>" + DEVICE + service("web") + "</resources>"
            + "<constraints><rsc_location id='home' rsc='web' node='node1' score='100'/></constraints>";
    private static final String NO_DEVICE = "<resources>" + service("web") + "</resources>";
    private static final String WATCHDOG = Capabilities.WATCHDOG + "12000";
    private static final String EXPIRED_WINDOW =
            "<crm_config>" + set("old", between("00:00", "00:01"), "stonith-enabled=false") + "</crm_config>";

    static Stream<String> enabled() {
        return Stream.of(
                options(),
                options("stonith-enabled=false", "fencing-enabled=true"),
                options("stonith-enabled=true", "fencing-enabled=false"),
                options("stonith-enabled=ture"),
                options("stonith-enabled=#default"),
                EXPIRED_WINDOW,
                "<crm_config>" + set("a", "", "stonith-enabled=false")
                        + set("cib-bootstrap-options", "", "stonith-enabled=true") + "</crm_config>",
                "<crm_config>" + set("a", "", "stonith-enabled=false")
                        + set("b", "", "stonith-enabled=yes").replace("id='b'", "id='b' score='10'")
                        + "</crm_config>");
    }

    @ParameterizedTest
    @MethodSource("enabled")
    void aLostNodeIsFencedWhereTheSchedulerSeesFencingEnabled(String options) {
        CoordinatedCluster cluster = new CoordinatedCluster(options + WEB).settle();

        cluster.cutOff(NODE1);

        assertThat(cluster.running()).containsExactly("web on node1");
        assertThat(cluster.fencings()).extracting(Fencing::target).containsExactly(NODE1);
    }

    @Test
    void theNewNameAloneDisablesFencing() {
        CoordinatedCluster cluster = new CoordinatedCluster(options("fencing-enabled=false") + WEB).settle();

        cluster.cutOff(NODE1);

        assertThat(cluster.state().node(NODE1).life()).isEqualTo(Life.DOWN);
        assertThat(cluster.operations).contains("start web on node3");
    }

    @ParameterizedTest
    @CsvSource({"fencing-action=off, off", "stonith-action=poweroff, off", "stonith-action=halt, reboot"})
    void theActionIsPartOfTheOrder(String option, String action) {
        CoordinatedCluster cluster = new CoordinatedCluster(options(option) + WEB).settle();

        assertThat(cluster.cutOff(NODE1).fencings()).extracting(Fencing::how).containsExactly(action);
    }

    @ParameterizedTest
    @ValueSource(strings = {"fencing-timeout=300", "stonith-timeout=PT5M", "stonith-timeout=5MIN"})
    void theTimeoutIsPartOfTheOrder(String option) {
        assertThat(timeoutOfTheOrder(option))
                .isEqualTo(timeoutOfTheOrder("stonith-timeout=300s"))
                .isGreaterThanOrEqualTo(300_000)
                .isGreaterThan(timeoutOfTheOrder("stonith-enabled=true"));
    }

    private static long timeoutOfTheOrder(String option) {
        CoordinatedCluster cluster = new CoordinatedCluster(options(option) + WEB).settle();
        return cluster.cutOff(NODE1).fencings().get(0).order().timeoutMillis();
    }

    private static CoordinatedCluster withWatchdog(int level, String... options) {
        CoordinatedCluster cluster = new CoordinatedCluster(options(options) + NO_DEVICE);
        return cluster.offers(NODE1, level, WATCHDOG).settle().cutOff(NODE1);
    }

    @ParameterizedTest
    @CsvSource({
        "fencing-watchdog-timeout=30, 30000",
        "stonith-watchdog-timeout=PT30S, 30000",
        "stonith-watchdog-timeout=30S, 30000",
        "fencing-watchdog-timeout=-1, 12000"
    })
    void theWatchdogIsWaitedForUnderEitherName(String option, long millis) {
        assertThat(withWatchdog(LogLevel.NEWEST, option).fencings())
                .singleElement()
                .satisfies(
                        attempt -> assertThat(attempt.order().timeoutMillis()).isEqualTo(millis));
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "3O", "-abc"})
    void noWatchdogIsReliedOnWhereOneOfTheNamesLeavesDoubt(String old) {
        CoordinatedCluster cluster =
                withWatchdog(LogLevel.NEWEST, "fencing-watchdog-timeout=30", "stonith-watchdog-timeout=" + old);

        assertThat(cluster.fencings()).isEmpty();
        assertThat(cluster.state().node(NODE1).life()).isEqualTo(Life.UNCLEAN);
    }

    @ParameterizedTest
    @CsvSource({"true, UNCLEAN, 1", "false, DOWN, 0"})
    void withoutStartupFencingANodeThatNeverJoinedIsNotFenced(String value, Life life, int attempts) {
        CoordinatedCluster cluster =
                new CoordinatedCluster(options("startup-fencing=" + value) + WEB, List.of(NODE2, SELF));

        cluster.settle().after(30);

        assertThat(cluster.state().node(NODE1).life()).isEqualTo(life);
        assertThat(cluster.fencings()).hasSize(attempts);
    }

    @ParameterizedTest
    @CsvSource({"true, 2", "false, 1"})
    void withoutConcurrentFencingOneNodeIsFencedAtATime(String value, int attempts) {
        List<NodeId> five = List.of(NODE1, NODE2, SELF, new NodeId("node4"), new NodeId("node5"));
        CoordinatedCluster cluster = new CoordinatedCluster(options("concurrent-fencing=" + value) + WEB, five);

        cluster.settle().members.see(Members.NODES);

        assertThat(cluster.after(10).fencings()).hasSize(attempts);
    }

    @Test
    void contradictingNamesAreRefused() {
        CoordinatedCluster cluster = new CoordinatedCluster(options("stonith-enabled=false") + WEB).settle();

        assertThat(cluster.replace(options("stonith-enabled=false", "fencing-enabled=true")))
                .isInstanceOfSatisfying(
                        Answer.Refused.class,
                        refused -> assertThat(refused.toString())
                                .contains("conflicting-options", "systole property set fencing-enabled=true"));
    }
}
