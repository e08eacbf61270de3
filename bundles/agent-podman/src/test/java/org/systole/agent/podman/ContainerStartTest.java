package org.systole.agent.podman;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.systole.testkit.PrivatePodman.BARE_IMAGE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.api.agent.ResourceAgent.Result;
import org.systole.api.agent.ResourceAgent.Status;
import org.systole.api.linux.ProcessTable;
import org.systole.api.process.Ticker;
import org.systole.testkit.AgentCalls;
import org.systole.testkit.NeedsRoot;
import org.systole.testkit.PrivatePodman;

/** What a start takes from the image and the machine, and what it leaves behind, with a real podman. */
@NeedsRoot(programs = {"podman", "crun", "/bin/busybox"})
@Tag("slow")
class ContainerStartTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @TempDir
    Path root;

    private PrivatePodman podman;
    private AgentCalls calls;

    @BeforeEach
    void setUp() throws IOException {
        podman = PrivatePodman.start(Path.of("/"));
        calls = newAgent();
    }

    @AfterEach
    void tearDown() throws IOException {
        if (podman != null) {
            podman.close();
        }
    }

    private AgentCalls newAgent() {
        return new AgentCalls(
                new PodmanAgent(podman.commands(), Ticker.system(), root),
                Map.of("image", BARE_IMAGE, "name", "web", "run_cmd", "/bin/busybox sleep 600", "force_kill", "true"),
                LIMIT);
    }

    private String inspect(String field) throws InterruptedException {
        return podman.require("podman inspect --format '{{" + field + "}}' web");
    }

    private static void assertResult(Result result, Status status) {
        assertThat(result.status()).as(result.toString()).isEqualTo(status);
    }

    private AgentCalls withVolume() throws InterruptedException {
        podman.require("tar -C /run/image -c . | podman import -q -c 'VOLUME /data' -c 'STOPSIGNAL 9' - localhost/db");
        return calls.with("image", "localhost/db");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "--rm"})
    void aStopKeepsAnAnonymousVolume(String options) throws Exception {
        AgentCalls db = withVolume().with("run_opts", options);
        assertResult(db.start(), Status.OK);
        String file = inspect("(index .Mounts 0).Source") + "/row";
        podman.require("echo committed > " + file);

        assertResult(db.stop(), Status.OK);

        assertThat(podman.require("podman ps -aq; cat " + file)).isEqualTo("committed");
    }

    @Test
    void validationRefusesAVolumeThatIsNotMapped() throws Exception {
        AgentCalls db = withVolume();

        assertResult(db.validate(), Status.INVALID_PARAMETER);
        assertThat(db.validate().reason()).contains("-v DIRECTORY:/data");
        assertResult(db.with("run_opts", "-v /run:/data").validate(), Status.OK);
        assertResult(calls.validate(), Status.OK);
    }

    @Test
    void startsAnImageThatNamesATransport() throws Exception {
        podman.require("podman save -q -o /run/web.tar " + BARE_IMAGE + "; podman rmi -a");
        AgentCalls web = calls.with("image", "docker-archive:/run/web.tar");
        assertResult(web.start(), Status.NOT_INSTALLED);

        web = web.with("allow_pull", "true");
        assertResult(web.validate(), Status.OK);
        assertResult(web.start(), Status.OK);
        assertResult(web.monitor(), Status.OK);
        assertResult(web.stop(), Status.OK);
        assertThat(podman.require("podman ps -aq")).isEmpty();
    }

    /** Without systemd, no timer runs the check. */
    @Test
    void anUnhealthyContainerHasFailedUnlessMonitorCmdDecides() throws Exception {
        AgentCalls web =
                calls.with("run_opts", "--health-cmd=[\"/none\"] --health-retries=1 --health-interval=disable");
        assertResult(web.start(), Status.OK);
        podman.require("podman healthcheck run web || true");

        assertResult(web.monitor(), Status.GENERIC_ERROR);
        assertThat(web.monitor().reason()).contains("is unhealthy");
        assertResult(web.with("monitor_cmd", "/bin/busybox true").monitor(), Status.OK);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "etc/default/podman_drop_in", "etc/sysconfig/podman_drop_in"})
    void ordersTheContainersScopeBeforeTheNode(String file) throws Exception {
        assertResult(calls.start(), Status.OK);
        String scope = "libpod-" + inspect(".Id") + ".scope";
        Path units = Files.createDirectories(root.resolve("run/systemd/transient"));
        Files.createFile(units.resolve(scope));
        assertResult(calls.start(), Status.OK);
        assertThat(units.resolve(scope + ".d")).doesNotExist();
        if (!file.isEmpty()) {
            Files.createDirectories(root.resolve(file).getParent());
            Files.createFile(root.resolve(file));
        }

        assertResult(
                calls.with("drop_in_dependency", String.valueOf(file.isEmpty())).start(), Status.OK);

        assertThat(units.resolve(scope + ".d/50-systole.conf")).hasContent("[Unit]\nBefore=systole.service");
    }

    @Test
    void aRestartedAgentFindsAContainerWithoutConmonControlGroupOrMounts() throws Exception {
        assertResult(calls.start(), Status.OK);
        ProcessTable table = ProcessTable.local();
        long pid = Long.parseLong(inspect(".State.Pid"));
        long conmon = Long.parseLong(inspect(".State.ConmonPid"));
        ProcessHandle.of(conmon).orElseThrow().destroyForcibly();
        await().atMost(LIMIT).until(() -> table.commandLine(conmon).isEmpty());
        podman.require("rm -rf /var/lib/containers/storage/* /run/containers/storage/*/*.* || true");
        assertThat(table.text(pid, "mountinfo").orElse("")).doesNotContain(".containerenv");

        assertResult(newAgent().probe(), Status.GENERIC_ERROR);
        assertResult(newAgent().stop(), Status.OK);

        assertThat(table.commandLine(pid)).isEmpty();
        assertResult(newAgent().probe(), Status.NOT_RUNNING);
        assertThat(root.resolve("run/systole-podman")).isEmptyDirectory();
    }
}
