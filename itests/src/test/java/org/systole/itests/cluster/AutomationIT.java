package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.Bed;
import org.systole.testbed.Programs;
import org.systole.testbed.story.PowerUnit;

/**
 * Runs the example playbook over SSH, without its package installation, and then configures the cluster over
 * Jolokia.
 */
@Tag("cluster")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class AutomationIT {
    private static final String PLAY =
            "cd /var/tmp/ansible; HOME=/var/tmp LC_ALL=C.UTF-8 ANSIBLE_PIPELINING=1 ANSIBLE_SSH_TRANSFER_METHOD=piped"
                    + " ansible-playbook -i inventory.ini playbook.yml -e @secrets.yml --skip-tags install < /dev/null";

    private PacemakerCluster machines;

    @Test
    void thePlaybookBuildsAClusterAndThenChangesNothing() throws IOException {
        try (TestCluster cluster = TestCluster.prepare("automation", QuickstartSteps.spec())) {
            QuickstartSteps steps = new QuickstartSteps(cluster);
            Bed bed = cluster.bed();
            machines = new PacemakerCluster(bed);
            machines.prepare();
            bed.nodes().forEach(node -> machines.require(node, "rm -rf /var/lib/systole/*"));
            run("cp -r /opt/systole/examples/ansible /var/tmp");
            Path inventory = bed.inside("node1", "/var/tmp/ansible/inventory.ini");
            Files.writeString(inventory, steps.withOwnAddresses(Files.readString(inventory)));
            Files.writeString(
                    inventory.resolveSibling("secrets.yml"),
                    "cluster_key: " + UUID.randomUUID() + "\nstrip_community: " + PowerUnit.COMMUNITY);

            run(PLAY);
            steps.awaitHealthy();
            assertThat(run("crm_resource --locate -r address")).contains("is running on");
            String versions = run("systole config history");

            assertThat(run(PLAY)).contains("changed=0").doesNotContainPattern("changed=[1-9]");
            assertThat(run("systole config history")).isEqualTo(versions);

            configuresOverJolokia();
            waitsForChanges();
        }
    }

    private void configuresOverJolokia() {
        assertThat(jolokia("Config", "apply", "\"properties: {batch-limit: 7}\", false"))
                .contains("\"status\":200");
        assertThat(jolokia("Config", "export", "")).contains("batch-limit: '7'");
        assertThat(jolokia("Cluster", "execute", "[\"systole\", \"batch\"], \"resource create address Dummy\""))
                .contains("KeyAlreadyExistsException");
        assertThat(jolokia("Cluster", "execute", "[\"systole\", \"batch\"], \"resource delete absent\""))
                .contains("NoSuchElementException");
    }

    private void waitsForChanges() {
        assertThat(
                        run(
                                "script -qec 'systole resource create slow Delay startdelay=2 stopdelay=1 mondelay=0 --wait' /dev/null"))
                .contains("Waiting for: start slow");
        assertThat(run("systole resource disable slow --wait 2>&1; crm_resource --locate -r slow"))
                .contains("NOT running")
                .doesNotContain("Waiting");
        Programs.Ended failed = machines.run("node1", "systole resource create broken Dummy state=/proc/absent --wait");
        assertThat(failed.exit()).as(failed.text()).isEqualTo(1);
        assertThat(run("systole drain node1 --wait")).contains("node1");
        assertThat(run("ip -o -4 address")).doesNotContain("secondary");
    }

    private String jolokia(String type, String operation, String arguments) {
        return run(
                "echo \"user = admin:$(cat /var/lib/systole/var/admin.password)\" | curl -sS -K - --noproxy '*' http://127.0.0.1:8778/jolokia/ -d "
                        + "'{\"type\": \"exec\", \"mbean\": \"org.systole:type=%s\", \"operation\": \"%s\", \"arguments\": [%s]}'"
                                .formatted(type, operation, arguments));
    }

    private String run(String script) {
        return machines.require("node1", "PATH=/opt/systole/bin:$PATH; " + script);
    }
}
