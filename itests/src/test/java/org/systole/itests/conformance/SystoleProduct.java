package org.systole.itests.conformance;

import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.util.List;
import org.systole.testbed.Bed;

/** The distribution that was built. */
final class SystoleProduct implements Product {
    static final String NAME = "systole";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String commandDirectory() {
        return "/opt/systole/bin";
    }

    @Override
    public void start(LiveCluster cluster, String node) {
        Bed bed = cluster.bed();
        if (!Files.exists(bed.inside(node, "/var/lib/systole/ha.cf"))) {
            cluster.require(node, """
                    echo 0123456789abcdef0123456789abcdef01234567 > /var/tmp/key
                    systole configure --interface eth0 /var/lib/systole %s @/var/tmp/key %s
                    cp /var/tmp/cib.xml /var/lib/systole
                    """.formatted(bed.addresses().multicast(), String.join(" ", bed.nodes())));
        }
        bed.startNode(node);
    }

    @Override
    public void shutDown(LiveCluster cluster, String node) {
        cluster.bed().processesOf(node).stream()
                .filter(process -> process.info().command().orElse("").endsWith("/java"))
                .forEach(ProcessHandle::destroy);
        await().atMost(LiveCluster.LIMIT)
                .until(() -> !cluster.bed().nodeProcess(node).orElseThrow().isAlive());
    }

    @Override
    public boolean isIdle(LiveCluster cluster) {
        List<String> wait = List.of("crm_resource", "--wait", "--timeout=2s");
        return cluster.bed().command(LiveCluster.LIMIT, "node1", wait).exit() == 0;
    }

    @Override
    public String cleanUpScript() {
        return "crm_resource --cleanup --force; stonith_admin --release-brake --reason 'next scenario'";
    }
}
