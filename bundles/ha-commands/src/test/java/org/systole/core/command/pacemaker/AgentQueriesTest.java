package org.systole.core.command.pacemaker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.ExitCode;
import org.systole.core.command.forecast.PlanForecast;
import org.systole.core.command.program.Commands;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.command.session.FakeTerminal;
import org.systole.core.command.session.Session;

class AgentQueriesTest {
    private final FakeTerminal terminal = new FakeTerminal();

    private static FakeCluster cluster() {
        FakeCluster cluster = FakeCluster.of(FakeCluster.document("/commands/healthy.xml"));
        Snapshot s = cluster.snapshot();
        return cluster.with(new Snapshot(
                s.self(),
                s.cib(),
                s.leadership(),
                s.quorate(),
                s.present(),
                s.plan(),
                new TreeMap<>(Map.of(
                        new NodeId("node1"),
                        new TreeSet<>(
                                List.of("ocf:heartbeat:Dummy", "stonith:strip", "systole:native:ocf:heartbeat:Dummy")),
                        new NodeId("node2"),
                        new TreeSet<>(
                                List.of("ocf:heartbeat:Dummy", "ocf:site:Lamp", "ocf:site:Dummy", "stonith:strip")))),
                s.fencing(),
                s.problems()));
    }

    private ExitCode run(String... words) {
        return new Commands(
                        new Session.Surroundings(
                                cluster(),
                                entry -> {},
                                PlanForecast.withScheduler(FakeCluster.CLOCK),
                                FakeCluster.CLOCK),
                        (program, bug) -> {
                            throw bug;
                        })
                .run(List.of(words), terminal);
    }

    @Test
    void listsBareTypesOfOneKindAndFullNamesOfAll() {
        run("crm_resource", "--list-agents", "ocf:site");
        run("crm_resource", "--list-agents=stonith");
        assertThat(terminal.out()).isEqualTo("Dummy\nLamp\nstrip\n");

        run("crm_resource", "--list-agents");
        assertThat(terminal.out())
                .contains("ocf:heartbeat:Dummy\tnative; the script of that name is not used\n")
                .contains("ocf:site:Lamp\tonly on node2\n");
    }

    @Test
    void namesTheProvidersOfAnAgent() {
        assertThat(run("crm_resource", "--list-ocf-alternatives", "Dummy")).isEqualTo(ExitCode.OK);
        assertThat(terminal.out()).isEqualTo("heartbeat\nsite\n");
        assertThat(run("crm_resource", "--list-ocf-alternatives", "Lantern")).isEqualTo(ExitCode.NO_SUCH_OBJECT);
    }

    @Test
    void saysWhoKnowsAnAgentThatThisNodeLacks() {
        assertThat(run("crm_resource", "--show-metadata", "ocf:site:Lamp")).isEqualTo(ExitCode.NO_SUCH_OBJECT);
        assertThat(terminal.err()).contains("This node has no agent 'ocf:site:Lamp'; run the command on node2.");
        assertThat(run("crm_resource", "--show-metadata", "ocf:site:Lump")).isEqualTo(ExitCode.NO_SUCH_OBJECT);
        assertThat(terminal.err()).contains("There is no agent 'ocf:site:Lump'. Did you mean 'ocf:site:Lamp'?");
    }
}
