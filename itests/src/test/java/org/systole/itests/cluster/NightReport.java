package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.systole.itests.fixture.TestCluster.LONG_LIMIT;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import org.systole.testbed.Bed;

/** What an operator reads the next morning: the coordinator's log, and the archive of {@code systole report}. */
final class NightReport {
    /** Below the logs, which are kept when the machines are gone. */
    private static final String PLACE = "/var/log/night";

    /** So many lines tell a failover, whatever else the coordinator has to do. */
    private static final int MOST_LINES = 12;

    /** Commands leave a line each, and the node opens its ports when it has time: that is no part of the story. */
    private static final Pattern BESIDE =
            Pattern.compile(".* INFO (audit|AdminPassword|Management|WebConsole|Metrics): .*");

    private final Bed bed;
    private final String node;
    private final int before;

    /** @param node tells the story from here on */
    NightReport(Bed bed, String node) {
        this.bed = bed;
        this.node = node;
        this.before = console().size();
    }

    private List<String> console() {
        try {
            return Files.readAllLines(bed.nodeProcess(node).orElseThrow().console());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void assertToldInAFewLines(String victim) {
        List<String> told = console().stream()
                .skip(before)
                .filter(line -> !BESIDE.matcher(line).matches())
                .toList();
        assertThat(told)
                .hasSizeLessThanOrEqualTo(MOST_LINES)
                .allMatch(line -> line.matches(".* SY-\\d{4} .*"))
                .anyMatch(line -> line.contains("SY-1002 " + victim + " is unclean"))
                .anyMatch(line -> line.contains("SY-1005 " + victim + " is down"))
                .anyMatch(line -> line.contains("SY-1007 "));
    }

    /** Makes the archive, which has to know who is missing, and holds the cluster's key nowhere. */
    void assertTells(String missing, String... words) throws IOException {
        String said = ask("rm -rf " + PLACE + " && mkdir " + PLACE + " && cd " + PLACE
                + " && { systole report --output night.tar.gz; [ $? = 1 ]; }"
                + " && tar xzf night.tar.gz && rm night.tar.gz");
        assertThat(said).contains("No data from " + missing + ": ");
        assertThat(Files.readString(bed.inside(node, PLACE + "/night/report.txt")))
                .contains("  " + missing + ": ")
                .contains(words);
        assertThat(ask("cat night/" + node + "/state.txt night/" + node + "/machine.txt night/" + node
                        + "/threads.txt"))
                .contains("quorum", "Load", "systole-");
        assertThat(ask("key=$(awk '/^1 /{print $3}' /var/lib/systole/authkeys); [ ${#key} -ge 20 ] || exit 3;"
                        + " grep -rl \"$key\" . || echo none"))
                .isEqualTo("none");
    }

    /** A plan out of the archive is made again by the simulator. */
    void assertPlansCanBeMadeAgain() {
        assertThat(ask("crm_simulate -S -x $(ls night/*/plans/pe-warn-* | head -1)"))
                .contains("Transition Summary");
    }

    /** Most of the others go as well: what is left has no quorum. */
    void loseQuorum(List<String> others) {
        others.forEach(bed::powerCut);
        await().atMost(LONG_LIMIT).until(() -> ask("systole status || true").contains("NO QUORUM"));
    }

    private String ask(String command) {
        var ended = bed.exec(LONG_LIMIT, node, "bash", "-c", "mkdir -p " + PLACE + "; cd " + PLACE + "; " + command);
        assertThat(ended.exit()).as("%s: %s", command, ended.text()).isZero();
        return ended.text();
    }
}
