package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.Programs;

/** What {@code cibadmin -Q} prints of the running cluster, read by the tools of Debian's pacemaker-cli-utils. */
@Tag("cluster")
class PacemakerToolsIT {
    @TempDir
    Path directory;

    @Test
    @Timeout(value = 4, unit = TimeUnit.MINUTES)
    void debiansToolsReadTheLiveClusterAlike() throws InterruptedException, IOException {
        assumeTrue(
                Files.isExecutable(Path.of("/usr/sbin/crm_verify")),
                "skipped: crm_verify is not here; apt-get install pacemaker-cli-utils");
        try (TestCluster cluster = TestCluster.start("pacemaker-tools", ClusterSpec.ofExample(5))) {
            ConfigurationWriter writer = ConfigurationWriter.start(cluster);
            writer.assertUnharmed("node1");
            Path file = directory.resolve("live.xml");
            await().atMost(TestCluster.LONG_LIMIT)
                    .untilAsserted(() -> assertThat(leftToDo(cluster, file)) // until every monitor has answered once
                            .isEmpty());

            Programs.Ended verify = Programs.run(List.of("/usr/sbin/crm_verify", "-V", "-x", file.toString()));
            assertThat(verify.text()).as("crm_verify").isEmpty();
            assertThat(verify.exit()).isZero();

            Programs.Ended monitor = Programs.run(List.of("env", "CIB_file=" + file, "/usr/sbin/crm_mon", "-1", "-r"));
            assertThat(monitor.exit()).as(monitor.text()).isZero();
            assertThat(monitor.output()).contains("Online: [ node1 node2 node3 node4 node5 ]");
            String ours = cluster.example().status("node1");
            for (int group = 0; group < cluster.example().groups(); group++) {
                String state = "Started node" + (group + 1);
                for (String part : List.of("address", "fs", "daemon")) {
                    String resource = "server" + group + "_" + part;
                    assertThat(lineOf(monitor.output(), resource)).contains(state);
                    assertThat(lineOf(ours, resource)).contains(state);
                }
            }
        }
    }

    /** What Debian's crm_simulate would do about the cluster as it is now, which it leaves in the file. */
    private static List<String> leftToDo(TestCluster cluster, Path file) throws IOException {
        Programs.Ended query = cluster.bed().exec("node1", "cibadmin", "-Q");
        assertThat(query.exit()).as(query.text()).isZero();
        Files.writeString(file, query.output());
        Programs.Ended simulate = Programs.run(List.of("/usr/sbin/crm_simulate", "-x", file.toString(), "-S"));
        assertThat(simulate.exit()).as(simulate.text()).isZero();
        return actions(simulate.output());
    }

    private static String lineOf(String status, String resource) {
        return status.lines()
                .filter(line -> line.contains(resource + "\t") || line.contains(resource + " "))
                .findFirst()
                .orElse("no line for " + resource + " in\n" + status);
    }

    private static List<String> actions(String simulation) {
        return simulation
                .lines()
                .map(String::strip)
                .filter(line -> line.startsWith("* ") && !line.contains("Started") && !line.contains("Online:"))
                .filter(line -> simulation.indexOf(line) > simulation.indexOf("Transition Summary:"))
                .toList();
    }
}
