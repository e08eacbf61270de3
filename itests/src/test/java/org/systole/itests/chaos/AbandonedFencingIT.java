package org.systole.itests.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.itests.chaos.ChaosCluster.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.systole.itests.chaos.ChaosSettings.Fencing;
import org.systole.itests.chaos.ChaosSettings.Network;
import org.systole.itests.platform.SampleBundles;
import org.systole.testbed.Programs;

/** A fencing attempt gets no result. Its target stays off, so that only another attempt can recover the servers. */
@Tag("cluster")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class AbandonedFencingIT {
    private static final String HANGING_FIRST_LEVEL = """
            <configuration>
              <resources>
                <primitive id="stuck" class="stonith" type="hanging">
                  <instance_attributes id="stuck-a">
                    <nvpair id="stuck-hosts" name="pcmk_host_list" value="%1$s"/>
                    <nvpair id="stuck-timeout" name="pcmk_off_timeout" value="2s"/>
                  </instance_attributes>
                </primitive>
              </resources>
              <fencing-topology>
                <fencing-level id="first" target="%1$s" index="1" devices="stuck"/>
                <fencing-level id="second" target="%1$s" index="2" devices="power_strip"/>
              </fencing-topology>
            </configuration>
            """;

    private ChaosCluster cluster;
    private String coordinator;
    private String target;
    private List<String> others;

    private void start(String name, int nodes, Fencing fencing) throws IOException {
        cluster = ChaosCluster.start(name, new ChaosSettings(nodes, fencing, Network.MCAST));
        cluster.bed().nodes().forEach(node -> cluster.machine(node).stayOffAfterReset());
        cluster.awaitHealthy();
        coordinator = cluster.story().coordinator("node1").orElseThrow();
        target = cluster.story().served().values().stream()
                .filter(node -> !node.equals(coordinator))
                .findFirst()
                .orElseThrow();
        others = cluster.bed().nodes().stream()
                .filter(node -> !node.equals(coordinator) && !node.equals(target))
                .toList();
    }

    @AfterEach
    void nothingRanTwice() {
        if (cluster != null) {
            cluster.close();
            assertThat(cluster.story().doublings()).isEmpty();
        }
    }

    private String history() {
        return cluster.succeed(others.get(0), "stonith_admin --history " + target);
    }

    @Test
    void anUncleanCoordinatorLosesPowerWhileItWaitsForAWatchdog() throws IOException {
        start("unclean-executor", 5, Fencing.WATCHDOG);
        cluster.machine(target).powerCut();
        eventually(() -> assertThat(history()).contains("pending", "by " + coordinator));

        cluster.succeed(others.get(0), "stonith_admin --no-wait --reboot " + coordinator);
        cluster.machine(coordinator).powerCut();

        cluster.awaitServedBy(others.toArray(String[]::new));
        assertThat(history()).containsPattern("unknown .* by " + coordinator);
        assertThat(others).allMatch(node -> cluster.fencings(node) == 0);
    }

    @Test
    void theNextLevelFencesTheNodeWhenADriverHangs(@TempDir Path directory) throws IOException {
        start("hanging-driver", 3, Fencing.POWER);
        Files.copy(
                new SampleBundles(directory).hangingDriver("hanging"),
                cluster.bed().inside(coordinator, "/var/lib/systole/deploy/hanging.jar"));
        eventually(() -> assertThat(cluster.succeed(coordinator, "stonith_admin --list-installed"))
                .contains("hanging"));
        List<String> addLevels = List.of("cibadmin", "-M", "-c", "-X", HANGING_FIRST_LEVEL.formatted(target));
        Programs.Ended added = cluster.bed().command(Duration.ofMinutes(1), coordinator, addLevels);
        assertThat(added.exit()).as(added.text()).isZero();
        cluster.succeed(coordinator, "crm_attribute -n stonith-action -v off");

        cluster.bed().pause(target);

        cluster.awaitStatus(others.get(0), coordinator + " has not reported the result of fencing " + target);
        cluster.awaitServedBy(coordinator, others.get(0));
        assertThat(cluster.bed().pid1(target)).isEmpty();
        assertThat(history())
                .containsPattern("failed .* with stuck.*not started")
                .containsPattern("confirmed .* with power_strip");
        assertThat(cluster.fencings(coordinator)).isZero();
    }
}
