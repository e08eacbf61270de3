package org.systole.core.command.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.core.command.ClusterAccess.FencingRecord;
import org.systole.core.command.program.Typed;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.command.session.FakeTerminal;
import org.systole.core.console.ClusterView;
import org.systole.core.console.ClusterView.NodeView;
import org.systole.core.console.ClusterView.ResourceView;

class ViewsTest {
    private static ClusterView of(FakeCluster cluster) {
        return Views.of(cluster.snapshot(), 12);
    }

    private static ResourceView resource(ClusterView view, String id) {
        return view.resources().stream()
                .filter(r -> r.id().equals(id))
                .findFirst()
                .orElseThrow();
    }

    private static NodeView node(ClusterView view, String name) {
        return view.nodes().stream()
                .filter(n -> n.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aHealthyClusterHasNoProblems() {
        ClusterView view =
                of(FakeCluster.of(FakeCluster.document("/commands/healthy.xml")).planning());

        assertThat(view.problems()).isEmpty();
        assertThat(view.cluster()).isEqualTo("pvfs");
        assertThat(view.node()).isEqualTo("node1");
        assertThat(view.configuration()).isEqualTo("0.12.34");
        assertThat(view.quorate()).isTrue();
        assertThat(view.plan().idle()).isTrue();
        assertThat(resource(view, "server1"))
                .satisfies(r -> assertThat(r.role()).isEqualTo("Started"))
                .satisfies(r -> assertThat(r.nodes()).containsExactly("node2"))
                .satisfies(r ->
                        assertThat(r.members()).containsExactly("server1_address", "server1_fs", "server1_daemon"));
        assertThat(resource(view, "server1_fs").parent()).isEqualTo("server1");
        assertThat(node(view, "node2").resources()).containsExactly("server1_address", "server1_fs", "server1_daemon");
    }

    /** With these attributes in the record of the start of server0's last member. */
    private static ClusterView withDaemon(String... attributes) {
        return of(FakeCluster.of(edited(FakeCluster.document("/commands/healthy.xml"), attributes)));
    }

    private static Element edited(Element element, String... attributes) {
        if (element.id().equals("server0_daemon_last_0")
                && element.attribute("operation", "").equals("start")) {
            Element changed = element;
            for (int i = 0; i < attributes.length; i += 2) {
                changed = changed.with(attributes[i], attributes[i + 1]);
            }
            return changed;
        }
        return element.mapChildren(
                child -> child.id().equals("server0_daemon_monitor_20000") ? null : edited(child, attributes));
    }

    @Test
    void aGroupRunsOnlyWhenAllItsMembersDo() {
        assertThat(resource(withDaemon(), "server0").running()).isTrue();
        for (ClusterView view : List.of(
                withDaemon("operation", "stop", "operation_key", "server0_daemon_stop_0"),
                withDaemon("rc-code", "1"),
                withDaemon("op-status", "-1", "rc-code", "193", "call-id", "-1"))) {
            assertThat(resource(view, "server0"))
                    .extracting(ResourceView::running, ResourceView::role, ResourceView::note)
                    .containsExactly(false, "Partial", "server0_daemon is not running");
            assertThat(resource(view, "server0_address").running()).isTrue();
        }
    }

    @Test
    void aResourceOnALostNodeDoesNotCountAsRunning() {
        ClusterView view = of(FakeCluster.of(FakeCluster.document("/commands/five.xml")));

        assertThat(view.resources())
                .filteredOn(r -> r.nodes().equals(List.of("node2")))
                .isNotEmpty()
                .noneMatch(ResourceView::running);
        assertThat(resource(view, "fencing").running()).isTrue();
    }

    @Test
    void aServiceWithoutACarrierIsDown() {
        FakeCluster cluster = FakeCluster.of(FakeCluster.document("/commands/healthy.xml"));
        assertThat(of(cluster.withoutCarrier("node2", "server0_address")).problems())
                .as("it does not run there")
                .isEmpty();

        ClusterView view = of(cluster.withoutCarrier("node1", "server0_address"));

        assertThat(view.healthStatus()).isEqualTo("CRITICAL");
        assertThat(view.problems())
                .containsExactly("clients cannot reach server0_address: device eth0 of node1 has no carrier");
        assertThat(List.of(resource(view, "server0"), resource(view, "server0_address")))
                .allMatch(r -> !r.running() && r.role().equals("Unreachable"));
        assertThat(resource(view, "server1").running()).isTrue();
    }

    /** Viewers get it over JMX. */
    @Test
    void secretsOfNodesAreCovered() {
        FakeCluster cluster = FakeCluster.of(FakeCluster.document("/commands/healthy.xml"));
        Typed.on(cluster, new FakeTerminal(), "crm_attribute", "-N", "node2", "-n", "bmc_password", "-v", "hunter2");
        Typed.on(cluster, new FakeTerminal(), "crm_attribute", "-N", "node2", "-n", "rack", "-v", "4");

        assertThat(node(of(cluster), "node2").attributes())
                .containsEntry("bmc_password", "***")
                .containsEntry("rack", "4");
    }

    @Test
    void aDamagedClusterSaysWhatIsWrong() {
        FencingRecord record =
                new FencingRecord(new NodeId("node2"), "reboot", "strip", "node1", "failed", "no answer", "ana", 1, 2);
        ClusterView view = of(FakeCluster.of(FakeCluster.document("/commands/five.xml"))
                .planning()
                .withFencing(List.of(record)));

        assertThat(view.problems()).contains("node node2 is UNCLEAN (offline)", "fs1 failed");
        assertThat(view.failures()).contains("start of fs1 on node4: error, no such device /dev/x");
        assertThat(resource(view, "fs1").failCount()).isEqualTo(1_000_000);
        assertThat(resource(view, "fencing").kind()).isEqualTo("clone");
        assertThat(resource(view, "strip").nodes()).containsExactly("node1", "node2", "node4", "node5");
        assertThat(view.fencing())
                .singleElement()
                .satisfies(f -> assertThat(f.outcome()).isEqualTo("failed"));
        assertThat(view.plan().steps()).isNotEmpty();
    }
}
