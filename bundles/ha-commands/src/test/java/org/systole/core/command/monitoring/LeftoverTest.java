package org.systole.core.command.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Clock;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.systole.cib.Element;
import org.systole.core.command.ExitCode;
import org.systole.core.command.forecast.PlanForecast;
import org.systole.core.command.program.Commands;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.command.session.FakeTerminal;
import org.systole.core.command.session.Session;
import org.systole.core.request.Verb;

/** A resource that was deleted and still runs is known to the commands that look at what runs. */
class LeftoverTest {
    private final FakeCluster cluster =
            FakeCluster.of(without("server3_daemon", FakeCluster.document("/commands/healthy.xml")));
    private final FakeTerminal terminal = new FakeTerminal();

    private static Element without(String id, Element element) {
        return element.name().equals("status")
                ? element
                : element.withChildren(element.children().stream()
                        .filter(c -> !c.id().equals(id))
                        .map(c -> without(id, c))
                        .toList());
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

    @Test
    void theStatusShowsIt() {
        run("crm_mon", "-1");
        run("systole", "status");

        assertThat(terminal.out())
                .containsPattern("server3_daemon\\t.*ORPHANED.*Started")
                .containsPattern("server3_daemon +running \\(orphaned\\) +node4");
    }

    @Test
    void whySaysThatItIsConfiguredNoMore() {
        assertThat(run("crm_resource", "--why", "-r", "server3_daemon")).isEqualTo(ExitCode.OK);

        assertThat(terminal.out()).contains("server3_daemon is running on node4", "no longer configured");
    }

    @Test
    void itsFailuresCanBeForgotten() {
        assertThat(run("crm_resource", "--refresh", "-r", "server3_daemon")).isEqualTo(ExitCode.OK);

        assertThat(cluster.asked()).hasSize(1).first().isInstanceOf(Verb.CleanUp.class);
    }
}
