package org.systole.itests.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.page.Page;
import org.systole.testbed.Programs;

/** Types docs/how-to/configuring.md on real nodes with the real agents. The kernel says where the address is. */
@Tag("cluster")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class ConfiguringPageIT {
    private ChaosCluster cluster;
    private String address;

    @AfterEach
    void close() {
        if (cluster != null) {
            cluster.close();
        }
    }

    private void type(String block) {
        Programs.Ended ended =
                cluster.bed().exec(Duration.ofMinutes(2), "node1", "sh", "-exc", block.replace("192.0.2.100", address));
        assertThat(ended.exit()).as(ended.text()).isZero();
    }

    private List<String> holders() {
        return cluster.bed().nodes().stream()
                .filter(node -> cluster.bed().pid1(node).isPresent())
                .filter(node -> cluster.bed().exec(node, "ip", "address").text().contains(address + "/"))
                .toList();
    }

    private void assertRefused(String line, String message) {
        Programs.Ended ended = cluster.command("node1", "systole " + line);
        assertThat(ended.exit()).as(line).isNotZero();
        assertThat(ended.text()).contains(message);
    }

    @Test
    void aServiceIsCreatedSurvivesAPowerCutAndIsDeleted() throws IOException {
        cluster = ChaosCluster.start(
                "configuring", new ChaosSettings(3, ChaosSettings.Fencing.POWER, ChaosSettings.Network.MCAST));
        cluster.awaitHealthy();
        address = cluster.story().address(cluster.story().groups());
        List<String> blocks = Page.of("how-to/configuring.md").commands();
        blocks.subList(0, blocks.size() - 1).forEach(this::type);
        type("systole constraint update location-web-node2 score=INFINITY\ncrm_resource --wait");
        assertThat(holders()).containsExactly("node2");

        String configuration = cluster.succeed("node1", "cibadmin -Q -o configuration");
        assertRefused("resource create other IPadr2", "did you mean 'IPaddr2'?");
        assertRefused("resource create other IPaddr2", "requires a value for ip");
        assertRefused("resource update address cidr_netmsk=24", "did you mean 'cidr_netmask'?");
        assertRefused("resource update address ip=<b>", "<b>");
        assertRefused("stonith update power_strip pcmk_host_mpa=x", "did you mean 'pcmk_host_map'?");
        assertRefused("resource disable helper-clone --safe", "address");
        assertRefused("resource delete web", "is active on node2");
        assertThat(cluster.succeed("node1", "cibadmin -Q -o configuration")).isEqualTo(configuration);

        type("systole property set stonith-action=off");
        cluster.machine("node2").powerCut();
        ChaosCluster.eventually(() -> assertThat(holders()).hasSize(1).doesNotContain("node2"));

        type(blocks.get(blocks.size() - 1));
        assertThat(holders()).isEmpty();
        assertThat(cluster.succeed("node1", "systole constraint list")).doesNotContain("web");
        assertThat(cluster.succeed("node1", "systole history audit")).contains("systole resource delete web");
    }
}
