package org.systole.core.state.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.core.state.Entry;
import org.systole.core.state.Fencing;
import org.systole.core.state.LogLevel;
import org.systole.core.state.StateBuilder;
import org.systole.core.state.operation.Intent;

class AddressStartsTest {
    private StateBuilder cluster;

    @BeforeEach
    void configure() throws Xml.Malformed {
        String resources = address("ip", "10.0.0.1") + address("same", "10.0.0.1/24") + address("other", "10.0.0.2");
        Element cib =
                Xml.parse("test", "<cib><configuration><resources>" + resources + "</resources></configuration></cib>");
        cluster =
                StateBuilder.cluster(cib, "n1", "n2").joined("n1").joined("n2").knowing(LogLevel.NEWEST);
        List.of("ip", "same", "other").forEach(id -> cluster.absent(id, "n1", "n2"));
    }

    private static String address(String id, String ip) {
        return """
                <primitive id='%1$s' class='ocf' provider='heartbeat' type='IPaddr2'><instance_attributes id='%1$s-a'>
                <nvpair id='%1$s-ip' name='ip' value='%2$s'/></instance_attributes></primitive>""".formatted(id, ip);
    }

    private void startAndStop(int startResult) {
        cluster.intent("start", "ip", "n1")
                .result("ip", "n1", startResult)
                .intent("stop", "ip", "n1")
                .result("ip", "n1", 0);
    }

    private Optional<NodeId> startOnN2(String digest, long at) {
        Intent start = new Intent(
                "start", new ResourceId("ip"), new NodeId("n2"), StateBuilder.life("n2", 1, 1), 1000, 0, digest, at);
        assertThat(cluster.apply(new Entry.Intents(StateBuilder.TERM, List.of(start), at))
                        .last()
                        .accepted())
                .isTrue();
        return AddressStarts.movedFrom(cluster.state(), start.node(), start.resource());
    }

    @Test
    void startsResourcesWithOneAddressOneAfterTheOther() {
        cluster.intent("start", "ip", "n1");
        assertThat(cluster.intent("start", "other", "n2").last().accepted()).isTrue();
        assertThat(cluster.intent("start", "same", "n2").last().text())
                .contains("ip is being started with the same address");
        assertThat(cluster.result("ip", "n1", 0)
                        .intent("start", "same", "n2")
                        .last()
                        .accepted())
                .isTrue();
    }

    @Test
    void recognizesAPlannedMove() {
        cluster.started("other", "n1");
        startAndStop(0);
        assertThat(startOnN2("", 101)).contains(new NodeId("n1"));
    }

    @ParameterizedTest
    @CsvSource({"1, '', 100", "0, changed, 100", "0, '', 103"})
    void aFailureOtherParametersOrADelayIsNoPlannedMove(int startResult, String digest, long at) {
        startAndStop(startResult);
        assertThat(startOnN2(digest, at)).isEmpty();
    }

    @Test
    void aStartAfterFencingIsNoPlannedMove() {
        cluster.started("ip", "n1").lost("n1").fencing("n1", "n2").fenced("n1", Fencing.Outcome.CONFIRMED);
        assertThat(startOnN2("", 101)).isEmpty();
    }

    @Test
    void anotherResourceMayHaveTakenTheAddressMeanwhile() {
        startAndStop(0);
        cluster.started("same", "n1");
        assertThat(startOnN2("", 100)).isEmpty();
    }
}
