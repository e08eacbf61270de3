package org.systole.core.command.pacemaker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.core.command.ExitCode;
import org.systole.core.command.Measures;
import org.systole.core.command.forecast.PlanForecast;
import org.systole.core.command.program.Commands;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.command.session.FakeTerminal;
import org.systole.core.command.session.Session;

/** What the transcript corosync.txt cannot show. */
class CorosyncToolsTest {
    private final FakeCluster cluster = FakeCluster.of(FakeCluster.document("/commands/five.xml"));

    @Test
    void anIndexDependsOnNothingButTheName() throws Xml.Malformed {
        Element other = Xml.parse(
                "test",
                "<cib><configuration><nodes><node id='a-uuid' uname='node3'/></nodes></configuration><status/></cib>");
        NodeId name = new NodeId("node3");
        assertThat(CorosyncNode.named(FakeCluster.of(other).snapshot(), name).index())
                .isEqualTo(CorosyncNode.named(cluster.snapshot(), name).index());
    }

    @Test
    void aLostNetworkDisconnectsOnlyItsOwnLink() {
        Measures measures = new Measures(
                new TreeMap<>(Map.of("eth1", new TreeSet<>(Set.of(new NodeId("node3"))))), 0, List.of("eth0", "eth1"));
        assertThat(CorosyncCfgtool.links(cluster.snapshot(), measures))
                .containsSubsequence(
                        "LINK ID 0",
                        "1:\tlocalhost",
                        "3:\tconnected",
                        "LINK ID 1",
                        "3:\tdisconnected",
                        "4:\tconnected");
    }

    @Test
    void withoutQuorumTheExitCodeIsTwo() {
        Session.Surroundings surroundings = new Session.Surroundings(
                cluster.withoutQuorum(), entry -> {}, PlanForecast.withScheduler(FakeCluster.CLOCK), FakeCluster.CLOCK);
        FakeTerminal terminal = new FakeTerminal();
        ExitCode code = new Commands(surroundings, (program, bug) -> {
                    throw bug;
                })
                .run(List.of("corosync-quorumtool"), terminal);
        assertThat(code.number()).isEqualTo(2);
        assertThat(terminal.out()).contains("Quorate:          No", "Activity blocked");
    }
}
