package org.systole.itests.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import javax.management.ObjectName;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.testbed.Programs;
import org.systole.testbed.loopback.LoopbackCluster;
import org.systole.testbed.story.LoopbackStory;
import org.systole.testbed.story.Workspace;

/** The demo that needs no privileges. */
@Timeout(value = 8, unit = TimeUnit.MINUTES)
class LoopbackDemoIT {
    @Test
    void failsOverServesJmxAndLeavesNothingBehind() throws Exception {
        Path directory;
        try (LoopbackCluster cluster =
                LoopbackCluster.start(3, Shipped.home(), Workspace.find().powerStripClassPath())) {
            directory = cluster.directory();
            assertThat(new LoopbackStory(cluster, System.out).play())
                    .as(cluster::logs)
                    .isZero();
            await().atMost(NodeUnderTest.SOON)
                    .ignoreExceptions()
                    .untilAsserted(() -> assertThat(nodeBeans(cluster)).hasSize(3));
            assertThat(Programs.run(List.of(
                                    "curl", "-si", cluster.management("node3").consoleUrl()))
                            .output())
                    .as("the page may switch to the other consoles")
                    .contains("http://127.0.0.1:" + cluster.management("node1").console());
            assertThat(processes(directory)).as("three nodes and the daemon").hasSizeGreaterThan(3);
        }
        assertThat(directory).doesNotExist();
        await().untilAsserted(() -> assertThat(processes(directory)).isEmpty());
    }

    @SuppressWarnings("BanJNDI") // connects as JConsole does, to a node of this test
    private static Set<ObjectName> nodeBeans(LoopbackCluster cluster) throws Exception {
        String password = Files.readString(cluster.directory().resolve("node3/var/admin.password"))
                .strip();
        String url = "service:jmx:rmi:///jndi/rmi://127.0.0.1:"
                + cluster.management("node3").jmx() + "/jmxrmi";
        try (JMXConnector connector = JMXConnectorFactory.connect(
                new JMXServiceURL(url), Map.of(JMXConnector.CREDENTIALS, new String[] {"admin", password}))) {
            return connector.getMBeanServerConnection().queryNames(new ObjectName("org.systole:type=Node,*"), null);
        }
    }

    private static List<String> processes(Path directory) {
        return Programs.run(List.of("ps", "-eww", "-o", "args"))
                .output()
                .lines()
                .filter(line -> line.contains(directory.toString()))
                .toList();
    }
}
