package org.systole.core.command.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.core.command.ClusterAccess.FencingRecord;
import org.systole.core.command.ExitCode;
import org.systole.core.command.program.Typed;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.command.session.FakeTerminal;
import org.systole.core.request.Verb;
import org.systole.core.status.NodeStates;

class FencingOrdersTest {
    private final FakeTerminal terminal = new FakeTerminal();

    @Test
    void aRebootThatHasBegunIsFollowedByTheRequestedOff() {
        FencingRecord reboot =
                new FencingRecord(new NodeId("node2"), "reboot", "strip", "node1", "pending", "", "", 1, 0);
        FakeCluster cluster =
                FakeCluster.of(FakeCluster.document("/commands/healthy.xml")).withFencing(List.of(reboot));

        assertThat(Typed.on(cluster, terminal, "systole", "fence", "off", "node2"))
                .as(terminal::err)
                .isEqualTo(ExitCode.OK);

        assertThat(cluster.snapshot().fencing()).extracting(FencingRecord::how).containsExactly("reboot", "off");
    }

    @ParameterizedTest
    @ValueSource(strings = {"systole fence off node2", "stonith_admin --fence node2"})
    void anEarlierFencingIsNotToleratedAfterTheClockWasSetBack(String line) {
        long later = FakeCluster.NOW.getEpochSecond() + 60;
        FakeCluster cluster = FakeCluster.of(FakeCluster.document("/commands/healthy.xml"))
                .withFencing(List.of(new FencingRecord(
                        new NodeId("node2"), "off", "strip", "node1", "confirmed", "", "", later, later)));

        Typed.on(cluster, terminal, (line + " --no-wait").split(" "));

        assertThat(cluster.asked()).singleElement().isInstanceOf(Verb.Fence.class);
    }

    @Test
    void aNodeThatJoinsBetweenTwoAttemptsIsReportedAtOnce() {
        Element online = FakeCluster.document("/commands/healthy.xml");
        FakeCluster cluster = FakeCluster.of(NodeStates.withNodeDown(online, "node2"))
                .showingAfterNextRequest(FakeCluster.of(online).snapshot());

        assertThat(Typed.on(cluster, terminal, "systole", "fence", "off", "node2", "--timeout", "5"))
                .isEqualTo(ExitCode.ERROR);

        assertThat(terminal.err()).contains("node2 has joined the cluster before it could be switched off");
    }

    @Test
    void aNodeThatJoinsDuringTheAttemptIsStillSwitchedOff() {
        FakeCluster cluster =
                FakeCluster.of(FakeCluster.document("/commands/healthy.xml")).endingNextFencingAs("overtaken");

        assertThat(Typed.on(cluster, terminal, "systole", "fence", "off", "node2"))
                .as(terminal::err)
                .isEqualTo(ExitCode.OK);

        assertThat(cluster.snapshot().fencing())
                .extracting(FencingRecord::outcome)
                .containsExactly("overtaken", "confirmed");
    }
}
