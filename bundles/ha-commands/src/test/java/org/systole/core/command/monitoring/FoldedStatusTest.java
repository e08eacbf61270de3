package org.systole.core.command.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.systole.cib.Element;
import org.systole.core.command.forecast.PlanForecast;
import org.systole.core.command.program.Commands;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.command.session.FakeTerminal;
import org.systole.core.command.session.Session;

class FoldedStatusTest {
    private static String withTwentyNodesOffline(String... arguments) {
        Element cib = FakeCluster.document("/commands/healthy.xml");
        Element configuration = cib.childOrEmpty("configuration");
        Element nodes = configuration.childOrEmpty("nodes");
        for (int number = 10; number < 30; number++) {
            nodes = nodes.and(Element.of("node", "id", "" + number, "uname", "io" + number));
        }
        FakeTerminal terminal = new FakeTerminal();
        new Commands(
                        new Session.Surroundings(
                                FakeCluster.of(cib.replacing(configuration.replacing(nodes))),
                                entry -> {},
                                PlanForecast.withScheduler(FakeCluster.CLOCK),
                                FakeCluster.CLOCK),
                        (program, bug) -> {
                            throw bug;
                        })
                .run(List.of(arguments), terminal);
        return terminal.out();
    }

    @Test
    void problemsComeFirstAndNodesAreRanges() {
        assertThat(withTwentyNodesOffline("systole", "status"))
                .containsSubsequence("! node io10 is", "! and 18 more", "NODES  io[10-29] ", "node[1-5] ok", "--full")
                .doesNotContain("node io29 is");
    }

    @Test
    void theFullStatusOmitsNothing() {
        assertThat(withTwentyNodesOffline("systole", "status", "--full")).contains("node io29 is", "server3");
    }
}
