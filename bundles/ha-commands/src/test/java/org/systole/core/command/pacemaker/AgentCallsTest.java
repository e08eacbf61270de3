package org.systole.core.command.pacemaker;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.systole.api.agent.ResourceAgent.Operation;
import org.systole.core.command.ExitCode;
import org.systole.core.command.LocalAgents;
import org.systole.core.command.LocalAgents.Call;
import org.systole.core.command.LocalAgents.End;
import org.systole.core.command.LocalAgents.Outcome;
import org.systole.core.command.program.Typed;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.command.session.FakeTerminal;

/** What {@code crm_resource --force-check} and the like print, and end with, is what Pacemaker's does. */
class AgentCallsTest {
    private final FakeTerminal terminal = new FakeTerminal();
    private final List<Call> calls = new ArrayList<>();

    private ExitCode run(Outcome outcome, String... words) {
        LocalAgents agents = call -> {
            calls.add(call);
            return outcome;
        };
        List<String> line = new ArrayList<>(List.of("crm_resource", "-r", "server0_fs"));
        line.addAll(List.of(words));
        FakeCluster cluster =
                FakeCluster.of(FakeCluster.document("/commands/healthy.xml")).calling(agents);
        return Typed.on(cluster, terminal, line.toArray(String[]::new));
    }

    private static Outcome answer(int rc, String reason) {
        return new Outcome(End.DONE, rc, reason, "");
    }

    @Test
    void theExitCodeIsTheAgents() {
        assertThat(run(answer(0, ""), "--force-check=10")).isEqualTo(ExitCode.OK);
        assertThat(run(answer(7, ""), "--force-check")).isEqualTo(ExitCode.NOT_RUNNING);
        assertThat(run(answer(190, "hot"), "--force-check")).isEqualTo(ExitCode.DEGRADED);
        assertThat(terminal.out()).isEqualTo("""
                        Operation force-check for server0_fs (ocf:heartbeat:Filesystem) returned 0 (ok)
                        Operation force-check for server0_fs (ocf:heartbeat:Filesystem) returned 7 (not running)
                        Operation force-check for server0_fs (ocf:heartbeat:Filesystem) returned 190 (degraded: hot)
                        """);
        assertThat(calls).extracting(Call::level).containsExactly(10, 0, 0);
        assertThat(calls).extracting(Call::operation).containsOnly(Operation.MONITOR);
        assertThat(calls.get(0).timeout()).isEqualTo(Duration.ofMinutes(1));
    }

    @Test
    void parametersCanBePutOverThoseConfigured() {
        run(answer(0, ""), "--force-start", "device=/dev/sdb", "options=a=b", "-T", "5", "--force");
        assertThat(calls.get(0).overrides()).isEqualTo(Map.of("device", "/dev/sdb", "options", "a=b"));
        assertThat(calls.get(0).force()).isTrue();
        assertThat(calls.get(0).timeout()).isEqualTo(Duration.ofSeconds(5));
        assertThat(terminal.out())
                .startsWith("Overriding the cluster configuration for 'server0_fs' with 'device' = '/dev/sdb'\n");
    }

    @Test
    void whatWasNotDoneSaysWhy() {
        assertThat(run(new Outcome(End.REFUSED, 0, "it runs on node2", ""), "--force-start"))
                .isEqualTo(ExitCode.UNSAFE);
        assertThat(run(new Outcome(End.TIMED_OUT, 0, "", "look again"), "--force-stop"))
                .isEqualTo(ExitCode.ERROR);
        assertThat(run(new Outcome(End.MISSING, 0, "", ""), "--validate")).isEqualTo(ExitCode.NOT_INSTALLED);
        assertThat(terminal.err())
                .contains("It is not safe to start server0_fs here: it runs on node2")
                .contains("look again")
                .contains("Operation force-stop for server0_fs (ocf:heartbeat:Filesystem) could not be executed"
                        + " (Timed Out: Resource agent did not exit within specified timeout, 20s)");
        assertThat(terminal.out()).isEmpty();
    }

    @Test
    void programsReadTheReasonWhereAScriptWritesIt() {
        run(answer(6, "no <ip>"), "--validate", "--output-as=xml");
        assertThat(terminal.out()).contains("""
                          <resource-agent-action action="validate" class="ocf" type="Filesystem" rsc="server0_fs" provider="heartbeat">
                            <overrides/>
                            <agent-status code="6" message="not configured" execution_code="0" execution_message="complete" reason="no &lt;ip&gt;"/>
                            <command code="6">
                              <output source="stderr">ocf-exit-reason:no &lt;ip&gt;
                        """);
    }

    @Test
    void onlyTheNodeItIsTypedOnIsAsked() {
        assertThat(run(answer(0, ""), "--force-start", "-N", "node3")).isEqualTo(ExitCode.USAGE);
        assertThat(run(answer(0, ""), "--force-check", "--class", "ocf")).isEqualTo(ExitCode.USAGE);
        assertThat(calls).isEmpty();
    }
}
