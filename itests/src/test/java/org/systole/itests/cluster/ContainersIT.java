package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.cluster.ContainerWatcher.Instance;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.Fencing;
import org.systole.itests.fixture.SystoleStack;
import org.systole.itests.fixture.TestCluster;
import org.systole.itests.page.Block;
import org.systole.itests.page.Page;
import org.systole.testkit.NeedsRoot;
import org.systole.testkit.PrivatePodman;
import org.systole.testkit.PrivateSystemd;

/** docs/how-to/containers.md and failures of its container, with real podman. The page's image has no shell. */
@Tag("cluster")
@NeedsRoot(programs = {"podman", "crun", "/bin/busybox", "/usr/lib/ocf/resource.d/heartbeat/podman"})
@Timeout(value = 25, unit = TimeUnit.MINUTES)
class ContainersIT {
    private static final Page PAGE = Page.of("how-to/containers.md");
    private static final String QUADLET_FILE = "/etc/containers/systemd/shop.container";
    private static final String UNITS = "/var/tmp/units";
    private static final int FIRST_QUADLET_BLOCK = 3;

    /** crun needs this mount at each boot, even for containers without control groups. */
    private static final String MOUNT_CGROUPS = "mount -t cgroup2 -o ro none /sys/fs/cgroup";

    private TestCluster cluster;
    private ContainerWatcher watcher;

    @AfterEach
    void close() {
        if (cluster != null) {
            cluster.close();
        }
    }

    private void preparePodman() {
        watcher = cluster.bed().adopt(new ContainerWatcher(cluster.bed()));
        cluster.onEachNode(node -> cluster.require(
                node,
                MOUNT_CGROUPS + "\nbusybox=/bin/busybox\n" + PrivatePodman.CONFIGURE
                        + PrivatePodman.IMPORT_IMAGES
                        + "podman tag " + PrivatePodman.BARE_IMAGE + " localhost/web:1\n"
                        + "podman save -q -o /var/tmp/web.tar localhost/web:1; podman rmi localhost/web:1"));
    }

    private void type(List<Block> blocks) {
        for (Block block : blocks) {
            for (String node : block.where().equals("every node") ? cluster.members() : List.of(block.where())) {
                String printed = cluster.require(node, block.commands());
                assertThat(block.missing(printed)).as(printed).isEmpty();
            }
        }
    }

    private Instance awaitContainer(Predicate<Instance> wanted) {
        Instance instance = await().atMost(TestCluster.LIMIT)
                .until(watcher::running, found -> found.size() == 1 && wanted.test(found.get(0)))
                .get(0);
        awaitOutput(instance.node(), "busybox wget -q -O - http://127.0.0.1:8080/", "hello");
        return instance;
    }

    private void awaitOutput(String node, String command, String... expected) {
        await().atMost(TestCluster.LIMIT)
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(
                        () -> assertThat(cluster.run(node, command).text()).contains(expected));
    }

    private static void kill(Instance instance) {
        ProcessHandle.of(instance.process().pid()).orElseThrow().destroyForcibly();
    }

    @Test
    void aContainerSurvivesFailuresAndNeverRunsTwice() throws IOException {
        cluster = TestCluster.start("containers", ClusterSpec.empty(3).withFencing(Fencing.POWER_SWITCH));
        preparePodman();
        awaitOutput("node1", "systole status", "HEALTHY");
        type(PAGE.blocks().subList(0, FIRST_QUADLET_BLOCK));
        Instance moved = awaitContainer(instance -> instance.node().equals("node2"));

        Instance restarted = anExitIsNoticedBeforeTheNextMonitor(moved);
        aRestartOfTheNodesProcessKeeps(restarted);
        aMissingImageIsReportedAndTheOtherNodeTakesOver();
        theNodeRunsTheContainerAgainAfterItsPowerCut();

        assertThat(watcher.overlaps()).isEmpty();
        assertThat(watcher.seen()).extracting(Instance::node).contains("node1", "node2");
        theWatcherDetectsASecondContainer();
    }

    private Instance anExitIsNoticedBeforeTheNextMonitor(Instance running) {
        cluster.require("node1", "systole resource update web op monitor interval=1h --wait");
        cluster.awaitSettled();
        kill(running);
        Instance restarted = awaitContainer(instance -> !instance.equals(running));
        cluster.require("node1", "systole resource cleanup web; systole move web node2");
        cluster.awaitSettled();
        return restarted;
    }

    private void aRestartOfTheNodesProcessKeeps(Instance running) {
        cluster.require("node1", "systole maintenance on");
        cluster.stopSoftware("node2");
        cluster.startSoftware("node2");
        cluster.status().awaitAllOnline();
        cluster.require("node1", "systole maintenance off");
        cluster.awaitSettled();
        assertThat(watcher.running()).containsExactly(running);
    }

    private void aMissingImageIsReportedAndTheOtherNodeTakesOver() throws IOException {
        cluster.configure(
                "constraints",
                "<rsc_location id='first' rsc='web' node='node2' score='20'/>"
                        + "<rsc_location id='second' rsc='web' node='node3' score='10'/>");
        cluster.require("node3", "podman rmi localhost/web:1");
        assertThat(cluster.run("node3", "systole failover check web").text())
                .contains("FAILED        web on node3", "image localhost/web:1 is missing");
        awaitOutput("node3", "systole why web", "image localhost/web:1 is missing");

        cluster.cutPower("node2");
        awaitContainer(instance -> instance.node().equals("node1"));
    }

    private void theNodeRunsTheContainerAgainAfterItsPowerCut() {
        cluster.require("node1", "systole resource update web meta resource-stickiness=100");
        cluster.restorePower("node2");
        cluster.status().awaitAllOnline();
        cluster.require("node2", MOUNT_CGROUPS + "; podman container exists web");
        cluster.require("node1", "systole move web node2");
        awaitContainer(instance -> instance.node().equals("node2"));
    }

    private void theWatcherDetectsASecondContainer() {
        cluster.require("node1", "podman run -d localhost/web:1");
        await().atMost(TestCluster.LIMIT).until(() -> !watcher.overlaps().isEmpty());
    }

    @Test
    void aContainerOfTheScriptKeepsRunningThroughTheUpgrade() throws IOException {
        cluster = TestCluster.start("containers-upgrade", ClusterSpec.empty(3), bed -> {
            bed.nodes().forEach(node -> Released.LOG_FORMAT_5.install(bed, node));
            return new SystoleStack(bed);
        });
        preparePodman();
        cluster.require(
                "node1",
                "systole resource create web ocf:heartbeat:podman image=" + PrivatePodman.FULL_IMAGE
                        + " run_opts=--restart=always --wait; systole move web node1");
        Instance ofScript = awaitContainer(instance -> instance.node().equals("node1"));

        cluster.require("node1", "crm_attribute -n maintenance-mode -v true");
        Released.upgradeAllAtOnce(cluster);
        cluster.require("node1", "systole maintenance off");
        cluster.awaitSettled();
        assertThat(watcher.running()).containsExactly(ofScript);
        awaitOutput("node1", "systole status", "restart policy always");
        // Only the built-in agent can start an image without a shell.
        cluster.require("node1", "systole resource update web image=" + PrivatePodman.BARE_IMAGE + " --wait");
        awaitContainer(instance -> !instance.equals(ofScript));
        assertThat(cluster.require("node1", "systole resource failcount")).doesNotContain("web");
        assertThat(watcher.overlaps()).isEmpty();
    }

    /** Debian 13's generator and a real systemd, with this machine's podman. */
    @Test
    void aQuadletUnitIsAResourceAndIsReportedIfItStartsAtBoot() throws IOException {
        Path generator = Debian13.buildWithPodman().root().resolve("usr/libexec/podman/quadlet");
        cluster = TestCluster.start(
                "containers-quadlet",
                ClusterSpec.empty(1).withFile("agent-ocf.conf", "systemd_runtime = " + UNITS + "\n"));
        preparePodman();
        type(PAGE.blocks().subList(0, 1));
        PrivateSystemd systemd = startSystemd(generator);
        try (systemd) {
            Files.writeString(
                    cluster.bed().inside("node1", QUADLET_FILE), PAGE.files().get(QUADLET_FILE));
            type(List.of(PAGE.blocks().get(FIRST_QUADLET_BLOCK)));
            awaitOutput("node1", "crm_resource --list-agents systemd", "shop");
            type(PAGE.blocks().subList(FIRST_QUADLET_BLOCK + 1, PAGE.blocks().size()));
            Instance first = awaitContainer(instance -> true);
            kill(first);
            awaitContainer(instance -> !instance.equals(first));
            cluster.require("node1", "systole resource stop shop --wait");
            assertThat(watcher.running()).isEmpty();

            String validate = "crm_resource --validate -r shop";
            cluster.require("node1", validate);
            cluster.require(
                    "node1",
                    "printf '[Install]\\nWantedBy=multi-user.target\\n' >> " + QUADLET_FILE
                            + "; systemctl daemon-reload");
            assertThat(cluster.run("node1", "systemctl is-enabled shop").text()).contains("generated");
            assertThat(cluster.run("node1", validate).text())
                    .contains("at boot", "remove the [Install] section from " + QUADLET_FILE);
            assertThat(watcher.overlaps()).isEmpty();
        }
    }

    private PrivateSystemd startSystemd(Path generator) throws IOException {
        cluster.require("node1", """
                umount /sys/fs/cgroup
                mkdir -p %1$s/generators %3$s.d
                printf '[Container]\\nCgroupsMode=disabled\\n' > %3$s.d/test.conf
                # Unlike the versions that have Quadlet, podman 4.3 leaves this file and then refuses to overwrite it.
                printf '[Service]\\nExecStartPre=/bin/rm -f /run/shop.cid\\n' >> %3$s.d/test.conf
                cd %1$s
                printf '#!/bin/sh\\nexec %2$s "$1"\\n' > generators/quadlet
                chmod +x generators/quadlet
                echo '[Unit]' > multi-user.target
                ln -s multi-user.target default.target
                """.formatted(UNITS, generator, QUADLET_FILE));
        String pid = String.valueOf(cluster.bed().pid1("node1").orElseThrow());
        PrivateSystemd systemd =
                PrivateSystemd.start(List.of("nsenter", "-t", pid, "-m", "-u", "-i", "-n", "-p", "--"), "/run", UNITS);
        cluster.require("node1", "systemctl start default.target");
        return systemd;
    }
}
