package org.systole.agent.podman;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.systole.testkit.PrivatePodman.BARE_IMAGE;
import static org.systole.testkit.PrivatePodman.FULL_IMAGE;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.api.agent.ResourceAgent.Operation;
import org.systole.api.agent.ResourceAgent.Request;
import org.systole.api.agent.ResourceAgent.Result;
import org.systole.api.agent.ResourceAgent.Status;
import org.systole.api.linux.ProcessTable;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.api.process.Command;
import org.systole.api.process.Command.Completed;
import org.systole.api.process.Ticker;
import org.systole.testkit.AgentCalls;
import org.systole.testkit.NeedsRoot;
import org.systole.testkit.PrivatePodman;
import org.systole.testkit.ResourceAgentContract;

/** The agent with a real podman, judged by the process table. The image has no shell unless a test says so. */
@NeedsRoot(programs = {"podman", "crun", "/bin/busybox", PodmanAgentTest.SCRIPT})
@Tag("slow")
class PodmanAgentTest implements ResourceAgentContract {
    static final String SCRIPT = "/usr/lib/ocf/resource.d/heartbeat/podman";

    private static final Duration SOON = Duration.ofSeconds(30);
    private static final Duration SHORT = Duration.ofSeconds(6);

    private final String name = "web-" + UUID.randomUUID();
    private final String server = "/bin/busybox httpd -f -p 8080 -r " + name;
    private Predicate<List<String>> hangs = words -> false;
    private boolean isInstalled = true;
    private boolean isPaused;
    private PrivatePodman podman;
    private PodmanAgent agent;
    private AgentCalls calls;

    @TempDir
    Path agentRoot;

    /** The root directory in which podman and the script are installed. */
    Path root() {
        return Path.of("/");
    }

    @BeforeEach
    void setUp() throws Exception {
        podman = PrivatePodman.start(root());
        agent = new PodmanAgent(this::runWithFaults, Ticker.system(), agentRoot);
        calls = new AgentCalls(agent, Map.of("image", BARE_IMAGE, "name", name, "run_cmd", server));
    }

    private Completed runWithFaults(Command command, Duration limit) throws InterruptedException {
        if (!isInstalled && command.words().get(0).equals("podman")) {
            return Command.of("/nonexistent/podman").run(limit);
        }
        isPaused &= !command.words().contains("unpause");
        Completed real =
                podman.commands().run(hangs.test(command.words()) ? Command.of("sleep", "600") : command, limit);
        return isPaused
                ? new Completed(
                        real.command(),
                        real.exit(),
                        real.out().replace("|running|", "|paused|"),
                        real.err(),
                        false,
                        real.took())
                : real;
    }

    @AfterEach
    void tearDown() throws IOException {
        if (podman != null) {
            podman.close();
        }
    }

    @Override
    public AgentCalls calls() {
        return calls;
    }

    @Override
    public boolean runs() {
        return !servers().isEmpty();
    }

    private List<Long> servers() {
        ProcessTable table = ProcessTable.local();
        return table.pids().stream()
                .filter(pid -> String.join(" ", table.commandLine(pid)).equals(server))
                .toList();
    }

    /** Returns the script agent's exit code. */
    int script(String operation, String image) throws InterruptedException {
        Map<String, String> variables = new TreeMap<>(Map.of("OCF_ROOT", "/usr/lib/ocf", "OCF_RESOURCE_INSTANCE", "r"));
        calls.with("image", image).parameters().forEach((key, value) -> variables.put("OCF_RESKEY_" + key, value));
        return podman.commands()
                .run(Command.of(SCRIPT, operation).environment(variables), SOON)
                .exit();
    }

    private String inspect(String field) throws InterruptedException {
        return podman.require("podman inspect --format '{{" + field + "}}' " + name);
    }

    private static void kill(String pid) {
        ProcessHandle.of(Long.parseLong(pid)).orElseThrow().destroyForcibly();
        await().atMost(SOON)
                .until(() ->
                        ProcessTable.local().commandLine(Long.parseLong(pid)).isEmpty());
    }

    private void resetStorage() throws InterruptedException {
        podman.require("rm -rf /var/lib/containers/storage/* /run/containers/storage/*/*.* || true");
    }

    /** Keeps the containers' mounts, which identify their processes here, where they have no control group. */
    private void loseRecords() throws InterruptedException {
        podman.require("cd /var/lib/containers/storage; rm -f db.sql libpod/bolt_state.db *-containers/*.json");
    }

    private static void assertResult(Result result, Status status, String... reason) {
        assertThat(result.status()).as(result.toString()).isEqualTo(status);
        assertThat(reason).allSatisfy(part -> assertThat(result.reason()).contains(part));
    }

    private void assertStops(AgentCalls with) throws InterruptedException {
        assertResult(with.stop(), Status.OK);
        assertThat(runs()).isFalse();
        assertResult(with.probe(), Status.NOT_RUNNING);
    }

    /** The script ignores both mistakes, so they must not keep an existing resource from starting. */
    @Override
    @Test
    public void namesAParameterItDoesNotKnow() throws Exception {
        assertResult(calls.with("no_such_parameter", "x").validate(), Status.INVALID_PARAMETER, "no_such_parameter");
        assertResult(calls.with("reuse", "maybe").validate(), Status.INVALID_PARAMETER, "reuse=maybe");

        AgentCalls sloppy = calls.with("no_such_parameter", "x").with("reuse", "maybe");
        assertResult(sloppy.start(), Status.OK);
        assertResult(sloppy.monitor(), Status.OK);
    }

    @Test
    void hasTheParametersOfTheScript() throws Exception {
        String names = podman.require("OCF_ROOT=/usr/lib/ocf " + SCRIPT
                + " meta-data | sed -n 's/.*<parameter name=\"\\([a-z_]*\\)\".*/\\1/p'");

        assertThat(agent.metadata().parameters())
                .extracting(parameter -> parameter.name())
                .containsExactlyElementsOf(names.lines().toList());
    }

    @Test
    void adoptsAndStopsAContainerOfTheScriptAndTheOtherWayRound() throws Exception {
        AgentCalls full = calls.with("image", FULL_IMAGE);
        assertThat(script("start", FULL_IMAGE)).isZero();
        List<Long> before = servers();
        assertResult(full.probe(), Status.OK);
        assertResult(full.start(), Status.OK);
        assertThat(servers()).hasSize(1).isEqualTo(before);
        assertStops(calls.with("image", "localhost/changed:2"));

        assertResult(full.start(), Status.OK);
        assertThat(script("monitor", FULL_IMAGE)).isZero();
        assertThat(script("stop", FULL_IMAGE)).isZero();
        assertThat(runs()).isFalse();
    }

    @Test
    void anExitIsVisibleWithoutAMonitor() throws Exception {
        assertResult(calls.start(), Status.OK);
        BooleanSupplier alive = agent.signOfLife(new Request(
                Operation.MONITOR, new ResourceId("r"), new NodeId("node1"), calls.parameters(), SOON, 0, false));
        assertThat(alive.getAsBoolean()).isTrue();

        kill(inspect(".State.Pid"));

        await().atMost(SOON).until(() -> !alive.getAsBoolean());
        assertThat(calls.monitor().status()).isIn(Status.NOT_RUNNING, Status.GENERIC_ERROR);
        await().atMost(SOON).untilAsserted(() -> assertResult(calls.monitor(), Status.NOT_RUNNING, "code 137"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"podman", "stop", "missing"})
    void stopsWithoutPodman(String fault) throws Exception {
        podman.require("podman run -d --name=" + name + " --restart=always " + BARE_IMAGE + " " + server);
        hangs = words -> words.contains(fault);
        isInstalled = !fault.equals("missing");

        assertResult(calls.within(SHORT).probe(), Status.DEGRADED);
        assertStops(calls.within(SHORT.multipliedBy(2)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void stopsAContainerThatPodmanHasForgotten(boolean withoutConmon) throws Exception {
        assertResult(calls.start(), Status.OK);
        if (withoutConmon) {
            kill(inspect(".State.ConmonPid"));
        }
        resetStorage();

        assertResult(calls.probe(), Status.GENERIC_ERROR, "has the processes");
        assertStops(calls.within(SHORT));
    }

    /** The agent knows the name from an earlier operation, or else from podman's storage. */
    @ParameterizedTest
    @ValueSource(strings = {"records lost", "podman missing", "inspect hangs"})
    void aContainerWithoutConmonConcernsOnlyItsOwnResource(String fault) throws Exception {
        podman.require("podman run -d --name=" + name + " " + BARE_IMAGE + " " + server);
        AgentCalls other = calls.within(SHORT).with("name", "other").with("run_cmd", "/bin/busybox sleep 600");
        String conmon = inspect(".State.ConmonPid");
        if (fault.equals("records lost")) {
            assertResult(other.within(SOON).start(), Status.OK);
            loseRecords();
        }
        kill(conmon);
        isInstalled = !fault.equals("podman missing");
        hangs = words -> fault.equals("inspect hangs") && words.contains("inspect");

        assertResult(other.stop(), Status.OK);
        assertResult(other.probe(), Status.NOT_RUNNING);
        assertThat(runs()).isTrue();

        assertThat(calls.within(SHORT).probe().status()).isIn(Status.DEGRADED, Status.GENERIC_ERROR);
        assertStops(calls.within(SHORT));
    }

    @Test
    void aContainerOfUnknownNameMayBeAnyResourceThatIsNotFound() throws Exception {
        podman.require("podman run -d --name=" + name + " " + BARE_IMAGE + " " + server);
        kill(inspect(".State.ConmonPid"));
        podman.require("podman run -d --name=other " + BARE_IMAGE + " /bin/busybox sleep 600");
        loseRecords();

        assertResult(calls.within(SHORT).with("name", "other").stop(), Status.OK);
        assertResult(calls.probe(), Status.GENERIC_ERROR, "cannot determine");
        assertResult(calls.stop(), Status.GENERIC_ERROR, "cannot determine");
        assertThat(runs()).isTrue();
    }

    /** The storage is not at its default path, and podman responds only to the second question. */
    @Test
    void podmanNamesAContainerWithoutConmon() throws Exception {
        podman.require("podman run -d --name=" + name + " " + BARE_IMAGE + " " + server);
        kill(inspect(".State.ConmonPid"));
        hangs = words -> words.contains(name) || words.get(0).equals("sh");

        assertStops(calls.within(SHORT.multipliedBy(2)));
    }

    @Test
    void doesNotBelieveARecordWithoutAProcess() throws Exception {
        assertResult(calls.start(), Status.OK);
        String pid = inspect(".State.Pid");
        kill(inspect(".State.ConmonPid"));
        assertResult(calls.monitor(), Status.OK);
        kill(pid);

        await().atMost(SOON).untilAsserted(() -> assertResult(calls.probe(), Status.NOT_RUNNING));
        assertResult(calls.start(), Status.OK);
        assertThat(servers()).hasSize(1);
    }

    /** With {@code --pid=host}, only the control group holds the container's processes together. */
    @Test
    void stopsProcessesThatOutliveTheFirstOne() throws Exception {
        assertResult(calls.with("run_cmd", "/bin/busybox sleep 600").start(), Status.OK);
        String group = "/sys/fs/cgroup/libpod-" + inspect(".Id") + ".scope";
        podman.require("mkdir " + group + "; echo 0 > " + group + "/cgroup.procs; unshare -m bash -c '"
                + server.replace("/bin/busybox", "exec -a /bin/busybox /run/busybox")
                + "' < /dev/null > /dev/null 2>&1 &");
        await().atMost(SOON).until(this::runs);
        isInstalled = false;

        assertStops(calls.with("force_kill", "true"));
    }

    @Test
    void givesTheContainerTimeToExitUnlessForceKillIsSet() throws Exception {
        podman.require("mkdir /run/out; echo 'trap \"echo term > /out/log; exit\" TERM; " + server
                + " & wait' > /run/out/main");
        AgentCalls web = calls.with("run_opts", "--stop-signal=TERM -v /run/out:/out")
                .with("run_cmd", "/bin/busybox sh /out/main");
        for (String mode : List.of("podman", "signal", "force")) {
            assertResult(web.start(), Status.OK);
            await().atMost(SOON).until(this::runs);
            isInstalled = !mode.equals("signal");

            assertStops(web.with("force_kill", String.valueOf(mode.equals("force"))));

            assertThat(podman.require("cat /run/out/log || true; rm -f /run/out/log"))
                    .as(mode)
                    .isEqualTo(mode.equals("force") ? "" : "term");
            isInstalled = true;
        }
    }

    /** podman cannot pause a container without a control group, so its answer is replaced. */
    @Test
    void aPausedContainerHasFailedAndCanBeStopped() throws Exception {
        assertResult(calls.start(), Status.OK);
        podman.require("kill -STOP " + inspect(".State.Pid"));
        isPaused = true;

        assertResult(calls.within(SHORT).probe(), Status.GENERIC_ERROR, "is paused");
        assertStops(calls);
        assertThat(isPaused).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"--restart=always", "--restart unless-stopped", "--rm"})
    void podmanDoesNotRestartTheContainer(String option) throws Exception {
        AgentCalls web = calls.with("run_opts", option);
        assertResult(web.start(), Status.OK);
        assertThat(inspect(".HostConfig.RestartPolicy.Name")).isIn("", "no");
        assertResult(web.monitor(), Status.OK);
        assertStops(web);
        assertThat(podman.require("podman ps -aq")).isEmpty();
    }

    @Test
    void reuseKeepsTheContainerAndReportsItsRestartPolicy() throws Exception {
        String id = podman.require("podman create --name " + name + " --restart=always " + FULL_IMAGE + " " + server);
        AgentCalls web = calls.with("reuse", "1").with("image", "localhost/gone:1");

        assertResult(web.validate(), Status.GENERIC_ERROR, "restart policy always");
        assertResult(web.start(), Status.OK);
        assertStops(web);
        assertResult(web.start(), Status.OK);
        assertThat(inspect(".Id")).isEqualTo(id);
    }

    /** Begins {@code podman restart}, and returns its process ID while it waits for the container to exit. */
    private String beginRestart() throws InterruptedException {
        String pid = podman.require("podman restart -t 600 " + name + " < /dev/null > /dev/null 2>&1 & echo $!");
        await().atMost(SOON).until(() -> inspect(".State.Status").equals("stopping"));
        return pid;
    }

    /** The suspended command stands for one that is slower than the agent. */
    @Test
    void anOperatorsRestartDoesNotOutlastTheStop() throws Exception {
        AgentCalls web = calls.with("reuse", "true").with("force_kill", "true").with("run_opts", "--stop-signal=TERM");
        assertResult(web.start(), Status.OK);
        String restart = beginRestart();
        podman.require("kill -STOP " + restart);

        assertResult(web.stop(), Status.OK);

        podman.require("kill -CONT " + restart + " || true");
        await().atMost(SOON)
                .until(() -> ProcessTable.local()
                        .commandLine(Long.parseLong(restart))
                        .isEmpty());
        assertThat(runs()).isFalse();
        assertResult(web.start(), Status.OK);
    }

    @Test
    void aContainerIsReusableAfterAStopDuringAnOperatorsRestart() throws Exception {
        AgentCalls web = calls.with("reuse", "true").with("force_kill", "true").with("run_opts", "--stop-signal=TERM");
        assertResult(web.start(), Status.OK);
        beginRestart();
        // Only the agent's signal ends the container, so the restart continues in the middle of the stop.
        isInstalled = false;

        assertStops(web);

        isInstalled = true;
        assertResult(web.start(), Status.OK);
    }

    @Test
    void leavesAnUnrelatedContainerOfTheSameNameAlone() throws Exception {
        podman.require("podman run --name " + name + " -d " + FULL_IMAGE + " " + server);

        assertResult(calls.probe(), Status.NOT_RUNNING);
        assertResult(calls.validate(), Status.NOT_INSTALLED, "unrelated", FULL_IMAGE);
        assertResult(calls.start(), Status.NOT_INSTALLED, "unrelated");
        assertResult(calls.stop(), Status.OK);
        assertThat(runs()).isTrue();

        AgentCalls sameService = calls.with("image", "localhost/full:2");
        assertResult(sameService.probe(), Status.OK);
        assertStops(sameService);
    }

    @Test
    void aRenamedContainerStillCounts() throws Exception {
        podman.require("podman run --name " + name + " -d " + FULL_IMAGE + " " + server);
        podman.require("podman rename " + name + " other");

        assertResult(calls.probe(), Status.GENERIC_ERROR, "has the processes");
        assertStops(calls.with("force_kill", "true"));
    }

    @Test
    void theProgramInTheContainerMayBeNamedPodman() throws Exception {
        podman.require("printf '#!/bin/busybox sh\\nexec 3<> /run/fifo; read x <&3' > /run/podman"
                + "; chmod +x /run/podman; mkfifo /run/fifo");
        AgentCalls web = calls.with("run_opts", "-v /run/podman:/podman -v /run/fifo:/run/fifo")
                .with("run_cmd", "/podman");

        assertResult(web.start(), Status.OK);
        assertResult(web.monitor(), Status.OK);
    }

    @Test
    void aNameIsNotTheBeginningOfAnotherContainersId() throws Exception {
        assertResult(calls.start(), Status.OK);

        assertResult(calls.with("name", inspect(".Id").substring(0, 6)).stop(), Status.OK);

        assertThat(runs()).isTrue();
    }

    @Test
    void startsWhenOnlyTheStorageStillHasTheName() throws Exception {
        podman.require("podman create --name " + name + " " + BARE_IMAGE
                + "; cd /var/lib/containers/storage; rm -f db.sql libpod/bolt_state.db");

        assertResult(calls.start(), Status.OK);
    }

    @Test
    void reportsWhatTheNodeLacks() throws Exception {
        AgentCalls missing = calls.with("image", "localhost:1/none:1");
        assertResult(missing.validate(), Status.NOT_INSTALLED, "image localhost:1/none:1 is missing");
        assertResult(missing.start(), Status.NOT_INSTALLED, "is missing");
        assertResult(missing.with("allow_pull", "true").validate(), Status.OK);
        assertResult(missing.with("allow_pull", "true").start(), Status.GENERIC_ERROR, "cannot pull");

        isInstalled = false;
        assertResult(calls.validate(), Status.NOT_INSTALLED, "podman is not installed");
        assertStops(calls);
    }

    @Test
    void theHealthCheckDoesNotDecideWhetherTheContainerRuns() throws Exception {
        AgentCalls web = calls.with("mount_points", "/run/a/b,/run/c")
                .with("run_opts", "-v /run/a/b:/data")
                .with("monitor_cmd", "/bin/busybox cat /data/ready");
        assertResult(web.within(SHORT.multipliedBy(2)).start(), Status.GENERIC_ERROR, "monitor_cmd failed");
        assertResult(web.probe(), Status.GENERIC_ERROR, "monitor_cmd failed");

        podman.require("touch /run/a/b/ready; test -d /run/c");
        assertResult(web.monitor(), Status.OK);
        assertStops(web.with("monitor_cmd", "/nonexistent"));
    }

    @Test
    void secretsReachTheContainerButNoArgumentOrResult() throws Exception {
        AgentCalls web = calls.with("run_opts", "-e DB_PASSWORD=xyzzy\n --env=API_TOKEN=plugh -e MODE=a");
        assertThat(web.start().toString()).doesNotContain("xyzzy", "plugh");
        assertThat(inspect(".Config.Env")).contains("DB_PASSWORD=xyzzy", "API_TOKEN=plugh", "MODE=a");
        assertThat(inspect(".Config.CreateCommand")).doesNotContain("xyzzy", "plugh");

        Result check =
                web.with("monitor_cmd", "/bin/busybox ls -- password=frobozz").monitor();
        assertResult(check, Status.GENERIC_ERROR, "password=***");
    }
}
