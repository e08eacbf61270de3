package org.systole.core.command.pacemaker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.api.model.NodeId;
import org.systole.core.command.ExitCode;
import org.systole.core.command.PlanRecords;
import org.systole.core.command.program.Typed;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.command.session.FakeTerminal;
import org.systole.core.command.syntax.Common;
import org.systole.core.command.words.UsageError;
import org.systole.core.host.Packed;

/** The archive that {@code crm_report} makes holds what {@code crm history} reads, and no secret. */
class CrmReportTest {
    private static final String INPUT =
            "<cib><configuration><nvpair id='a' name='password' value='hush'/><nvpair id='b' name='pin' value='77'/>"
                    + "</configuration></cib>";

    @TempDir
    private Path directory;

    private final FakeTerminal terminal = new FakeTerminal();

    private static PlanRecords plans() {
        return new PlanRecords() {
            @Override
            public List<Made> all() {
                long now = FakeCluster.NOW.getEpochSecond();
                return List.of(
                        new Made(new NodeId("node2"), "pe-input-1", now - 9000, now - 8990, "old", List.of("a")),
                        new Made(new NodeId("node2"), "pe-input-2", now - 60, now - 50, "new", List.of("start b")));
            }

            @Override
            public Optional<byte[]> file(NodeId node, String name) {
                return Optional.of(
                        (name.equals(LOG) ? "Dec 22 crmd[1]: of " + node : INPUT).getBytes(StandardCharsets.UTF_8));
            }
        };
    }

    private ExitCode run(String... line) {
        FakeCluster cluster =
                FakeCluster.of(FakeCluster.document("/commands/healthy.xml")).remembering(plans());
        return Typed.on(cluster, terminal, line);
    }

    @Test
    void holdsEveryNodesPartOfThatTime() throws IOException, InterruptedException {
        assertThat(run("crm_report", "-f", "11:30", "-p", "^pin$", "outage"))
                .as(terminal.err())
                .isEqualTo(ExitCode.OK);
        Path archive = Files.write(directory.resolve("a.tar"), Packed.plain("a", terminal.written("outage.tar.bz2")));
        Process tar = new ProcessBuilder("tar", "xf", archive.toString(), "-C", directory.toString())
                .inheritIO()
                .start();
        assertThat(tar.waitFor()).isZero();

        Path node = directory.resolve("outage/node2");
        assertThat(node.resolve("pengine/pe-input-1")).doesNotExist();
        assertThat(node.resolve("pengine/pe-input-2"))
                .content()
                .contains("\"***\"")
                .doesNotContain("hush", "77");
        assertThat(node.resolve("ha-log.txt")).content().contains("of node2");
        assertThat(directory.resolve("outage/node5/cib.xml"))
                .content()
                .contains("server0_fs", "name=\"dc-version\" value=\"1.1.");
        assertThat(directory.resolve("outage/description.txt")).content().contains("By: crm_report -f 11:30");
    }

    @Test
    void timesAreReadAsPeopleWriteThem() throws UsageError {
        Instant now = Instant.parse("2030-02-03T12:00:00Z");
        assertThat(Common.time("from", "2029-1-31 4:05", now, ZoneOffset.UTC))
                .isEqualTo(Instant.parse("2029-01-31T04:05:00Z"));
        assertThat(Common.time("from", "13:05:10", now, ZoneOffset.UTC))
                .isEqualTo(Instant.parse("2030-02-03T13:05:10Z"));
        assertThat(Common.time("from", "2029-1-31", now, ZoneOffset.UTC))
                .isEqualTo(Instant.parse("2029-01-31T00:00:00Z"));
        for (String wrong : List.of("", "yesterday", "2029-13-1", "25:00", "99999999999")) {
            assertThatThrownBy(() -> Common.time("from", wrong, now, ZoneOffset.UTC))
                    .isInstanceOf(UsageError.class)
                    .hasMessageContaining("--from");
        }
    }

    @Test
    void whatIsRememberedCanBeListed() {
        assertThat(run("systole", "history", "plans")).isEqualTo(ExitCode.OK);
        assertThat(terminal.out()).contains("node2/pe-input-2", "10s", "new", "start b");
        assertThat(run("systole", "history", "plan", "node2/pe-input-2")).isEqualTo(ExitCode.OK);
        assertThat(run("systole", "history", "plan", "node2/pe-input-3")).isEqualTo(ExitCode.NO_SUCH_OBJECT);
        assertThat(terminal.err()).contains("Did you mean 'node2/pe-input-");
    }
}
