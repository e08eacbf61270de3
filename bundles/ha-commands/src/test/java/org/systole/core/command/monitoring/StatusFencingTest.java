package org.systole.core.command.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.api.model.NodeId;
import org.systole.core.command.ClusterAccess.FencingRecord;
import org.systole.core.command.program.Typed;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.command.session.FakeTerminal;

/** The fencing that the status shows beside node2, which is unclean. */
class StatusFencingTest {
    @ParameterizedTest
    @CsvSource({"reboot, failed, true", "reboot, pending, true", "reboot, confirmed, false", "on, failed, false"})
    void neitherAnEarlierSuccessNorAnUnfencingIsShown(String how, String outcome, boolean shown) {
        FakeCluster cluster = FakeCluster.of(FakeCluster.document("/commands/five.xml"))
                .withFencing(
                        List.of(new FencingRecord(new NodeId("node2"), how, "strip", "node1", outcome, "", "", 1, 2)));

        FakeTerminal terminal = new FakeTerminal();
        Typed.on(cluster, terminal, "systole", "status");
        String status = terminal.out();

        assertThat(status).contains("node2 UNCLEAN (offline)");
        assertThat(status.contains("node2 UNCLEAN (offline), fencing " + outcome))
                .isEqualTo(shown);
    }
}
