package org.systole.simulator.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.simulator.story.Story;

/** How {@code systole wait} and {@code systole move} end if the cluster cannot proceed. */
class WaitingCommandsTest {
    private static final String WEB = """
            seed 1
            configure stonith create power simulated pcmk_host_check=none
            configure resource create web ocf:sim:Service op monitor interval=4s
            configure constraint location web prefers node2=50
            """;
    private static final String WAIT = "systole wait";
    private static final String MOVE = "systole move web node3";

    /** Plays the lines, and returns the exit code and the output of the last run of the command. */
    private static String result(String command, String... lines) {
        List<String> trace = new ArrayList<>();
        Story story = Story.parse((WEB + String.join("\n", lines)).lines().toList());
        assertThat(Run.of(story, Optional.of(trace::add)).violations()).isEmpty();
        return trace.stream()
                .filter(text -> text.matches("(?s)[\\d .]*exit \\d+ of \\Q" + command + "\\E(\n.*)?"))
                .toList()
                .getLast();
    }

    private static String idle(String command) {
        return "idle: root@node1$ " + command;
    }

    @Test
    void aWaitNamesTheFencingThatNoDeviceCanExecute() {
        String uncover = "systole stonith update power pcmk_host_check=static-list pcmk_host_list=node1 --force";

        assertThat(result(WAIT, idle(uncover), "idle: power-cut node2", idle(WAIT)))
                .contains("exit 1 of", "no device covers it", "systole fence confirm node2");
    }

    @Test
    void aWaitNamesTheFencingThatKeepsFailing() {
        assertThat(result(WAIT, "idle: break-devices", "idle: power-cut node2", idle(WAIT)))
                .contains("exit 1 of", "node2 fail", "systole fence history");
    }

    @Test
    void aWaitOutlastsTheFencingByARepairedDevice() {
        assertThat(result(
                        WAIT,
                        "idle: break-devices",
                        "idle: power-cut node2",
                        idle(WAIT),
                        "then +3000ms: repair-devices"))
                .contains("exit 0 of");
    }

    @Test
    void aWaitEndsWithItsCaller() {
        assertThat(result(
                        WAIT,
                        "idle: slow node2 web stop 15000",
                        idle("systole resource disable web"),
                        "operation: root@node1$ " + WAIT,
                        "then +1000ms: hang-up node1"))
                .contains("exit 102 of");
    }

    @Test
    void aWaitWarnsOfAStepThatThePlanBlocks() {
        assertThat(result(WAIT, "idle: undeploy node2", idle("systole resource disable web"), idle(WAIT)))
                .contains("exit 0 of", "Warning: agent missing on node2");
    }

    @Test
    void aWaitOutlastsAnOperationBesideABlockedOne() {
        assertThat(result(
                        WAIT,
                        "configure resource create db ocf:sim:Service op monitor interval=4s",
                        "configure constraint location db prefers node1=50",
                        "idle: slow node1 db stop 15000",
                        "idle: undeploy node2",
                        idle("systole resource disable web"),
                        idle("systole resource disable db"),
                        "operation: root@node1$ " + WAIT))
                .contains("exit 0 of", "Warning: agent missing on node2");
    }

    @Test
    void aWaitWithoutPendingActionsOnlyWarnsOfWhatNeedsAnOperator() {
        assertThat(result(WAIT, idle("systole maintenance on"), "idle: power-cut node3", idle(WAIT)))
                .contains("exit 0 of", "Warning: node3 is absent");
    }

    @Test
    void aCancelledMoveRestoresTheBanFromItsTarget() {
        String ban = idle("systole resource ban web node3");

        assertThat(result(MOVE, ban, "idle: fail node3 web start 1", idle(MOVE)))
                .contains("move was cancelled", "added rsc_location cli-ban-web-on-node3");
    }

    @Test
    void aServiceWhoseStartsKeepFailingLeavesItsNode() {
        String why = "systole why web";

        assertThat(result(
                        why,
                        "configure property set start-failure-is-fatal=false",
                        "idle: fail node2 web start 20",
                        "idle: crash node2 web 1",
                        idle(why)))
                .containsPattern("web is running on node[13]");
    }

    @Test
    void aMoveWarnsOfAFailedCheckOnItsTarget() {
        String dryRun = MOVE + " --dry-run";

        assertThat(result(dryRun, "idle: remove-interpreter node3 web", "idle: wait 60", idle(dryRun)))
                .contains("Warning: web fails its check on node3", "start web on node3");
    }

    @Test
    void aMoveToANodeWithoutTheAgentIsRefused() {
        assertThat(result(MOVE, "idle: undeploy node3", idle(MOVE)))
                .contains("exit 107 of", "node3 lacks the agent ocf:sim:Service");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "resource meta web allow-migrate=false",
                "resource meta web allow-migrate=true",
                "property set start-failure-is-fatal=false"
            })
    void aMoveToANodeThatCannotExecuteTheAgentFails(String setting) {
        assertThat(result(MOVE, "configure " + setting, "idle: remove-interpreter node3 web", idle(MOVE)))
                .contains("exit 1 of", "move was cancelled", "removed rsc_location cli-prefer-web");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "root@node2$ systole standby node3",
                "root@node2$ systole resource ban web node3",
                "root@node2$ systole drain node3",
                "root@node2$ systole maintenance on node3",
                "root@node2$ systole maintenance on",
                "root@node2$ systole resource disable web",
                "power-cut node3"
            })
    void aMoveWithoutItsCallerEndsWhenItCannotProceed(String obstacle) {
        assertThat(result(
                        MOVE,
                        "idle: slow node2 web stop 8000",
                        idle(MOVE),
                        "operation +100ms: hang-up node1",
                        "then: " + obstacle))
                .contains("cannot move to node3 any more");
    }

    @Test
    void aMoveOfAGroupNamesTheEarlierMoveOfAMember() {
        String move = "systole move shop node3";

        assertThat(result(move, "configure group create shop web", idle("systole resource move web node1"), idle(move)))
                .contains("exit 107 of", "systole resource clear web");
    }

    @ParameterizedTest
    @ValueSource(strings = {"standby node3", "resource ban web node3", "maintenance on", "resource disable web"})
    void aMoveEndsWhenThePlanGivesItUp(String obstacle) {
        assertThat(result(
                        MOVE,
                        "idle: slow node2 web stop 8000",
                        idle(MOVE),
                        "operation +100ms: root@node2$ systole " + obstacle))
                .contains("exit 1 of", "cannot move to node3 any more");
    }

    @ParameterizedTest
    @ValueSource(strings = {"maintenance on", "maintenance on node3", "maintenance on web", "resource unmanage web"})
    void aHoldDuringAMoveDoesNotHideThatTheServiceWouldReturn(String hold) {
        assertThat(result(
                        MOVE,
                        "idle: slow node3 web start 8000",
                        idle(MOVE),
                        "then +3000ms: root@node2$ systole " + hold))
                .contains("exit 0 of", "it would move to node2, so the constraint is kept");
    }

    @Test
    void aRestartEndsIfTheServiceHasNoNodeLeft() {
        String restart = "systole resource restart web";

        assertThat(result(
                        restart,
                        "configure constraint location web avoids node1 node3",
                        "idle: slow node2 web stop 8000",
                        idle("systole resource ban web node2"),
                        "operation +100ms: root@node1$ " + restart))
                .contains("exit 1 of", "web has stopped, but the cluster does not start it again");
    }

    @Test
    void aMoveWithoutItsCallerIsCompleted() {
        assertThat(result(MOVE, "idle: slow node2 web stop 8000", idle(MOVE), "operation +100ms: hang-up node1"))
                .contains("web is on node3");
    }
}
