package org.systole.core.command.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Clock;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.core.command.ExitCode;
import org.systole.core.command.forecast.PlanForecast;
import org.systole.core.command.program.Commands;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.command.session.FakeTerminal;
import org.systole.core.command.session.Session;
import org.systole.core.request.Verb;

class ResourceRestartTest {
    private final Element healthy = FakeCluster.document("/commands/healthy.xml");
    private final FakeCluster cluster = FakeCluster.of(healthy).catchingUp(CompletableFuture.completedFuture(true));
    private final FakeTerminal terminal = new FakeTerminal();

    private ExitCode run(String... words) {
        Clock clock = Clock.systemUTC();
        Session.Surroundings surroundings =
                new Session.Surroundings(cluster, entry -> {}, PlanForecast.withScheduler(clock), clock);
        return new Commands(surroundings, (program, bug) -> {
                    throw bug;
                })
                .run(List.of(words), terminal);
    }

    /** The cluster after the request, while server0_fs has not stopped. */
    private static Element marked(Element element) {
        if (element.name().equals("node_state")
                && element.attribute("uname", "").equals("node1")) {
            Element pair = Element.of("nvpair", "id", "r", "name", "#restart-server0_fs", "value", "STOP");
            return element.and(Element.of("transient_attributes", "id", "t")
                    .and(Element.of("instance_attributes", "id", "i").and(pair)));
        }
        return element.mapChildren(ResourceRestartTest::marked);
    }

    private static Element stopped(Element element) {
        return element.mapChildren(
                c -> c.name().equals("lrm_resource") && c.id().startsWith("server0") ? null : stopped(c));
    }

    @Test
    void sendsOneRequest() {
        assertThat(run("crm_resource", "--restart", "-r", "server0", "-N", "node1"))
                .as(terminal.err())
                .isEqualTo(ExitCode.OK);

        assertThat(cluster.asked()).singleElement().isInstanceOfSatisfying(Verb.Restart.class, restart -> {
            assertThat(restart.resource()).hasToString("server0");
            assertThat(restart.node()).contains(new NodeId("node1"));
        });
        assertThat(terminal.out()).contains("server0 was restarted; it ran on node1 and is on node1.");
    }

    @Test
    void waitsForTheStop() {
        cluster.showingAfterNextRequest(FakeCluster.of(marked(healthy)).snapshot());

        assertThat(run("crm_resource", "--restart", "-r", "server0", "--timeout", "1"))
                .isEqualTo(ExitCode.TIMEOUT);

        assertThat(terminal.err()).contains("server0 has not stopped", "still requested", "systole why server0");
    }

    @Test
    void waitsForTheStart() {
        cluster.showingAfterNextRequest(FakeCluster.of(stopped(healthy)).snapshot());

        assertThat(run("crm_resource", "--restart", "-r", "server0", "--timeout", "1"))
                .isEqualTo(ExitCode.TIMEOUT);

        assertThat(terminal.err()).contains("server0 is not running again");
    }

    @Test
    void refusesANodeOnWhichItDoesNotRun() {
        assertThat(run("crm_resource", "--restart", "-r", "server0", "-N", "node2"))
                .isEqualTo(ExitCode.NO_SUCH_OBJECT);

        assertThat(terminal.err()).contains("'server0' is not running on node2");
        assertThat(cluster.asked()).isEmpty();
    }

    @Test
    void withoutQuorumItDoesNotClaimThatNothingRuns() {
        cluster.withoutQuorum();

        assertThat(run("crm_resource", "--restart", "-r", "server0", "-N", "node2"))
                .isEqualTo(ExitCode.NO_QUORUM);
        assertThat(terminal.err()).contains("Nothing was changed: this node has no quorum");
    }

    @Test
    void aNodeThatLosesQuorumAfterTheRequestReportsNoRestart() {
        cluster.showingAfterNextRequest(FakeCluster.of(healthy).withoutQuorum().snapshot());
        cluster.catchingUp(CompletableFuture.completedFuture(false));

        assertThat(run("crm_resource", "--restart", "-r", "server0", "--timeout", "1"))
                .isEqualTo(ExitCode.NO_QUORUM);
        assertThat(terminal.out()).doesNotContain("was restarted");
    }

    @Test
    void refusesAGroupWithAnUnmanagedMember() {
        run("crm_resource", "-r", "server0_fs", "--meta", "-p", "is-managed", "-v", "false");

        assertThat(run("crm_resource", "--restart", "-r", "server0")).isEqualTo(ExitCode.UNSAFE);

        assertThat(terminal.err()).contains("does not manage server0_fs");
        assertThat(cluster.asked()).noneMatch(Verb.Restart.class::isInstance);
    }

    @Test
    void expiredConstraintsCanBeClearedAlone() {
        String rule = "<rsc_location id='%s' rsc='%s'><rule id='%s-r' score='-INFINITY'>"
                + "<date_expression id='%s-e' operation='lt' end='%s'/></rule></rsc_location>";
        for (String end : List.of("2020-01-01 00:00:00Z", "2999-01-01 00:00:00Z")) {
            String id = "cli-ban-server0-on-node" + end.charAt(1);
            String constraint = rule.formatted(id, "server0", id, id, end);
            assertThat(run("cibadmin", "-C", "-o", "constraints", "-X", constraint))
                    .isEqualTo(ExitCode.OK);
        }

        assertThat(run("crm_resource", "--clear", "--expired")).isEqualTo(ExitCode.OK);

        assertThat(cluster.snapshot().cib().toString())
                .contains("cli-ban-server0-on-node9")
                .doesNotContain("cli-ban-server0-on-node0");
        run("crm_resource", "--clear", "--expired", "-r", "server0");
        assertThat(terminal.err()).contains("No expired constraint from --move or --ban refers to server0");
        assertThat(run("crm_resource", "--clear")).isEqualTo(ExitCode.USAGE);
    }
}
