package org.systole.stonith.external;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.api.fencing.FencingDriver;
import org.systole.api.fencing.FencingDriver.Outcome;
import org.systole.api.fencing.RebootingDriver;
import org.systole.api.process.CommandRunner;
import org.systole.api.process.Ticker;
import org.systole.testkit.FencingCalls;

/** What a fence agent receives for the settings of its device: commands, parameters and time. */
class FenceAgentSettingsTest {
    private static final String AGENT = """
            #!/bin/sh
            cd "$(dirname "$0")" || exit 1
            input=$(tr '\\n' ' ')
            action=${input%% *}
            action=${action#action=}
            if [ "$action" = metadata ]; then
                echo '<resource-agent name="fence_x"><parameters><parameter name="plug"/><parameter name="port"/>
                    <parameter name="uuid"/><parameter name="disable_timeout"/></parameters><actions>
                    <action name="on"/><action name="off"/><action name="reboot"/><action name="status"/>
                    </actions></resource-agent>'
                exit 0
            fi
            echo "$input" >> journal
            case $action in
            off|halt) touch is-off ;;
            on|wake) rm -f is-off ;;
            status|state) [ ! -e is-off ] || exit 2 ;;
            esac
            """;

    @TempDir
    private Path place;

    private final List<Duration> limits = new ArrayList<>();
    private FencingCalls calls;

    @BeforeEach
    void install() throws IOException {
        calls = install(AGENT);
    }

    private FencingCalls install(String script) throws IOException {
        Scripts.write(place, "fence_x", script, "rwxr-xr-x");
        CommandRunner recording = (command, limit) -> {
            limits.add(limit);
            return new Run().run(command, limit);
        };
        FencingDriver driver = new InstalledPrograms(List.of(place), List.of(), recording, Ticker.system())
                .drivers()
                .get("fence_x");
        assertThat(driver.metadata().shortDescription()).isNotEmpty();
        limits.clear();
        return new FencingCalls(driver, Map.of(), Duration.ofSeconds(40));
    }

    private List<String> journal() throws IOException {
        return Files.readAllLines(place.resolve("journal"));
    }

    private List<String> actions() throws IOException {
        return journal().stream()
                .map(line -> line.substring("action=".length(), line.indexOf(' ')))
                .toList();
    }

    @Test
    void anAgentThatDoesNotDeclareRebootIsOffOnly() throws IOException {
        assertThat(calls.driver().metadata().traits()).isEmpty();
        for (String script : List.of(AGENT.replace("<action name=\"reboot\"/>", ""), "#!/bin/sh\nexit 1\n")) {
            assertThat(install(script).driver().metadata().traits()).containsExactly(FencingDriver.Trait.OFF_ONLY);
        }
    }

    @Test
    void theCommandGetsTheWholeTimeoutAndEachReadingItsOwn() throws Exception {
        assertThat(calls.with("pcmk_status_timeout", "7000ms").off("2")).isInstanceOf(Outcome.Confirmed.class);

        assertThat(limits).extracting(Duration::toSeconds).containsExactly(7L, 40L, 7L);
        assertThat(journal()).allMatch(line -> line.contains("disable_timeout=true"));
    }

    @Test
    void theAgentKeepsTimeoutsThatAreConfiguredForIt() throws Exception {
        assertThat(calls.with("power_timeout", "5").off("2")).isInstanceOf(Outcome.Confirmed.class);

        assertThat(journal()).noneMatch(line -> line.contains("disable_timeout"));
    }

    @Test
    void portIsKeptWhereAnotherParameterIsTheHostArgument() throws Exception {
        assertThat(calls.with("pcmk_host_argument", "uuid").with("port", "443").off("2"))
                .isInstanceOf(Outcome.Confirmed.class);

        assertThat(journal()).allMatch(line -> line.contains("port=443") && line.contains("uuid=2"));
    }

    @Test
    void configuredActionsReplaceTheStandardOnes() throws Exception {
        assertThat(List.of(
                        calls.with("pcmk_off_action", "halt").off("2"),
                        calls.with("pcmk_status_action", "state").status("2"),
                        calls.with("pcmk_on_action", "wake").on("2"),
                        calls.with("pcmk_list_action", "inventory").list(),
                        calls.with("pcmk_monitor_action", "ping").monitor()))
                .allMatch(Outcome.Confirmed.class::isInstance);

        assertThat(actions())
                .containsExactly("status", "halt", "status", "state", "status", "wake", "status", "inventory", "ping");
    }

    @Test
    void aConfiguredActionThatLeavesTheNodeOnIsFollowedByOff() throws Exception {
        assertThat(calls.with("pcmk_off_action", "reboot").off("2")).isInstanceOf(Outcome.Confirmed.class);

        assertThat(actions()).containsExactly("status", "reboot", "status", "off", "status");
    }

    @Test
    void anActionThatIsNotOneWordIsRefused() throws Exception {
        assertThat(calls.with("pcmk_off_action", "off\nplug=3").off("2"))
                .isInstanceOfSatisfying(
                        Outcome.Failed.class,
                        failed -> assertThat(failed.reason()).contains("pcmk_off_action"));
        assertThat(place.resolve("is-off")).doesNotExist();
    }

    private Outcome reboot(FencingDriver.Kind kind, String script) throws Exception {
        return ((RebootingDriver) install(script).driver())
                .reboot(new FencingDriver.Request(kind, List.of("2"), Map.of(), Duration.ofSeconds(40)));
    }

    @Test
    void itsOwnRebootIsVerifiedOnlyIfThePlugStaysOff() throws Exception {
        assertThat(((Outcome.Confirmed) reboot(FencingDriver.Kind.OFF, AGENT)).verified())
                .isFalse();
        String blocker = AGENT.replace("off|halt)", "off|reboot)");
        assertThat(((Outcome.Confirmed) reboot(FencingDriver.Kind.OFF, blocker)).verified())
                .isTrue();
        assertThat(actions()).containsExactly("status", "reboot", "status", "status", "reboot", "status");
    }

    @Test
    void aFailedRebootIsFollowedByOffWhichMustBeReadBack() throws Exception {
        assertThat(reboot(FencingDriver.Kind.OFF, AGENT.replace("off|halt) touch is-off", "off|reboot) exit 1")))
                .isInstanceOf(Outcome.Failed.class);
        assertThat(reboot(FencingDriver.Kind.OFF, AGENT.replace("on|wake) rm -f is-off", "reboot) exit 1")))
                .isInstanceOf(Outcome.Confirmed.class);
        assertThat(actions()).endsWith("status", "reboot", "off", "status");
    }

    @Test
    void aRebootIsFinishedOnlyAtAPlugThatIsOff() throws Exception {
        String power = AGENT.replace("on|wake)", "reboot)");
        reboot(FencingDriver.Kind.ON, power);
        assertThat(actions()).containsOnly("status");

        calls.off("2");
        assertThat(reboot(FencingDriver.Kind.ON, power).observed()).containsEntry("2", FencingDriver.PowerState.ON);
        assertThat(actions()).contains("reboot").doesNotContain("on");
    }
}
