package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.Programs;

/** A monitoring tool on one machine asks Jolokia on another. */
@Tag("cluster")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class RemoteJolokiaIT {
    private static final Duration SOON = Duration.ofMinutes(3);
    private static final int NOT_CONNECTED = 7;

    private TestCluster cluster;

    @Test
    void onlyWhereItIsOpenedAndOnlyByTlsWithAPassword() throws IOException {
        try (TestCluster started =
                TestCluster.start("remote-jolokia", ClusterSpec.empty(3).prepare((bed, node) -> {
                    Path base = bed.inside(node, "/var/lib/systole");
                    String open = "jolokia.address=0.0.0.0\n";
                    if (node.equals("node1")) {
                        Files.writeString(base.resolve("management.conf"), open);
                    } else if (node.equals("node3")) {
                        Files.writeString(
                                base.resolve("management.conf"),
                                open + "jolokia.certificate=no.pem\njolokia.key=no.key");
                    }
                }))) {
            cluster = started;
            says("node1", "Jolokia is listening at https://0.0.0.0:8778/jolokia/");
            says("node2", "Jolokia is listening at http://127.0.0.1:8778/jolokia/");
            says("node3", "SY-1804", "file not found: /var/lib/systole/no.pem");
            String password = Files.readString(cluster.bed().inside("node1", "/var/lib/systole/var/admin.password"));
            Files.writeString(cluster.bed().inside("node2", "/var/tmp/login"), "user = admin:" + password);
            cluster.require(
                    "node2",
                    "openssl s_client -connect " + address("node1")
                            + ":8778 < /dev/null | openssl x509 > /var/tmp/node1.pem");

            assertThat(curl("node2", "https", "node1", "-K /var/tmp/login").output())
                    .contains("\"status\":200");
            assertThat(curl("node2", "https", "node1", "").errors()).contains("401");
            assertThat(curl("node2", "http", "node1", "-K /var/tmp/login").exit())
                    .isNotZero();
            assertThat(curl("node1", "http", "node2", "").exit()).isEqualTo(NOT_CONNECTED);
            assertThat(curl("node1", "http", "node3", "").exit()).isEqualTo(NOT_CONNECTED);
        }
    }

    private void says(String node, String... words) {
        await().atMost(SOON)
                .untilAsserted(() ->
                        assertThat(String.join("\n", cluster.console(node))).contains(words));
    }

    private String address(String node) {
        return cluster.bed().addresses().node(cluster.bed().number(node));
    }

    private Programs.Ended curl(String from, String scheme, String to, String more) {
        String trust = scheme.equals("https") ? "--cacert /var/tmp/node1.pem " : "";
        return cluster.bed()
                .exec(
                        SOON,
                        from,
                        "sh",
                        "-c",
                        "curl -sSf -m 20 " + trust + more + " --resolve " + to + ":8778:" + address(to) + " " + scheme
                                + "://" + to + ":8778/jolokia/read/org.systole:type=Quorum");
    }
}
