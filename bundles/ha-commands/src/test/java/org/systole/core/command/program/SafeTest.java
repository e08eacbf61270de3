package org.systole.core.command.program;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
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

    @Test
    void aNamedServiceMayNotMoveOutOfItsClientsReach() {
        String reason = "Clients could not reach server0_address: device eth0 of node5 has no carrier.";
        cluster.withoutCarrier("node5", "server0_address");

        assertThat(run("systole", "move", "server0", "node5", "--safe")).isEqualTo(ExitCode.UNSAFE);
        assertThat(terminal.err()).contains(reason);
        assertThat(run("crm_resource", "-M", "-r", "server0", "-N", "node5", "--safe"))
                .isEqualTo(ExitCode.UNSAFE);
        assertThat(run("systole", "move", "server0", "node5", "--dry-run")).isEqualTo(ExitCode.OK);
        assertThat(terminal.out()).contains(reason);
        assertThat(cluster.asked()).isEmpty();
    }

    @Test
    void anUnreachableServiceMayStayOrLeave() {
        cluster.withoutCarrier("node1", "server0_address");

        assertThat(run("crm_attribute", "-n", "batch-limit", "-v", "5", "--safe"))
                .isEqualTo(ExitCode.OK);
        assertThat(run("crm_resource", "-M", "-r", "server0", "-N", "node5", "--safe"))
                .isEqualTo(ExitCode.OK);
    }

    @Test
    void whatStopsNothingIsMade() {
        assertThat(run("crm_attribute", "-n", "batch-limit", "-v", "5", "--safe"))
                .isEqualTo(ExitCode.OK);
        assertThat(run("crm_resource", "-r", "server0_fs", "--cleanup", "--safe"))
                .isEqualTo(ExitCode.OK);
    }
}
