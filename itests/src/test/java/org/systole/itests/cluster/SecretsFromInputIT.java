package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.TestCluster;

/** {@code NAME=-} on real nodes. An agent and an alert agent record the password that they receive. */
@Tag("cluster")
@Timeout(value = 8, unit = TimeUnit.MINUTES)
class SecretsFromInputIT {
    private static final Duration SOON = Duration.ofSeconds(90);
    private static final String AGENT = """
            #!/bin/sh
            case $1 in
            meta-data) echo '<resource-agent name="App"><parameters><parameter name="password"/></parameters>
                </resource-agent>' ;;
            validate-all) [ "$OCF_RESKEY_password" != lrm:// ] ;;
            start) echo "start $OCF_RESKEY_password" >> /var/tmp/calls; touch /var/tmp/running ;;
            stop) echo "stop $OCF_RESKEY_password" >> /var/tmp/calls; rm -f /var/tmp/running ;;
            monitor) [ -e /var/tmp/running ] || exit 7 ;;
            esac
            """;
    private static final String ALERT_AGENT = "#!/bin/sh\necho \"$password\" >> /var/tmp/alerts\n";

    private TestCluster cluster;

    @Test
    void theSecretIsStoredWithItsChangeAndSurvivesADeletionThatIsRolledBack() throws IOException {
        try (TestCluster started =
                TestCluster.start("secrets-from-input", ClusterSpec.empty(2).withAgent("test/App", AGENT))) {
            cluster = started;
            cluster.require("node1", "systole property set stonith-enabled=false");
            String create = "resource create app ocf:test:App password=-";

            typing("violet", create + " --dry-run");
            assertThat(cluster.run("node1", "echo violet | systole " + create + " --after x")
                            .text())
                    .contains("require --group");
            assertThat(backup()).doesNotContain("violet");

            assertThat(typing("violet", create + " --wait")).doesNotContain("Warning", "plain-text-secret");
            assertThat(cluster.require("node2", "cibsecret get app password")).contains("violet");
            assertThat(typing("violet", "resource update app password=-")).contains("Nothing to do");
            assertThat(typing("indigo", "resource update app password=-"))
                    .contains("stored in the cluster", "systole resource restart app");
            assertThat(backup()).contains("indigo").doesNotContain("violet");

            anAlertGetsItsSecret();
            assertThat(cluster.require(
                            "node1",
                            "cibadmin -Q; systole history audit; grep -rh . /var/lib/systole/var/log;"
                                    + " systole config history; systole config show 0.4"))
                    .contains("lrm://")
                    .doesNotContain("violet", "indigo", "ochre");

            String version = cluster.require("node1", "systole config history | tail -1 | cut -d' ' -f1")
                    .strip();
            cluster.require("node1", "systole alert delete log; systole resource delete app --force --wait");
            cluster.require("node1", "systole config rollback " + version + " --wait");
            cluster.require("node1", "systole alert delete log; systole resource delete app --force --wait");
            cluster.require("node1", "systole secret delete app password; systole secret delete log password");
            assertThat(backup()).doesNotContain("indigo", "ochre");
            assertThat(recorded("calls"))
                    .containsExactlyInAnyOrder(
                            "start violet",
                            "stop indigo",
                            "start indigo",
                            "stop indigo",
                            "start indigo",
                            "stop indigo");
            assertThat(cluster.require("node1", "systole " + create.replace("=-", "=lrm://") + " --dry-run 2>&1"))
                    .contains("cannot start; set it with: systole secret set app password");
        }
    }

    private void anAlertGetsItsSecret() throws IOException {
        for (String node : cluster.members()) {
            Files.writeString(cluster.bed().inside(node, "/var/tmp/alert"), ALERT_AGENT);
            cluster.require(node, "chmod 755 /var/tmp/alert; install -m 666 /dev/null /var/tmp/alerts");
        }
        typing("ochre", "alert create log /var/tmp/alert password=-");
        cluster.require("node1", "systole resource restart app");
        await().atMost(SOON).untilAsserted(() -> assertThat(recorded("alerts")).containsOnly("ochre"));
    }

    private List<String> recorded(String file) {
        return cluster.members().stream()
                .flatMap(node -> cluster.run(node, "cat /var/tmp/" + file + " 2>/dev/null")
                        .text()
                        .lines())
                .toList();
    }

    /** Uses both nodes, so that one of them forwards a secret to the coordinator. */
    private String typing(String secret, String command) {
        return cluster.require(
                secret.equals("indigo") ? "node2" : "node1", "echo " + secret + " | systole " + command + " 2>&1");
    }

    private String backup() {
        return cluster.require("node2", "systole backup-state");
    }
}
