package org.systole.core.command.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.core.command.program.Typed;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.command.session.FakeTerminal;
import org.systole.core.status.Acknowledgement;

class AcknowledgeCommandTest {
    private final FakeCluster cluster = FakeCluster.of(FakeCluster.document("/commands/healthy.xml"));

    private String run(String line) {
        FakeTerminal terminal = new FakeTerminal();
        Typed.on(cluster, terminal, ("systole " + line).split(" "));
        return terminal.out() + terminal.err();
    }

    @Test
    void anAcknowledgedProblemIsShownButNotCounted() {
        run("standby node5");
        run("acknowledge node-standby:node5");
        assertThat(run("status")).contains("HEALTHY", "acknowledged: node node5 is standby");

        run("standby node4");
        assertThat(run("status")).contains("DEGRADED (1 problem)");

        run("unacknowledge node-standby:node5");
        assertThat(run("status")).contains("DEGRADED (2 problems)");
    }

    @Test
    void anAcknowledgementExpires() {
        run("acknowledge maintenance for=2h");
        String stored = cluster.snapshot().report().summary().options().get(Acknowledgement.OPTION);

        assertThat(Acknowledgement.parse(stored, FakeCluster.NOW.plusSeconds(7199)))
                .hasSize(1);
        assertThat(Acknowledgement.parse(stored + " clock@never", FakeCluster.NOW.plusSeconds(7200)))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "acknowledge node-standy, node-standby",
        "acknowledge no-quorum, cannot be acknowledged",
        "acknowledge node-standby:node9, no node",
        "acknowledge node-standby:, no node",
        "acknowledge node-standby node5, CODE[:SUBJECT]",
        "acknowledge clock for=0, not a time",
        "acknowledge clock for=99999999999999h, not a time",
        "unacknowledge clock, not acknowledged"
    })
    void badInputChangesNothing(String line, String message) {
        assertThat(run(line)).contains(message);
        assertThat(cluster.asked()).isEmpty();
    }
}
