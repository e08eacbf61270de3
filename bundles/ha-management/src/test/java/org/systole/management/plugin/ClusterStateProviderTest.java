package org.systole.management.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.systole.api.cluster.ClusterStatus;
import org.systole.management.event.FakeConsole;

class ClusterStateProviderTest {
    private final ClusterStateProvider provider = new ClusterStateProvider();

    @Test
    void showsNodesAndResources() {
        provider.console = new FakeConsole()
                .show(FakeConsole.view(
                        List.of(FakeConsole.node("node1", "standby"), FakeConsole.node("node2", "UNCLEAN (offline)")),
                        List.of(FakeConsole.resource("ip", "primitive", "FAILED", "node1"))));

        ClusterStatus status = provider.status();

        assertThat(List.of(status.name(), status.localNode(), status.quorate())).containsExactly("pvfs", "node1", true);
        assertThat(status.node("node1")).contains(new ClusterStatus.Node("node1", true, true, false, false, Map.of()));
        assertThat(status.node("node2")).contains(new ClusterStatus.Node("node2", false, false, false, true, Map.of()));
        assertThat(status.resource("ip"))
                .contains(new ClusterStatus.Resource(
                        "ip", "", "ocf:heartbeat:IPaddr", "FAILED", List.of("node1"), false, true));
        assertThat(status.resource("other")).isEmpty();
    }

    @Test
    void aNodeThatIsNotRunningSaysSo() {
        assertThat(provider.status().quorate()).isFalse();
        assertThat(provider.status().problems()).containsExactly("the node is not running");
    }
}
