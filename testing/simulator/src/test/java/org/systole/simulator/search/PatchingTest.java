package org.systole.simulator.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.simulator.story.Story;

/** Where sticky services run after {@code systole reboot}, and how often they have moved. */
class PatchingTest {
    private static final Pattern START = Pattern.compile("(node\\d) started ([a-f])$");
    private static final String CLUSTER = """
            seed 1
            setup voters 3
            configure stonith create power simulated pcmk_host_check=none
            """;

    private final Map<String, String> places = new TreeMap<>();
    private final List<String> starts = new ArrayList<>();

    private static String service(String id, String preferred) {
        return "configure resource create " + id + " ocf:sim:Service op monitor interval=4s"
                + " meta resource-stickiness=200\n"
                + (preferred.isEmpty()
                        ? ""
                        : "configure constraint location " + id + " prefers " + preferred + "=100\n");
    }

    private static String reboots(String numbers) {
        return numbers.chars()
                .mapToObj(number -> "idle: root@node" + (char) number + "$ systole reboot\n")
                .collect(Collectors.joining());
    }

    private void play(String story) {
        List<String> trace = new ArrayList<>();
        String whole = CLUSTER + story + "idle: root@node1$ systole config xml\n";
        Run.Outcome outcome = Run.of(Story.parse(whole.lines().toList()), Optional.of(trace::add));
        assertThat(outcome.violations()).isEmpty();
        assertThat(trace)
                .filteredOn(text -> text.contains("exit 0 of systole config xml"))
                .singleElement()
                .asString()
                .doesNotContain("cli-prefer", "systole-reboot");
        trace.stream().map(START::matcher).filter(Matcher::find).forEach(start -> {
            places.put(start.group(2), start.group(1));
            starts.add(start.group(2));
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"123", "312"})
    void servicesWithOneNodeEachEndThere(String order) {
        play(service("a", "node1") + service("b", "node2") + service("c", "node3") + reboots(order));

        assertThat(places).isEqualTo(Map.of("a", "node1", "b", "node2", "c", "node3"));
        assertThat(starts).hasSize(9);
    }

    @Test
    void nodesThatPatchAtOnceAwaitTheReturnOfServicesWithoutAPreference() {
        play(service("a", "")
                + service("b", "")
                + service("c", "")
                + reboots("123").replaceAll("\nidle:", "\nthen +1000ms:"));

        assertThat(places.values()).containsExactlyInAnyOrder("node1", "node2", "node3");
        assertThat(starts).hasSize(9);
    }

    @Test
    void withASpareNoNodeEndsWithTwo() {
        play(service("a", "node1") + service("b", "node2") + reboots("123"));

        assertThat(places.values()).hasSize(2).doesNotHaveDuplicates();
    }

    @Test
    void aServiceThatHasFoundAnEmptyNodeStays() {
        play(service("a", "node1") + service("b", "node2") + reboots("1"));

        assertThat(places).isEqualTo(Map.of("a", "node3", "b", "node2"));
    }

    @Test
    void servicesThatSharedANodeWithoutAPreferenceMoveOnce() {
        play("abcdef"
                        .chars()
                        .mapToObj(id -> service(Character.toString(id), ""))
                        .collect(Collectors.joining())
                + reboots("1"));

        assertThat(places.values()).doesNotContain("node1");
        assertThat(starts).hasSize(8);
    }

    @Test
    void nothingReturnsToANodeThatStaysInStandby() {
        play(service("a", "node1") + service("b", "node2") + service("c", "node3") + reboots("1")
                + "then +5000ms: root@node2$ systole standby node1\nidle: root@node2$ systole online node1\n");

        assertThat(places.values()).doesNotContain("node1");
    }

    @Test
    void aServiceDoesNotReturnToANodeThatThePatchHasBroken() {
        play(service("a", "node1") + service("b", "node2") + service("c", "node3") + reboots("1")
                + "then +5000ms: remove-program node1 a\n");

        assertThat(places.values()).doesNotContain("node1");
        assertThat(starts).as("no attempt on node1").hasSize(4);
    }

    @Test
    void servicesReturnToWorkers() {
        play("setup workers 2\n" + service("a", "node6") + service("b", "node7")
                + "configure constraint location a avoids node1 node2 node3\n"
                + "configure constraint location b avoids node1 node2 node3\n" + reboots("67"));

        assertThat(places).isEqualTo(Map.of("a", "node6", "b", "node7"));
        assertThat(starts).hasSize(6);
    }
}
