package org.systole.core.command.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.ExitCode;
import org.systole.core.command.forecast.PlanForecast;
import org.systole.core.command.program.Commands;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.command.session.FakeTerminal;
import org.systole.core.command.session.Session;
import org.systole.core.model.Leadership;

class ResourceRepairTest {
    private static final Leadership ELSEWHERE = new Leadership(7, Optional.of(new NodeId("node2")), false);

    private final Element healthy = FakeCluster.document("/commands/healthy.xml");
    private final FakeCluster cluster = FakeCluster.of(healthy);
    private final FakeTerminal terminal = new FakeTerminal();

    /** As a node sees the cluster that does not lead it, and so has no plan. */
    private void elsewhere(Element cib) {
        Snapshot s = cluster.snapshot();
        cluster.with(new Snapshot(
                s.self(),
                cib,
                ELSEWHERE,
                s.quorate(),
                s.present(),
                Optional.empty(),
                s.agents(),
                s.fencing(),
                s.problems()));
    }

    private ExitCode run(String... words) {
        Clock clock = Clock.systemUTC();
        Session.Surroundings surroundings =
                new Session.Surroundings(cluster, entry -> {}, PlanForecast.withScheduler(clock), clock);
        return new Commands(surroundings, (program, bug) -> {
                    throw bug;
                })
                .run(List.of(words), terminal);
    }

    private static Element failing(Element element, String operation) {
        Element inside = element.mapChildren(c -> failing(c, operation));
        return inside.id().equals(operation)
                ? inside.with("rc-code", "1").with("transition-magic", "0:1;1:5:0:0a0a-0b")
                : inside;
    }

    /** crmsh waits so for a stop, and does not start again what it has stopped before it is told that all is done. */
    @Test
    void whatOnlyFailsAgainKeepsNobodyWaitingForAnIdleCoordinator() {
        run("crmadmin", "-S", "node1");
        assertThat(terminal.out()).contains("S_IDLE");

        Snapshot s = cluster.snapshot();
        cluster.with(new Snapshot(
                s.self(),
                failing(healthy, "server0_daemon_monitor_20000"),
                s.leadership(),
                s.quorate(),
                s.present(),
                Optional.empty(),
                s.agents(),
                s.fencing(),
                s.problems()));
        run("crm_simulate", "-L", "-S");
        assertThat(terminal.out()).contains("Recover");
        run("crmadmin", "-S", "node1");
        assertThat(terminal.out()).endsWith("S_IDLE: ok\n");

        elsewhere(withAnother());
        run("crmadmin", "-q", "-S", "node1");
        assertThat(terminal.out()).endsWith("S_TRANSITION_ENGINE\n");
    }

    private Element withAnother() {
        Element configuration = healthy.childOrEmpty("configuration");
        Element started = Element.of("primitive", "id", "new", "class", "ocf")
                .with("provider", "pacemaker")
                .with("type", "Dummy");
        Element resources = configuration.childOrEmpty("resources").and(started);
        return healthy.replacing(configuration.replacing(resources));
    }

    @Test
    void waitingEndsOnEveryNodeOnceNothingIsLeftToDo() {
        elsewhere(healthy);

        assertThat(run("crm_resource", "--wait", "--timeout", "60")).isEqualTo(ExitCode.OK);
    }

    @Test
    void waitingGoesOnWhileSomethingIsToBeDone() throws Exception {
        elsewhere(withAnother());

        assertThat(run("crm_resource", "--wait", "--timeout", "1")).isEqualTo(ExitCode.TIMEOUT);

        CompletableFuture<ExitCode> waiting = CompletableFuture.supplyAsync(
                () -> run("crm_resource", "--wait", "--timeout", "60"),
                Thread.ofPlatform().daemon()::start);
        elsewhere(healthy);
        assertThat(waiting.get()).isEqualTo(ExitCode.OK);
    }

    /** Nodes cancel their monitors by themselves and record nothing, so those steps stay in the plan. */
    @Test
    void waitingEndsInMaintenanceMode() {
        assertThat(run("crm_attribute", "-n", "maintenance-mode", "-v", "true")).isEqualTo(ExitCode.OK);
        elsewhere(cluster.snapshot().cib());

        assertThat(run("crm_resource", "--wait", "--timeout", "30")).isEqualTo(ExitCode.OK);
    }
}
