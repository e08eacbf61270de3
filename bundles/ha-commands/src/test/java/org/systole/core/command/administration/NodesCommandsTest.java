package org.systole.core.command.administration;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.cib.change.NodesChange.Pace;
import org.systole.cib.change.NodesChange.Replace;
import org.systole.cib.change.NodesChange.Witness;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.ExitCode;
import org.systole.core.command.program.Typed;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.command.session.FakeTerminal;
import org.systole.core.request.Verb;
import org.systole.core.state.Capabilities;
import org.systole.core.status.NodeStates;

/** What is typed to change the nodes as a whole; node1 is certainly down. */
class NodesCommandsTest {
    private static final NodeId NODE1 = new NodeId("node1");
    private static final NodeId NODE2 = new NodeId("node2");

    private final FakeCluster cluster = withoutNode1();
    private FakeTerminal terminal;

    private static FakeCluster withoutNode1() {
        FakeCluster cluster = FakeCluster.of(FakeCluster.document("/commands/five.xml"));
        Snapshot s = cluster.snapshot();
        TreeSet<NodeId> present = new TreeSet<>(s.present());
        present.remove(NODE1);
        TreeMap<NodeId, java.util.SortedSet<String>> said = new TreeMap<>();
        present.forEach(node -> said.put(node, new TreeSet<>(List.of(Capabilities.word(new Pace(500, 3000))))));
        return cluster.with(new Snapshot(
                NODE2,
                NodeStates.withNodeDown(s.cib(), "node1"),
                s.leadership(),
                true,
                present,
                s.plan(),
                said,
                s.fencing(),
                s.problems()));
    }

    private ExitCode type(String... words) {
        terminal = new FakeTerminal();
        return Typed.on(cluster, terminal, words);
    }

    private static Verb change(org.systole.cib.change.NodesChange change) {
        return new Verb.ChangeNodes(change, "ana", "systole");
    }

    @Test
    void aNewMachineIsInvitedAfterWhatFollowsItWasShown() {
        assertThat(type("systole", "replace", "node1", "node9")).isEqualTo(ExitCode.OK);
        assertThat(terminal.out())
                .contains(
                        "These references to node1 will change to node9:\n  constraint p0 of server0",
                        "On the new machine, node9, as root, within 60 minutes:\n  systole join -\n",
                        "Then enter this token:\n  10.0.0.1:3535/");
        assertThat(cluster.invited()).contains(new Replace(NODE1, new NodeId("node9"), List.of(), false));
        assertThat(cluster.asked()).as("it happens when the machine joins").isEmpty();
    }

    @Test
    void registeringWorkersWarnsOfCopiesOnStandardError() {
        assertThat(type("systole", "worker", "add", "io[1-2]", "--new")).isEqualTo(ExitCode.OK);
        assertThat(terminal.err()).containsOnlyOnce("can take its place");
        assertThat(terminal.out()).doesNotContain("reboot");
    }

    @Test
    void aDryRunInvitesNobody() {
        assertThat(type("systole", "replace", "node1", "--dry-run")).isEqualTo(ExitCode.OK);
        assertThat(terminal.out()).contains("Dry run, nothing was changed.");
        assertThat(cluster.invited()).isEmpty();
    }

    @Test
    void aNodeTakesThePlaceAtOnce() {
        assertThat(type("systole", "replace", "node1", "node2")).isEqualTo(ExitCode.OK);
        assertThat(cluster.asked()).containsExactly(change(new Replace(NODE1, NODE2, List.of(), false)));
    }

    @Test
    void whoIsThereStays() {
        assertThat(type("systole", "replace", "node2", "node9")).isEqualTo(ExitCode.UNSAFE);
        assertThat(type("systole", "witness", "node2")).isEqualTo(ExitCode.UNSAFE);
        assertThat(terminal.err()).contains("node2 is still a member; drain it first: systole drain node2");
        assertThat(type("systole", "replace", "node1", "a b")).isEqualTo(ExitCode.USAGE);
        assertThat(cluster.asked()).isEmpty();
    }

    @Test
    void aNodeOnlyVotesAndRunsServicesAgain() {
        assertThat(type("systole", "witness", "node1")).isEqualTo(ExitCode.OK);
        assertThat(type("systole", "witness", "node1", "off")).isEqualTo(ExitCode.OK);
        assertThat(type("systole", "witness", "node1", "no")).isEqualTo(ExitCode.USAGE);
        assertThat(cluster.asked())
                .containsExactly(change(new Witness(NODE1, true)), change(new Witness(NODE1, false)));
    }

    @Test
    void timesAreShownAndChanged() {
        assertThat(type("systole", "timings")).isEqualTo(ExitCode.OK);
        assertThat(terminal.out()).startsWith("node2: keepalive=500ms deadtime=3\nnode3: ");
        assertThat(type("systole", "timings", "deadtime=4.5")).isEqualTo(ExitCode.OK);
        assertThat(cluster.asked()).containsExactly(change(new Pace(500, 4500)));
        for (String wrong : List.of("deadtime=600ms", "deadtime=x", "deadtime=0", "deadtime=999999999", "warntime=2")) {
            assertThat(type("systole", "timings", wrong)).as(wrong).isEqualTo(ExitCode.USAGE);
        }
        assertThat(cluster.asked()).hasSize(1);
    }
}
