package org.systole.simulator.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.systole.simulator.story.Story;

/** The status names the cause first, and the remedy that a command prints works. */
class RemediesTest {
    private static final String WEB = """
            seed 1
            configure stonith create power simulated pcmk_host_check=none
            configure resource create web ocf:sim:Service op monitor interval=4s
            configure constraint location web prefers node2=50
            """;
    private static final String PAIR = WEB + "setup voters 2\nidle: power-cut node1\n";

    private final List<String> trace = new ArrayList<>();

    private void play(String story) {
        Run.Outcome outcome = Run.of(Story.parse(story.lines().toList()), Optional.of(trace::add));
        assertThat(outcome.violations()).isEmpty();
    }

    /** The exit code and the output of the command's last run. */
    private String output(String command) {
        return trace.stream()
                .filter(text -> text.matches("(?s)[\\d .]*exit \\d+ of \\Q" + command + "\\E(\n.*)?"))
                .toList()
                .getLast();
    }

    private long count(String event) {
        return trace.stream().filter(text -> text.endsWith(event)).count();
    }

    @Test
    void nodesInStandbyPrecedeTheServicesThatTheyStop() {
        play(WEB + """
                setup voters 2
                idle: root@node1$ systole standby node1
                idle: root@node1$ systole standby node2
                idle: root@node1$ systole status
                idle: root@node1$ systole diagnose
                """);

        for (String command : List.of("systole status", "systole diagnose")) {
            assertThat(output(command)).matches("(?s)[^\\[]*\\[warning node-standby:node1.*resource-stopped:web.*");
        }
    }

    @Test
    void aNodeThatRunsAfterItsFencingIsToldToReboot() {
        play(WEB + """
                idle: break-devices
                then: isolate node3
                then +20000ms: root@node1$ systole fence confirm node3 --is-off
                then +2000ms: repair node3
                then +5000ms: root@node1$ systole status
                then: reset node3
                """);

        assertThat(output("systole status")).containsSubsequence("node3 still runs", "after a reboot of its machine");
    }

    @Test
    void aPausedLastVoterLeadsWithThePauseAndDoesNothing() {
        play(PAIR + """
                idle: reset node2
                idle: reset node2
                idle: root@node2$ systole status
                idle: root@node2$ systole fence off node1
                """);

        assertThat(output("systole status"))
                .matches("(?s)[^\\[]*has rebooted soon after[^\\[]*\\[critical peer-awaited].*")
                .doesNotContain("DOING  fence", "DOING  start");
        assertThat(count("node2 started web")).isEqualTo(3);
    }

    @Test
    void cleanRestartsOfTheLastVoterAreNoFenceLoop() {
        play(PAIR + """
                idle: shut-down node2
                idle: repair node2
                idle: shut-down node2
                idle: repair node2
                idle: reset node2
                idle: root@node2$ systole status
                """);

        assertThat(output("systole status")).doesNotContain("has rebooted soon after");
        assertThat(count("node2 started web")).isEqualTo(4);
    }

    @Test
    void aLastVoterWithANewNetworkCardSaysHowToContinue() {
        play(PAIR + """
                idle: replace-card node2
                idle: root@node2$ systole status
                idle: root@node2$ systole fence confirm node2 --is-off
                idle: root@node2$ systole why web
                """);

        assertThat(output("systole status"))
                .contains("node2 has started with other hardware", "systole fence confirm node2 --is-off")
                .doesNotContain("no-quorum-grace");
        assertThat(output("systole why web")).contains("web is running on node2");
    }

    @Test
    void itsReturningPeerRebootsItOnce() {
        play(PAIR + "idle: replace-card node2\nidle: repair node1\n");

        assertThat(count("node2 power lost fencing")).isEqualTo(1);
    }

    @Test
    void aMemberThatIsAbsentDuringInitdeadCanBeConfirmed() {
        play(WEB + """
                setup voters 3
                idle: power-cut node1 node2 node3
                then: repair node1 node3
                then +8000ms: root@node1$ systole why web
                then +500ms: root@node1$ systole fence confirm node2 --is-off
                """);

        assertThat(output("systole fence confirm node2 --is-off")).contains("exit 0");
        assertThat(trace).anyMatch(text -> text.contains("[startup]") && text.contains("systole fence confirm node2"));
        assertThat(count("node2 fence command off")).isZero();
    }

    @Test
    void theWarningForANewPromotableCloneNamesNoNodeThatItsAgentMayNotChoose() {
        play(WEB + """
                setup voters 3
                idle: root@node1$ systole resource create db ocf:sim:Stateful promotable --disabled
                idle: root@node1$ systole attribute set node2 master-db=1
                idle: root@node1$ systole resource enable db
                """);

        assertThat(output("systole resource enable db")).contains("promotes db; on which node is not known yet");
    }

    @Test
    void aCleanupHelpsAfterAProbeHasFoundNoProgram() {
        play(WEB + """
                setup voters 3
                idle: remove-program node3 web
                idle: root@node1$ systole resource refresh web
                idle: root@node2$ systole move web node3 --yes
                idle: repair node3
                idle: root@node1$ systole resource cleanup web
                idle: root@node1$ systole move web node3
                """);

        assertThat(output("systole move web node3 --yes")).contains("run: systole resource cleanup web");
        assertThat(output("systole move web node3")).contains("exit 0", "web is on node3");
    }
}
