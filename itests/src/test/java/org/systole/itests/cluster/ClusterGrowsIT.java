package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.NodeProcess;
import org.systole.testbed.watch.Watcher;

/**
 * Three nodes grow to nine and shrink to three others, while a client writes and somebody needs an address; the
 * coordinator loses its power on both ways.
 */
@Tag("cluster")
@Tag("soak")
class ClusterGrowsIT {
    private static final Duration SOON = Duration.ofMinutes(3);
    private static final int MOST = 9;
    private static final int LEAST = 3;
    private static final Pattern TOKEN = Pattern.compile("enter this token:\\s+(\\S+)");
    private static final Pattern WRITTEN = Pattern.compile("name=\"written-(\\d+)\"");

    private final List<String> members = new ArrayList<>(List.of("node1", "node2", "node3"));
    private final Set<Integer> acknowledged = new ConcurrentSkipListSet<>();
    private TestCluster cluster;
    private String address;
    /** How often whoever had the address was taken away. */
    private int taken;

    private volatile String asked = "node1";
    private volatile boolean ended;

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void nothingIsLostAndNothingIsDouble() throws IOException, InterruptedException {
        try (TestCluster started =
                TestCluster.start("growth", ClusterSpec.empty(LEAST).withSpareMachines(MOST - LEAST))) {
            cluster = started;
            address = cluster.bed().addresses().virtual(1);
            cluster.configure(
                    "rsc_defaults",
                    "<meta_attributes id='d'><nvpair id='d-s' name='resource-stickiness' value='100'/></meta_attributes>");
            cluster.configure(
                    "resources",
                    "<primitive id='ip' class='ocf' provider='heartbeat' type='IPaddr2'><instance_attributes id='ip-a'>"
                            + "<nvpair id='ip-i' name='ip' value='" + address
                            + "'/></instance_attributes></primitive>");
            Thread client = new Thread(this::write, "client");
            try (Watcher watcher = Watcher.start(cluster.bed(), Set.of(address), Set.of(), doubling -> {})) {
                await().atMost(SOON).until(() -> holder(watcher).isPresent());
                long before = interruptions(watcher);
                client.start();
                growAndShrink(watcher);
                ended = true;
                client.join();
                assertThat(watcher.doublings()).isEmpty();
                assertThat(interruptions(watcher) - before)
                        .as("the address is gone only while its holder is")
                        .isEqualTo(taken);
            } finally {
                ended = true;
            }
            assertThat(acknowledged).hasSizeGreaterThan(10);
            assertThat(written()).as("each once").doesNotHaveDuplicates().containsAll(acknowledged);
        }
    }

    private void growAndShrink(Watcher watcher) {
        for (int number = LEAST + 1; number <= MOST; number++) {
            joins("node" + number);
            if (number == LEAST + 3) {
                cutCoordinator(watcher);
            }
        }
        while (members.size() > LEAST) {
            leaves(members.get(0), watcher);
            if (members.size() == LEAST + 2) {
                cutCoordinator(watcher);
            }
        }
    }

    /** Each value has a name of its own, so that none hides another. */
    private void write() {
        for (int number = 1; !ended; number++) {
            String value = String.valueOf(number);
            if (cluster.bed()
                            .exec(asked, "crm_attribute", "-t", "crm_config", "-n", "written-" + value, "-v", value)
                            .exit()
                    == 0) {
                acknowledged.add(number);
            }
        }
    }

    private List<Integer> written() {
        return WRITTEN.matcher(cluster.require(asked, "cibadmin -Q -o crm_config"))
                .results()
                .map(found -> Integer.valueOf(found.group(1)))
                .toList();
    }

    private Optional<String> holder(Watcher watcher) {
        return watcher.holder(address);
    }

    private long interruptions(Watcher watcher) {
        return watcher.changes().stream()
                .filter(change -> change.to().isEmpty())
                .count();
    }

    private void joins(String node) {
        Matcher token = TOKEN.matcher(cluster.require(asked, "systole invite"));
        assertThat(token.find()).isTrue();
        cluster.require(node, "systole join " + token.group(1));
        cluster.bed().startNode(node);
        members.add(node);
        awaitMembers();
    }

    private void leaves(String node, Watcher watcher) {
        asked = members.get(members.size() - 1);
        awaitMembers(); // the newest member may still be reading the log
        await().atMost(SOON).until(() -> holder(watcher).isPresent());
        taken += holder(watcher).filter(node::equals).isPresent() ? 1 : 0;
        cluster.require(asked, "systole drain " + node);
        await().atMost(SOON)
                .until(() -> cluster.bed()
                        .nodeProcess(node)
                        .filter(NodeProcess::isAlive)
                        .isEmpty());
        members.remove(node);
        await().atMost(SOON)
                .until(() ->
                        cluster.bed().exec(asked, "systole", "remove", node).exit() == 0);
        awaitMembers();
    }

    private void cutCoordinator(Watcher watcher) {
        await().atMost(SOON).until(() -> holder(watcher).isPresent());
        String coordinator = cluster.require(asked, "crmadmin -D -q").strip();
        asked = members.stream().filter(n -> !n.equals(coordinator)).findFirst().orElseThrow();
        taken += holder(watcher).filter(coordinator::equals).isPresent() ? 1 : 0;
        cluster.bed().powerCut(coordinator);
        await().atMost(SOON).until(() -> !cluster.status().online(asked).contains(coordinator));
        cluster.bed().boot(coordinator);
        cluster.bed().startNode(coordinator);
        awaitMembers();
    }

    private void awaitMembers() {
        await().atMost(SOON).until(() -> cluster.status().online(asked).equals(new TreeSet<>(members)));
        await().atMost(SOON).until(() -> cluster.require(asked, "cibadmin -Q").contains("have-quorum=\"1\""));
    }
}
