package org.systole.simulator.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.core.console.PreviewToken;
import org.systole.simulator.story.Story;

/** What previews print in a simulated cluster. The checks of the search compare them with what then happens. */
class ForecastCommandsTest {
    private static final String WEB = """
            seed 1
            configure stonith create power simulated pcmk_host_check=none
            configure resource create web ocf:sim:Service op monitor interval=4s
            configure constraint location web prefers node2=50
            """;
    private static final String PING = """
            configure resource create ping ocf:sim:Ping op monitor interval=4s clone
            configure constraint location web rule score=-INFINITY not_defined pingd
            """;

    /** Plays the story, and returns the exit code and the output of the command that follows it. */
    private static String output(String story, String command) {
        List<String> trace = new ArrayList<>();
        Run.Outcome outcome = Run.of(
                Story.parse((story + "idle: root@node1$ " + command).lines().toList()), Optional.of(trace::add));
        assertThat(outcome.violations()).isEmpty();
        return trace.stream()
                .filter(text -> text.matches("(?s)[\\d .]*exit \\d+ of \\Q" + command + "\\E(\n.*)?"))
                .toList()
                .getLast();
    }

    private static String token(String story, String command) {
        return PreviewToken.in(output(story, command + " --dry-run").replaceAll("\n +\\| ", "\n"))
                .orElseThrow();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "systole standby node2|systole resource ban web node1|systole resource ban web node3|120",
                "systole drain node2|systole wait|systole drain node3 --wait|120",
                "systole drill web --yes|systole wait|systole constraint location web prefers node1=10|120",
                "systole fence node2|systole wait|systole move web node1|120",
                "systole reboot|systole wait|systole move web node1|120",
                "systole reboot|systole wait|systole property set batch-limit=3|0",
                "systole standby node2|systole wait|systole property set batch-limit=3|0",
                "systole drill web --yes|systole wait|systole property set batch-limit=3|0",
                "systole drain --all|systole wait|systole property set batch-limit=3|0",
                "systole resource ban web node2 lifetime=PT1H|systole wait|systole property set batch-limit=3|0",
                "systole acknowledge node-standby for=2h|systole wait|systole resource update web size=2|0",
                "systole ticket grant site --force|systole wait|systole property set batch-limit=3|0"
            })
    void aTokenHoldsAsLongAsTheEffect(String command, String before, String between, int exit) {
        String story = WEB + "idle: root@node1$ " + before + "\n";
        String expecting = command + " --expect " + token(story, command);
        story += "idle: root@node1$ " + between + "\n";

        List<String> trace = new ArrayList<>();
        Run.Outcome outcome = Run.of(
                Story.parse((story + "idle: root@node1$ " + expecting).lines().toList()), Optional.of(trace::add));

        assertThat(outcome.violations()).isEmpty();
        assertThat(trace.stream().filter(text -> text.matches("(?s)[\\d .]*exit [^\n]* --expect \\w+(\n.*)?")))
                .first(STRING)
                .contains("exit " + exit + " of", exit == 120 ? "Preview token: " : "");
    }

    @Test
    void aStartIsUncertainWhileItsProbesAreOutstanding() {
        String dryRun = "systole resource enable db --dry-run";
        String created = WEB + """
                setup slow-agents node3 probe
                idle: root@node1$ systole resource create db ocf:sim:Service meta target-role=Stopped
                """;
        List<String> trace = new ArrayList<>();

        Run.of(
                Story.parse(
                        (created + "probe +1ms: root@node1$ " + dryRun).lines().toList()),
                Optional.of(trace::add));

        assertThat(trace).anyMatch(text -> text.contains("probes are outstanding, and may find that db already runs"));
        assertThat(output(created, dryRun)).contains("start db on ").doesNotContain("is not known");
    }

    @Test
    void theLossOfANodeLeadsToItsFencingAndTheFailover() {
        assertThat(output(WEB, "systole simulate --node-fail node2"))
                .containsSubsequence("fence node2 (reboot)", "start web on ", "web: node2 -> node")
                .doesNotContain("quorum");
    }

    @Test
    void theLossOfASecondNodeEndsQuorumAndStopsEverything() {
        assertThat(output(WEB + "idle: power-cut node3\n", "systole simulate --node-fail node1"))
                .contains("would have no quorum", "stop web on node2", "web: node2 -> stopped")
                .doesNotContain("start web");
    }

    @Test
    void theSurvivorOfAPairTakesOver() {
        assertThat(output(WEB + "setup voters 2\n", "systole simulate --node-fail node2"))
                .contains("web: node2 -> node1")
                .doesNotContain("quorum");
    }

    @Test
    void whatASurvivorStopsBeforeItsTakeoverIsNotBlockedAfterwards() {
        assertThat(output(WEB + "setup voters 2\n", "systole simulate --node-fail node1 --node-standby node2"))
                .contains("stop web on node2")
                .doesNotContain("could not");
    }

    @Test
    void aCloneOnlyLosesTheInstanceOfTheLostNode() {
        assertThat(output(WEB + PING, "systole simulate --node-fail node1"))
                .containsPattern("ping:\\d: node1 -> stopped")
                .doesNotContainPattern("ping:\\d: node[23]");
    }

    @Test
    void aNodeThatBootsGetsItsServiceBack() {
        String story = WEB + "configure resource defaults resource-stickiness=0\nidle: shut-down node2\n";

        assertThat(output(story, "systole simulate --node-up node2")).contains("start web on node2");
    }

    @Test
    void anInjectedFailureIsRecovered() {
        assertThat(output(WEB, "systole simulate --op-inject web_monitor_4000@node2=7 --op-inject web_start_0@node2=1"))
                .containsSubsequence(
                        "stop web on node2", "start web on node2", "stop web on node2", "web: node2 -> node");
    }

    @Test
    void aResourceFailsWhereItRuns() {
        String story = WEB + PING + "configure group create site web\n";

        assertThat(output(story, "systole simulate --resource-fail site --resource-fail ping-clone"))
                .contains("stop web on node2", "start web on node2", "stop ping");
    }

    @Test
    void theLossOfTwoNodesAtOnceEndsQuorum() {
        for (String option : List.of("--node-fail", "--node-down")) {
            assertThat(output(WEB, "systole simulate %1$s node2 %1$s node3 --output-as=json".formatted(option)))
                    .containsPattern("\"quorum\": ?false")
                    .containsPattern("\"id\": ?\"web\"[^}]*\"after\": ?\\[]");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --resource-fail wbe | There is no resource
            --resource-fail idle | idle is not running
            --node-fail node9 | there is no node
            --node-up node2 --node-fail node2 | contradict each other
            --op-inject web_monitr_4000@node2=7 | there is no operation
            --op-inject web_monitor_4000@node1=7 | web is not running on node1
            """)
    void anEventWithoutAMeaningIsRefused(String options, String error) {
        String story = WEB + "configure resource create idle ocf:sim:Service --disabled\n";

        assertThat(output(story, "systole simulate " + options)).contains(error).doesNotContain("exit 0 ");
    }

    @Test
    void aDeviceIsJudgedByItsOwnChecksOfThisRun() {
        assertThat(output(WEB, "systole fencing drill power --output-as=json"))
                .contains("exit 0 ")
                .containsPattern("\"device\": ?\"power\", ?\"node\": ?\"node3\", ?\"passed\": ?true");
        assertThat(output(WEB + "idle: break-devices\n", "systole fencing drill power --output-as=json"))
                .contains("exit 1 ")
                .containsPattern("\"passed\": ?false")
                .doesNotContainPattern("\"passed\": ?true");
        assertThat(output(WEB, "systole fencing drill power --timeout 1 --output-as=json"))
                .contains("exit 124 ")
                .containsPattern("\"passed\": ?null");
        assertThat(output(WEB, "systole fencing drill web")).contains("is not a fence device");
    }

    @Test
    void thePreviewOfARestartShowsTheStopTheStartAndThePlace() {
        assertThat(output(WEB, "systole resource restart web --dry-run"))
                .containsSubsequence("stop web on node2", "start web on node2");
    }

    @Test
    void aRunningGroupThatIsDeletedStopsInOrder() {
        String story = WEB + """
                configure resource create disk ocf:sim:Service --group site
                configure resource create app ocf:sim:Service --group site
                configure constraint order site then web
                """;

        assertThat(output(story, "systole resource delete site --dry-run"))
                .containsSubsequence("add --yes", "stop web on", "stop app on", "stop disk on", "start web on");
        assertThat(output(story, "systole resource delete site --yes --wait")).contains("exit 0 ");
    }

    @Test
    void safeSeesTheAttributesThatAStopWithdraws() {
        assertThat(output(WEB + PING, "systole resource disable ping-clone --safe"))
                .contains("exit 107", "web on node2 stops");
    }

    @Test
    void aStartRestoresTheAttributesThatItsAgentHasWritten() {
        String story = WEB + PING + "idle: root@node1$ systole resource disable ping-clone\n";

        assertThat(output(story, "systole resource enable ping-clone --dry-run"))
                .contains("web: stopped -> node");
    }

    @Test
    void whatTheRestartOfAWriterStopsIsNotKnown() {
        assertThat(output(WEB + PING, "systole resource restart ping-clone --dry-run"))
                .contains("is not known", "how long ping takes to restart");
    }

    @Test
    void aFailedDeviceCheckCastsDoubtOnAFencing() {
        String story = WEB + "idle: break-devices\nidle: root@node1$ systole fencing drill\n";

        assertThat(output(story, "systole simulate --node-fail node2")).contains("the fencing of node2 may fail");
    }

    @Test
    void aBlockedStartNamesTheFencingThatHasFailed() {
        assertThat(output(WEB + "idle: break-devices\nidle: power-cut node2\n", "systole simulate"))
                .containsPattern("could not start web on node\\d: an attempt to fence node2 has failed");
    }

    @Test
    void aCancelledMoveRestoresTheConstraintOfAnEarlierOne() {
        String story = WEB + """
                configure constraint location web prefers node3=10000
                idle: root@node1$ systole move web node1
                idle: fail node2 web start 9
                idle: root@node1$ systole move web node2
                """;

        assertThat(output(story, "crm_resource --locate -r web")).contains("running on: node1");
    }

    @Test
    void whatAnAgentWritesWithOtherParametersIsNotKnown() {
        assertThat(output(WEB + PING, "systole resource update ping size=2 --dry-run"))
                .contains("is not known", "the agent of ping");
    }

    @Test
    void theLossOfAllNodesStopsEverything() {
        assertThat(output(WEB, "systole simulate --node-fail node1 --node-fail node2 --node-fail node3"))
                .contains("web: node2 -> stopped")
                .doesNotContain("No resource");
    }

    @Test
    void aMoveShowsTheEndOfAnEarlierBan() {
        String story = WEB + "idle: root@node1$ systole resource ban web node3\n";

        assertThat(output(story, "systole resource move web node3 --dry-run")).contains("web: node2 -> node3");
    }

    @Test
    void theFirstPromotionIsNotKnown() {
        assertThat(output(WEB, "systole resource create db ocf:sim:Stateful promotable --dry-run"))
                .contains("start db:0", "is not known", "the agent of db")
                .doesNotContain("promote db");
    }

    @Test
    void nothingStartsOnANodeThatLacksTheAgent() {
        assertThat(output(WEB, "systole resource create app ocf:site:Printer --force --dry-run"))
                .contains("exit 0")
                .doesNotContain("  start app");
    }

    @Test
    void aFencingShowsWhereTheServicesGo() {
        assertThat(output(WEB, "systole fence node2 --dry-run"))
                .containsSubsequence("Node node2 would be fenced (reboot)", "start web on ", "web: node2 -> node");
    }

    @Test
    void aConfirmationShowsTheStepsThatWaitForIt() {
        String story = WEB + "idle: break-devices\nidle: power-cut node2\n";

        assertThat(output(story, "systole fence confirm node2 --dry-run")).contains("  start web on ");
    }

    @Test
    void managingWhatANodeHasLeftRunningAnnouncesItsFencing() {
        String story = WEB + "idle: root@node1$ systole resource unmanage web\nidle: shut-down node2\n";

        assertThat(output(story, "systole resource manage web --dry-run"))
                .containsSubsequence("fence node2", "start web on ", "gets node2 fenced");
    }

    @Test
    void safeRefusesADrainThatEndsQuorum() {
        assertThat(output(WEB + "idle: shut-down node3\n", "systole drain node2 --safe"))
                .contains("exit 107", "would have no quorum");
    }

    @ParameterizedTest
    @CsvSource({"0, false", "-1, true"})
    void theDryRunOfSuchADrainWarnsOfWatchdogs(String timeout, boolean resets) {
        String story = WEB + "setup watchdog-s 10\nconfigure property set stonith-watchdog-timeout=" + timeout
                + "\nidle: shut-down node3\n";

        String text = output(story, "systole drain node2 --dry-run");

        assertThat(text).contains("would have no quorum");
        assertThat(text.contains("would reset themselves: node1.")).isEqualTo(resets);
    }
}
