package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.TestCluster;
import org.systole.itests.platform.DemoBundle;

/** A plug-in on node1 declares {@code site_code} secret. A viewer asks node2, which never had the plug-in. */
@Tag("cluster")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class DeclaredSecretIT {
    private static final Duration SOON = Duration.ofMinutes(2);
    private static final String VALUE = "open-sesame";
    private static final String MASKED = "name=\"site_code\" value=\"***\"";
    private static final String JAR = "/var/lib/systole/deploy/file.jar";
    private static final String PAIR = "<nvpair id='k' name='site_code' value='%s'/>";

    @TempDir
    private Path work;

    private TestCluster cluster;

    @Test
    void theValueIsMaskedOnEveryNodeAlsoAfterThePlugInIsGone() throws IOException {
        Path jar = DemoBundle.build(work, "FileNotifier");
        try (TestCluster started = TestCluster.start("declared-secret", ClusterSpec.empty(3))) {
            cluster = started;
            cluster.require("node1", "echo 'correct horse battery' | systole user add vic viewer");
            Files.writeString(cluster.bed().inside("node2", "/var/tmp/login"), "user = \"vic:correct horse battery\"");
            cluster.configure(
                    "alerts",
                    "<alert id='site' path='file'><instance_attributes id='p'>" + PAIR.formatted(VALUE)
                            + "</instance_attributes><recipient id='r' value='/var/tmp/events'/></alert>");
            await().atMost(SOON)
                    .untilAsserted(() -> assertThat(asViewer("cibadmin", "-Q"))
                            .as("before the plug-in is deployed")
                            .contains(VALUE));

            Files.copy(jar, cluster.bed().inside("node1", JAR));
            await().atMost(SOON)
                    .untilAsserted(() -> assertThat(asViewer("cibadmin", "-Q")).contains(MASKED));
            Files.delete(cluster.bed().inside("node1", JAR));

            cluster.require("node2", "cibadmin -M -X \"" + PAIR.formatted(VALUE + "-2") + "\"");
            cluster.require("node3", "cibadmin -M -X \"" + PAIR.formatted("***") + "\"");
            assertThat(cluster.require("node3", "cibadmin -Q"))
                    .as("an administrator")
                    .contains(VALUE + "-2");
            assertThat(asViewer("systole", "history", "audit"))
                    .contains("site_code")
                    .doesNotContain(VALUE);
            assertThat(cluster.require("node2", "cd /var/tmp; systole report --output r.tgz >&2; tar -xzOf r.tgz"))
                    .contains(MASKED)
                    .doesNotContain(VALUE);
            assertThat(asViewer("cibadmin", "-Q")).contains(MASKED).doesNotContain(VALUE);
        }
    }

    private String asViewer(String... command) throws IOException {
        String words = List.of(command).stream().collect(Collectors.joining("\",\"", "[[\"", "\"]]"));
        Files.writeString(
                cluster.bed().inside("node2", "/var/tmp/request"),
                "{\"type\":\"exec\",\"mbean\":\"org.systole:type=Cluster\",\"operation\":\"run\",\"arguments\":" + words
                        + "}");
        return cluster.require(
                        "node2",
                        "curl -s -K /var/tmp/login -d @/var/tmp/request http://127.0.0.1:8778/jolokia/ || true")
                .replace("\\\"", "\"");
    }
}
