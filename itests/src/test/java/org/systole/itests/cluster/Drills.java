package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.Programs;

/** Drills of the group {@code service}, which runs on node1 or node2. */
record Drills(TestCluster cluster) {
    /** An option with which the caller asks the daemon for its node's name. */
    String check() {
        return " --check \"timeout 0.3 bash -c 'exec 3<>/dev/tcp/"
                + cluster.bed().addresses().virtual(0) + "/3334; echo >&3; read -r name <&3'\"";
    }

    /** Starts the command, which {@link #signal} can then reach. */
    CompletableFuture<Programs.Ended> start(String node, String arguments) {
        String script = "env --default-signal systole drill " + arguments + " & echo $! > /run/drill.pid; wait $!";
        return CompletableFuture.supplyAsync(() -> cluster.run(node, script), task -> new Thread(task).start());
    }

    void signal(String node, String signal) {
        cluster.require(node, "kill -" + signal + " $(cat /run/drill.pid)");
    }

    /** Makes the next such action of the daemon wait until {@link #release}. */
    void hold(String node, String action) {
        cluster.require(node, "rm -f /run/daemon.held-" + action + "; touch /run/daemon.hold-" + action);
    }

    void awaitHeld(String node, String action) {
        awaitFile(node, "/run/daemon.held-" + action);
    }

    void awaitFile(String node, String path) {
        await(path + " on " + node)
                .atMost(TestCluster.LIMIT)
                .until(() -> cluster.run(node, "test -e " + path).exit() == 0);
    }

    void release(String node, String action) {
        cluster.require(node, "rm /run/daemon.hold-" + action);
    }

    boolean hasConstraint(String node) {
        return cluster.require(node, "cibadmin -Q -o constraints").contains("cli-drill");
    }

    void awaitNoConstraint(String node) {
        await("the drill's constraint is deleted").atMost(TestCluster.LIMIT).until(() -> !hasConstraint(node));
    }

    void awaitHealthy() {
        await().atMost(TestCluster.LONG_LIMIT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(() -> assertThat(cluster.require("node1", "systole wait; systole status"))
                        .contains(" HEALTHY "));
    }

    /** The node with the service, and then the other one. */
    List<String> sourceAndTarget() {
        return cluster.require("node1", "crm_resource -W -r daemon").contains("node1")
                ? List.of("node1", "node2")
                : List.of("node2", "node1");
    }

    /** The cluster is healthy without a constraint of a drill or a move, and serves its client from one node. */
    void assertClean() {
        awaitHealthy();
        assertThat(cluster.require("node1", "cibadmin -Q -o constraints")).doesNotContain("cli-");
        cluster.awaitService(sourceAndTarget().get(0));
        assertThat(cluster.ranTwice()).isFalse();
    }
}
