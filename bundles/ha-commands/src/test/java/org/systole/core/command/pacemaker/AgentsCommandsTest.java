package org.systole.core.command.pacemaker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.ExitCode;
import org.systole.core.command.forecast.StatusEdits;
import org.systole.core.command.program.Commands;
import org.systole.core.command.session.Audit;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.command.session.FakeForecast;
import org.systole.core.command.session.FakeTerminal;
import org.systole.core.command.session.Session;
import org.systole.core.request.Verb;
import org.systole.core.status.NodeStates;

/** Commands as agents call them: with the resource in their environment. */
class AgentsCommandsTest {
    private static final NodeId NODE = new NodeId("node1");

    private final FakeCluster cluster = FakeCluster.of(FakeCluster.document("/commands/five.xml"));
    private final List<Audit.Entry> audited = new ArrayList<>();
    private FakeTerminal terminal;

    private ExitCode run(String... words) {
        terminal = new FakeTerminal().file("/proc/self/environ", "PATH=/bin\0OCF_RESOURCE_INSTANCE=db:1\0HOME=/\0");
        Commands commands = new Commands(
                new Session.Surroundings(cluster, audited::add, new FakeForecast(), FakeCluster.CLOCK),
                (program, bug) -> {
                    throw bug;
                });
        return commands.run(List.of(words), terminal);
    }

    @Test
    void theNodeTakesInWhatAnAgentSays() {
        assertThat(run("crm_master", "-Q", "-l", "reboot", "-v", "10")).isEqualTo(ExitCode.OK);
        assertThat(run("crm_attribute", "--promotion", "-v", "-INFINITY")).isEqualTo(ExitCode.OK);
        assertThat(run("crm_attribute", "-p", "-D")).isEqualTo(ExitCode.OK);

        assertThat(terminal.out() + terminal.err()).isEmpty();
        assertThat(cluster.asked())
                .containsExactly(
                        new Verb.TakeAttribute(
                                NODE, "master-db:1", Optional.of("10"), "ana crm_master", Optional.empty()),
                        new Verb.TakeAttribute(
                                NODE, "master-db:1", Optional.of("-INFINITY"), "ana crm_attribute", Optional.empty()),
                        new Verb.TakeAttribute(
                                NODE, "master-db:1", Optional.empty(), "ana crm_attribute", Optional.empty()));
    }

    @Test
    void whatChangesNothingIsNotRecorded() {
        run("attrd_updater", "-n", "pingd", "-U", "100");
        assertThat(audited).isEmpty();

        run("attrd_updater", "-n", "pingd", "-U", "50");
        assertThat(audited).hasSize(1);
    }

    /** A pattern that fits everything must not tell a node to leave, nor forget that it was switched on. */
    @Test
    void aPatternMeansNothingThatTheClusterKeeps() {
        Element cib = cluster.snapshot().cib();
        for (String name : List.of("shutdown", "#node-unfenced")) {
            cib = StatusEdits.attribute(cib, "node1", name, Optional.of("0"));
        }
        Snapshot s = cluster.snapshot();
        cluster.with(new Snapshot(
                s.self(), cib, s.leadership(), true, s.present(), s.plan(), s.agents(), s.fencing(), s.problems()));

        for (String program : List.of("attrd_updater", "crm_attribute")) {
            String option = program.equals("attrd_updater") ? "-U" : "-v";
            assertThat(run(program, "-N", "node1", "-P", ".", option, "1", "-l", "reboot"))
                    .isEqualTo(ExitCode.OK);
            assertThat(run(program, "-N", "node1", "-P", ".", "-D", "-l", "reboot"))
                    .isEqualTo(ExitCode.OK);
        }
        assertThat(cluster.asked())
                .isNotEmpty()
                .extracting(verb ->
                        verb instanceof Verb.TakeAttribute t ? t.name() : ((Verb.SetTransientAttribute) verb).name())
                .contains("pingd")
                .doesNotContain("shutdown", "#node-unfenced");
    }

    @Test
    void aNewAttributeCanBePrivate() {
        run("attrd_updater", "-n", "lsn", "-U", "7", "-p");
        run("attrd_updater", "-n", "pingd", "-U", "7", "-p");

        assertThat(cluster.asked())
                .extracting(verb -> ((Verb.TakeAttribute) verb).name())
                .containsExactly("systole:private:lsn", "pingd", "systole:private:#writer-pingd");
    }

    @Test
    void onlyANodeThatIsCertainlyOffIsForgotten() {
        lose(cluster.snapshot().cib());

        assertThat(run("crm_node", "-R", "node4", "--force")).as("a member").isEqualTo(ExitCode.UNSAFE);
        assertThat(run("crm_node", "-R", "node5", "--force"))
                .as("it went away and may still run something")
                .isEqualTo(ExitCode.UNSAFE);
        lose(NodeStates.withNodeDown(cluster.snapshot().cib(), "node5"));
        assertThat(run("crm_node", "-R", "node5")).isEqualTo(ExitCode.USAGE);
        assertThat(run("crm_node", "-R", "node5", "--force")).isEqualTo(ExitCode.OK);
        assertThat(cluster.asked()).last().isEqualTo(new Verb.RemoveNode(new NodeId("node5"), "ana", "crm_node"));
    }

    /** Node5 is not in view, and this is what is known of the cluster. */
    private void lose(Element cib) {
        Snapshot s = cluster.snapshot();
        TreeSet<NodeId> present = new TreeSet<>(s.present());
        present.remove(new NodeId("node5"));
        cluster.with(new Snapshot(
                s.self(), cib, s.leadership(), true, present, s.plan(), s.agents(), s.fencing(), s.problems()));
    }
}
