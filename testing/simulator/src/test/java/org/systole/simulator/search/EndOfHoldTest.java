package org.systole.simulator.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.simulator.story.Story;

/** The checks excuse a service whose program is missing on any node, so these tests read what happens to it. */
class EndOfHoldTest {
    private static final String HELD = """
            seed 1
            setup voters 3
            configure stonith create power simulated pcmk_host_check=none
            configure resource defaults resource-stickiness=100
            configure resource create disk ocf:sim:Service op monitor interval=4s --group g
            configure resource create app ocf:sim:Service colour=1 op monitor interval=4s --group g
            configure constraint location g prefers node1=50
            idle: root@node2$ systole maintenance on
            """;
    private static final String END = "idle: root@node2$ systole maintenance off --yes";

    /** What happens from the command that ends the hold. */
    private static List<String> afterHold(String... steps) {
        List<String> trace = new ArrayList<>();
        Story story = Story.parse((HELD + String.join("\n", steps)).lines().toList());

        assertThat(Run.of(story, Optional.of(trace::add)).violations()).isEmpty();
        return trace.stream()
                .flatMap(String::lines)
                .dropWhile(line -> !line.contains("maintenance off"))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "idle: remove-program node1 app",
                "idle: undeploy node1",
                "idle: remove-program node1 app\nidle: root@node2$ systole resource refresh app",
                "idle: remove-program node1 app\nidle: kill node1"
            })
    void aMovedServiceIsRecoveredAlthoughItsFormerNodeCannotTell(String loss) {
        List<String> trace = afterHold(
                "idle: move-by-hand node3 app", "idle: move-by-hand node3 disk", loss, END, "idle: crash node3 app 1");

        assertThat(trace).anyMatch(line -> line.endsWith("node3 started app"));
    }

    @Test
    void aRefreshOfTheNodeEndsTheWaitForItsMissingProgram() {
        List<String> trace = afterHold(
                "idle: crash node1 app 1",
                "idle: remove-program node3 app",
                END,
                "idle: root@node2$ systole resource refresh app node=node3");

        assertThat(trace)
                .filteredOn(line -> line.contains("==== idle") || line.endsWith("started app"))
                .last()
                .asString()
                .endsWith("node1 started app");
    }

    @ParameterizedTest
    @ValueSource(strings = {"idle: wait 1", "idle: fail node2 app probe 1", "idle: remove-program node2 app"})
    void aMovedServiceIsStoppedWhenItIsDeleted(String onAnotherNode) {
        List<String> trace = afterHold(
                "idle: move-by-hand node3 app",
                onAnotherNode,
                "idle: root@node2$ systole resource delete app --force",
                END,
                "idle: root@node2$ systole status");

        assertThat(trace)
                .anyMatch(line -> line.endsWith("node3 stopped app"))
                .anyMatch(line -> line.endsWith("exit 0 of systole status"))
                .noneMatch(line -> line.endsWith("node2 called app stop"));
    }

    @Test
    void theForecastKnowsThatAParameterIsReloaded() {
        List<String> trace = afterHold("idle: root@node2$ systole resource update app colour=2", END + " --dry-run");

        assertThat(trace)
                .anyMatch(line -> line.endsWith("reload app on node1"))
                .noneMatch(line -> line.contains("stop app"));
    }

    @Test
    void aServiceIsNotReportedAsStoppedDuringItsProbe() {
        List<String> trace =
                afterHold("idle: slow node1 app probe 8000", END, "then +2000ms: root@node2$ systole status");

        assertThat(trace)
                .anyMatch(line -> line.contains("app was active on node1, and awaits a probe there"))
                .anyMatch(line -> line.matches(".*\\| g +probing .*"))
                .noneMatch(line -> line.contains("app is stopped") || line.contains("app runs on"));
    }
}
