package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.Programs;

/** However a drill ends, the cluster is HEALTHY afterwards and has no constraint left. The command runs on node3. */
@Tag("cluster")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class InterruptedDrillIT {
    private static final String CALLER = "node3";

    /** Hangs once the service runs on the node, and shows that with a file. */
    private static final String HANGING_CHECK = " --check 'if crm_resource -W -r daemon | grep -q %s; then"
            + " touch /run/checking; exec tail -f /run/checking; fi'";

    private static TestCluster cluster;
    private static Drills drills;

    private String source;
    private String target;
    private CompletableFuture<Programs.Ended> drill;

    enum Phase {
        STOP_ON_SOURCE,
        START_ON_TARGET,
        CHECK_ON_TARGET,
        STOP_ON_TARGET,
        START_ON_SOURCE
    }

    @BeforeAll
    static void start() throws IOException {
        cluster = TestCluster.start("drill-interrupted", ClusterSpec.ofNodes(3).withSecondChoice("node1"));
        drills = new Drills(cluster);
        drills.awaitHealthy();
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @BeforeEach
    void locate() {
        List<String> nodes = drills.sourceAndTarget();
        source = nodes.get(0);
        target = nodes.get(1);
    }

    @AfterEach
    void isClean() {
        drills.assertClean();
    }

    /** Starts a drill, and returns while it is held in the phase. The result lets the cluster continue. */
    private Runnable reach(Phase phase, String options) {
        if (phase == Phase.CHECK_ON_TARGET) {
            cluster.require(CALLER, "rm -f /run/checking");
            drill = drills.start(CALLER, "service --yes" + HANGING_CHECK.formatted(target) + options);
            drills.awaitFile(CALLER, "/run/checking");
            return () -> {};
        }
        String node = phase.name().endsWith("SOURCE") ? source : target;
        String action = phase.name().startsWith("STOP") ? "stop" : "start";
        drills.hold(node, action);
        drill = drills.start(CALLER, "service --yes" + options);
        drills.awaitHeld(node, action);
        assertThat(drills.hasConstraint("node1")).isTrue();
        return () -> drills.release(node, action);
    }

    /** SIGHUP is what the loss of an SSH connection sends. */
    @ParameterizedTest
    @EnumSource
    void theCommandIsKilled(Phase phase) {
        for (String signal : List.of("INT", "HUP", "KILL")) {
            locate();
            Runnable release = reach(phase, "");

            drills.signal(CALLER, signal);

            assertThat(drill.join().exit()).isNotZero();
            drills.awaitNoConstraint("node1");
            await("the check has ended")
                    .atMost(Duration.ofSeconds(10))
                    .until(() -> cluster.pids(CALLER, "tail").isEmpty());
            release.run();
            drills.assertClean();
        }
    }

    @ParameterizedTest
    @EnumSource
    void theCommandsNodeLosesPower(Phase phase) {
        Runnable release = reach(phase, "");
        int fencings = cluster.fencings().size();

        cluster.cutPower(CALLER);

        drills.awaitNoConstraint("node1");
        release.run();
        cluster.awaitService("node[12]");
        rejoin(CALLER);
        assertThat(cluster.fencings().stream().skip(fencings)).doesNotContain(source, target);
    }

    private void rejoin(String node) {
        await().atMost(TestCluster.LIMIT)
                .until(() -> !cluster.status()
                        .text(node.equals(CALLER) ? "node1" : CALLER)
                        .contains("UNCLEAN"));
        cluster.restorePower(node);
        resetCircuitBreaker();
    }

    private void resetCircuitBreaker() {
        cluster.awaitSettled();
        cluster.require(CALLER, "systole fence release --reason test");
    }

    @Test
    void theCommandIsFrozen() {
        reach(Phase.CHECK_ON_TARGET, " --check-timeout 3");

        drills.signal(CALLER, "STOP");

        drills.awaitNoConstraint("node1");
        drills.signal(CALLER, "CONT");
        assertThat(drill.join().exit()).isNotZero();
    }

    @Test
    void theTargetLosesPower() {
        reach(Phase.START_ON_TARGET, "");

        cluster.cutPower(target);

        cluster.awaitService(source);
        assertThat(drill.join().errors()).contains("has not passed. " + target + " is ");
        assertThat(drills.hasConstraint(CALLER)).isFalse();
        rejoin(target);
    }

    @Test
    void theServiceFailsOnTheTargetAndIsRetriedThere() {
        cluster.require(CALLER, "systole property set start-failure-is-fatal=false");
        cluster.require(target, "touch /run/daemon.fail-start");

        Programs.Ended ended = drills.start(CALLER, "service --yes").join();

        assertThat(ended.exit()).as(ended.text()).isEqualTo(1);
        assertThat(ended.errors()).contains("The start of daemon failed on " + target);
        cluster.awaitService(source);
        cluster.require(target, "rm /run/daemon.fail-start");
        cluster.require(CALLER, "systole resource cleanup; systole property set start-failure-is-fatal=true");
    }

    @Test
    void theServiceCrashesOnTheTargetWhileTheFencedNodeBoots() {
        drills.hold(target, "start");
        drill = drills.start(CALLER, "service --yes --fence > /run/drill.out");
        drills.awaitHeld(target, "start");
        cluster.cutPower(source);
        drills.release(target, "start");
        await().atMost(TestCluster.LIMIT)
                .until(() -> cluster.require(CALLER, "cat /run/drill.out").contains("to rejoin"));

        cluster.require(target, "kill -KILL $(cat /run/daemon.pid)");
        rejoin(source);

        assertThat(drill.join().errors()).contains("has not passed", "monitor of daemon failed on " + target);
        cluster.awaitService(source);
        cluster.require(CALLER, "systole resource cleanup");
    }

    @Test
    void aCheckThatHangsOnTheTargetSendsTheServiceBack() {
        reach(Phase.CHECK_ON_TARGET, " --check-timeout 2");

        Programs.Ended ended = drill.join();

        assertThat(ended.exit()).as(ended.text()).isEqualTo(1);
        assertThat(ended.errors()).contains("no result within 2 s");
        assertThat(cluster.pids(CALLER, "tail")).isEmpty();
        cluster.awaitService(source);
    }

    @Test
    void anOperatorsBanPrevails() {
        Runnable release = reach(Phase.START_ON_TARGET, "");
        assertThat(cluster.run("node1", "systole drill service --yes").errors()).contains("is in progress on node3");

        cluster.require("node1", "crm_resource --ban -r service -N " + source);

        assertThat(drill.join().errors()).contains("an operator has changed a move or ban");
        release.run();
        cluster.awaitService(target);
        assertThat(cluster.require("node1", "cibadmin -Q -o constraints"))
                .contains("cli-ban-service")
                .doesNotContain("cli-drill");
        cluster.require("node1", "systole resource clear service");
    }

    @Test
    void theCommandIsKilledDuringTheFencing() {
        cluster.device().setOffDelay(Duration.ofSeconds(4));
        drill = drills.start(CALLER, "service --yes --fence");
        await().atMost(TestCluster.LIMIT)
                .until(() -> cluster.status().text(CALLER).contains("UNCLEAN"));

        drills.signal(CALLER, "KILL");

        drills.awaitNoConstraint(CALLER);
        cluster.awaitService(target);
        cluster.device().setOffDelay(Duration.ZERO);
        resetCircuitBreaker();
    }

    @Test
    void theCommandIsKilledWhileTheFencedNodeBoots() {
        drills.hold(target, "start");
        drill = drills.start(CALLER, "service --yes --fence");
        drills.awaitHeld(target, "start");
        cluster.cutPower(source);
        drills.release(target, "start");
        cluster.awaitService(target);
        assertThat(drills.hasConstraint(CALLER)).isTrue();

        drills.signal(CALLER, "KILL");

        drills.awaitNoConstraint(CALLER);
        rejoin(source);
    }
}
