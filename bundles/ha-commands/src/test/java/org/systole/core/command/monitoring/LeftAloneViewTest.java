package org.systole.core.command.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.cib.Xml;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.forecast.PlanForecast;
import org.systole.core.command.program.Commands;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.command.session.FakeTerminal;
import org.systole.core.command.session.Session;

/** What operators are told of remote nodes and bundles, which a running cluster leaves alone. */
class LeftAloneViewTest {
    private static final String CIB = """
            <cib have-quorum="1" dc-uuid="1"><configuration><crm_config/><nodes><node id="1" uname="node1"/>
            <node id="far" uname="far" type="remote"/></nodes><resources>
            <primitive id="far" class="ocf" provider="pacemaker" type="remote"/>
            <bundle id="store"><podman image="store:1"/><primitive id="db" class="ocf" provider="x" type="Y"/></bundle>
            <primitive id="web" class="ocf" provider="x" type="Y"/></resources><constraints>
            <rsc_order id="store-first" first="store" then="web"/></constraints></configuration><status>
            <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member"
            crm-debug-origin="systole"/></status></cib>
            """;

    private final FakeCluster cluster = cluster();

    private static FakeCluster cluster() {
        try {
            Snapshot s = FakeCluster.of(Xml.parse("test", CIB)).snapshot();
            TreeMap<NodeId, SortedSet<String>> agents = new TreeMap<>();
            agents.put(s.self(), new TreeSet<>(List.of("ocf:x:Y")));
            return FakeCluster.of(s.cib())
                    .with(new Snapshot(
                            s.self(),
                            s.cib(),
                            s.leadership(),
                            true,
                            new TreeSet<>(List.of(s.self())),
                            s.plan(),
                            agents,
                            s.fencing(),
                            s.problems()))
                    .planning();
        } catch (Xml.Malformed e) {
            throw new IllegalStateException(e);
        }
    }

    private String run(String... words) {
        Commands commands = new Commands(
                new Session.Surroundings(
                        cluster, entry -> {}, PlanForecast.withScheduler(FakeCluster.CLOCK), FakeCluster.CLOCK),
                (program, bug) -> {
                    throw bug;
                });
        FakeTerminal terminal = new FakeTerminal();
        commands.run(List.of(words), terminal);
        return terminal.out() + terminal.err();
    }

    @Test
    void crmMonShowsThemAsStoppedWithTheReasonAndNoNodeOfTheirs() {
        assertThat(run("crm_mon", "-1", "-r"))
                .contains(
                        "* 1 node configured",
                        "* far\t(ocf:pacemaker:remote):\t Stopped (the worker is not connected)",
                        "* store\t(bundle):\t Stopped (bundles are not managed)")
                .doesNotContain("OFFLINE", "Remarks");
    }

    @Test
    void theStatusNamesEachReasonOnce() {
        assertThat(run("systole", "status").lines().filter(l -> l.startsWith("  ! ")))
                .containsExactly(
                        "  ! far is stopped (the worker is not connected) [critical resource-stopped:far]",
                        "  ! store is stopped (bundles are not managed) [critical resource-stopped:store]",
                        "  ! web is stopped [critical resource-stopped:web]");
    }

    @Test
    void whatWaitsForThemSaysSo() {
        assertThat(run("systole", "why", "web")).contains("web needs store start (store-first), which will not happen");
        assertThat(run("systole", "why", "store")).contains("bundles-are-left-alone");
    }

    /** It is the cluster's plan, not the one Pacemaker would make. */
    @Test
    void aSimulationLeavesThemAloneToo() {
        assertThat(run("crm_simulate", "-L", "-S"))
                .contains("web     ( node1 )  due to unrunnable store start (blocked)")
                .doesNotContain("podman", "Start      far");
    }

    @Test
    void whoConfiguresOneIsTold() {
        assertThat(run("cibadmin", "-C", "-o", "resources", "-X", "<bundle id='new'><podman image='x'/></bundle>"))
                .contains("added bundle new", "warning [left-alone] <bundle id=\"new\">");
    }
}
