package org.systole.core.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.membership.LogComparison.Result.COMPATIBLE;
import static org.systole.core.membership.LogComparison.Result.LOST;
import static org.systole.core.membership.LogComparison.Result.WON;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.core.membership.LogComparison;
import org.systole.core.membership.Passport;
import org.systole.core.model.Position;
import org.systole.core.replication.storage.FileOperations;
import org.systole.core.state.report.PairLog;

class LogConflictsTest {
    @TempDir
    private Path base;

    private final class Node {
        final String id;
        final GivenUpLogs file;
        final LogConflicts conflicts;
        final List<String> failures = new ArrayList<>();
        boolean serving;
        long admission = 1;
        long aloneSince;

        Node(String id, String... lines) throws IOException {
            this.id = id;
            Files.write(base.resolve(id + ".given-up"), List.of(lines));
            file = new GivenUpLogs(base.resolve(id), FileOperations.REAL);
            conflicts = new LogConflicts(
                    file,
                    () -> new PairLog(id, file.list().claims(), serving, admission, aloneSince > 0, aloneSince),
                    failures::add,
                    "removed");
        }

        Node aloneSince(long time) {
            aloneSince = time;
            return this;
        }

        Passport passport() {
            return conflicts.complete(new Passport("cluster", 6, 6));
        }

        LogComparison.Result sees(Node other) {
            return conflicts.compare(other.id, other.id, other.passport());
        }
    }

    @Test
    void aServingNodeWinsAgainstAClaimAndAgainstTheClocks() throws IOException {
        Node a = new Node("a").aloneSince(1);
        Node b = new Node("b", "a", "replace-a", "fork:a:3:40").aloneSince(2);
        a.serving = true;

        assertThat(a.sees(b)).isEqualTo(WON);
        assertThat(b.sees(a)).isEqualTo(LOST);
        assertThat(b.file.list().claims()).containsEntry("b", new Position(3, 40));
        assertThat(a.failures).isEmpty();
    }

    @Test
    void aNodeThatHasLostNeverLooksBetterAfterwards() throws IOException {
        Node a = new Node("a", "b", "replace-b").aloneSince(1);
        Node b = new Node("b", "a", "replace-a").aloneSince(2);

        assertThat(a.sees(b)).isEqualTo(LOST);
        a.serving = true;

        assertThat(b.sees(a)).isEqualTo(WON);
        assertThat(a.sees(b)).isEqualTo(LOST);
        assertThat(a.failures).hasSize(1);
    }

    @Test
    void aRestoredImageOfAReplacedLogLosesDespiteItsClaim() throws IOException {
        Node image = new Node("a", "b", "replace-b").aloneSince(9);
        Node b = new Node("b");
        b.admission = 50;

        assertThat(b.sees(image)).isEqualTo(WON);
        assertThat(image.sees(b)).isEqualTo(LOST);
    }

    @Test
    void twoSoleVotersHaveDivergedWithoutAClaim() throws IOException {
        Node b = new Node("b").aloneSince(2);

        assertThat(new Node("lagging").sees(b)).isEqualTo(COMPATIBLE);
        assertThat(new Node("image").aloneSince(1).sees(b)).isEqualTo(LOST);
    }

    @Test
    void ofTwoQuorumRecoveriesOnlyTheEarlierOneStops() throws IOException {
        Node a = new Node("a", "b", "c", "time:200");
        Node b = new Node("b", "a", "c", "time:100");

        assertThat(a.sees(b)).isEqualTo(WON);
        assertThat(b.sees(a)).isEqualTo(LOST);
        assertThat(a.sees(b)).isEqualTo(COMPATIBLE);
        assertThat(b.file.list().removes("b")).isTrue();
    }

    @Test
    void aNodeDoesNotYieldToALogThatItHasGivenUp() throws IOException {
        Node a = new Node("a", "b", "time:100").aloneSince(1);
        Node b = new Node("b", "a", "replace-a", "fork:a:3:40").aloneSince(2);
        b.serving = true;

        assertThat(a.sees(b)).isEqualTo(WON);
        assertThat(b.sees(a)).isEqualTo(LOST);
        assertThat(a.failures).isEmpty();
    }

    @Test
    void ofTwoQuorumRecoveriesWithoutATimeOnlyOneStops() throws IOException {
        Node a = new Node("a", "b", "c");
        Node b = new Node("b", "a", "c");
        Passport ofA = a.passport();

        assertThat(List.of(a.sees(b), b.conflicts.compare("a", "a", ofA))).containsExactlyInAnyOrder(WON, LOST);
    }

    @Test
    void aRefusedVersionNeitherSeesAClaimNorMakesThisNodeYield() throws IOException {
        Node a = new Node("a", "b", "replace-b");
        Passport old = new Passport("cluster", 5, 4, List.of("a", "replace-a"), Optional.empty());

        assertThat(a.conflicts.compare("b", "b", old)).isEqualTo(COMPATIBLE);
        assertThat(a.passport().givenUp()).isEmpty();
    }

    @Test
    void aClaimOfAnEarlierVersionHasNoFork() throws IOException {
        assertThat(new Node("a", "b", "replace-b").file.list().claims()).isEqualTo(Map.of("b", Position.NONE));
    }
}
