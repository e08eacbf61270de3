package org.systole.core.command.program;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.api.model.NodeId;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.command.session.FakeTerminal;

/** {@code --safe}: only what is named may stop. */
class SafeTest {
    private final FakeTerminal terminal = new FakeTerminal();
    private final FakeCluster cluster =
            FakeCluster.of(FakeCluster.document("/commands/healthy.xml")).planning();

    private ExitCode run(String... words) {
        return Typed.on(cluster, terminal, words);
    }

    @Test
    void whatIsNamedMayStop() {
        assertThat(run("crm_resource", "-r", "server0", "--meta", "-p", "target-role", "-v", "Stopped", "--safe"))
                .as("a group with its members")
                .isEqualTo(ExitCode.OK);
        assertThat(run("crm_standby", "-N", "node2", "-v", "on", "--safe"))
                .as("all of it goes elsewhere")
                .isEqualTo(ExitCode.OK);
    }

    @Test
    void whatIsNotNamedKeepsTheChangeFromBeingMade() {
        assertThat(run("crm_attribute", "-n", "stop-all-resources", "-v", "true", "--safe"))
                .isEqualTo(ExitCode.UNSAFE);
        assertThat(terminal.err())
                .contains("--safe", "server0_address on node1 stops", "server3_daemon on node4 stops");
        assertThat(run(
                        "crm_resource",
                        "-r",
                        "server0_address",
                        "--meta",
                        "-p",
                        "target-role",
                        "-v",
                        "Stopped",
                        "--safe"))
                .as("others of its group stop with it")
                .isEqualTo(ExitCode.UNSAFE);
        assertThat(cluster.asked()).isEmpty();
    }

    private void loseNode4() {
        Snapshot all = cluster.snapshot();
        cluster.with(new Snapshot(
                all.self(),
                all.cib(),
                all.leadership(),
                true,
                all.present().headSet(new NodeId("node4")),
                all.plan(),
                new TreeMap<>(),
                List.of(),
                List.of()));
    }

    @ParameterizedTest
    @CsvSource({"0, false", "-1, true"})
    void theDryRunOfADrainThatEndsTheQuorumWarnsOfWatchdogs(String timeout, boolean warns) {
        assertThat(run("systole", "property", "set", "stonith-watchdog-timeout=" + timeout, "--force"))
                .isEqualTo(ExitCode.OK);
        loseNode4();

        assertThat(run("systole", "drain", "node3", "--dry-run")).isEqualTo(ExitCode.OK);
        assertThat(terminal.out()).contains("would have no quorum");
        assertThat(terminal.out().contains("watchdogs would reset")).isEqualTo(warns);
    }

    @Test
    void aDrainThatWouldEndTheQuorumIsRefused() {
        loseNode4();

        assertThat(run("systole", "drain", "node3", "--safe")).isEqualTo(ExitCode.UNSAFE);
        assertThat(terminal.err()).contains("would have no quorum");
        assertThat(cluster.asked()).isEmpty();
    }

    @Test
    void whatStopsNothingIsMade() {
        assertThat(run("crm_attribute", "-n", "batch-limit", "-v", "5", "--safe"))
                .isEqualTo(ExitCode.OK);
        assertThat(run("crm_resource", "-r", "server0_fs", "--cleanup", "--safe"))
                .isEqualTo(ExitCode.OK);
    }
}
