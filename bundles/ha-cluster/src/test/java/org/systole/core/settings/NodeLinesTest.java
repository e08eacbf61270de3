package org.systole.core.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;

class NodeLinesTest {
    private static List<NodeId> nodes(String... names) {
        return Stream.of(names).map(NodeId::new).toList();
    }

    @Test
    void whatIsTrueStaysAsItIsWritten() {
        List<String> lines = List.of("# mine", "MCAST eth0 239.192.0.1 3335 1 0", "Node  a b # two", "", "physical");
        assertThat(NodeLines.of(lines, nodes("b", "a"), Map.of())).isEqualTo(lines);
    }

    @Test
    void aNodeComes() throws BadSettings {
        List<String> lines = List.of(
                "udpport 3335",
                "ucast eth0 10.0.0.1",
                "ucast eth0 10.0.0.2",
                "mcast eth1 239.192.0.1 3335 1 0",
                "node a",
                "node b",
                "deadtime 3");
        List<String> next =
                NodeLines.of(lines, nodes("a", "b", "c"), Map.of(new NodeId("c"), List.of("10.0.0.3", "10.1.0.3")));
        assertThat(next)
                .containsExactly(
                        "udpport 3335",
                        "ucast eth0 10.0.0.1",
                        "ucast eth0 10.0.0.2",
                        "ucast eth0 10.0.0.3 # c",
                        "mcast eth1 239.192.0.1 3335 1 0",
                        "node a",
                        "node b",
                        "node c",
                        "deadtime 3");
        assertThat(HaCf.parse("ha.cf", next).nodes()).isEqualTo(nodes("a", "b", "c"));
        assertThat(NodeLines.of(next, nodes("a", "b"), Map.of())).isEqualTo(lines);
    }

    @Test
    void aNodeHasAnotherAddress() {
        List<String> lines =
                List.of("ucast eth0 10.0.0.1", "ucast eth0 10.0.0.2 # b", "ucast eth1 10.1.0.2 #b", "node a b");
        Map<NodeId, List<String>> moved = Map.of(new NodeId("b"), List.of("10.0.0.9", "10.1.0.2"));
        List<String> next = NodeLines.of(lines, nodes("a", "b"), moved);
        assertThat(next)
                .containsExactly(
                        "ucast eth0 10.0.0.1", "ucast eth0 10.0.0.9 # b", "ucast eth1 10.1.0.2 #b", "node a b");
        assertThat(NodeLines.of(next, nodes("a", "b"), moved)).isEqualTo(next);
        assertThat(NodeLines.of(List.of("ucast eth0 10.0.0.1", "node a b"), nodes("a", "b"), moved))
                .as("whose the other address was is not known, and does no harm")
                .containsExactly("ucast eth0 10.0.0.1", "ucast eth0 10.0.0.9 # b", "node a b");
    }

    @Test
    void aNodeGoesWithAllThatNamesIt() {
        List<String> lines = List.of("node a b", "node c", "physical c", "physical a c");
        assertThat(NodeLines.of(lines, nodes("a", "b"), Map.of())).containsExactly("node a b", "physical a");
    }

    @Test
    void devicesHaveOtherNamesElsewhere() {
        assertThat(NodeLines.renamed(
                        List.of("mcast eth0 239.192.0.1 3335 1 0", " ucast eth1 10.0.0.1 # eth0", "node eth0"),
                        Map.of("eth0", "ens$3", "eth1", "ens4")))
                .containsExactly("mcast ens$3 239.192.0.1 3335 1 0", " ucast ens4 10.0.0.1 # eth0", "node eth0");
    }
}
