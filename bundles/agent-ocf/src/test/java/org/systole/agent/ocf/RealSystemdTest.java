package org.systole.agent.ocf;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.api.agent.AgentTemplate;
import org.systole.api.agent.ResourceAgent;
import org.systole.api.agent.ResourceAgent.Result;
import org.systole.api.agent.ResourceAgent.Status;
import org.systole.api.process.Command;
import org.systole.testkit.AgentCalls;
import org.systole.testkit.NeedsRoot;
import org.systole.testkit.PrivateSystemd;

/** The agents for units and init scripts against a real systemd, judged by the processes that run. */
@NeedsRoot
@Tag("slow")
class RealSystemdTest {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final Duration SHORT = Duration.ofSeconds(2);

    @TempDir
    Path dir;

    private Scripts scripts;
    private Path units;
    private Path systemctl;
    private PrivateSystemd systemd;

    @BeforeEach
    void startSystemd() throws IOException {
        assumeTrue(PrivateSystemd.isInstalled(), "systemd is not installed");
        scripts = new Scripts(dir);
        units = Files.createDirectory(dir.resolve("units"));
        Files.createDirectory(dir.resolve("init.d"));
        systemctl = scripts.write("systemctl", "XDG_RUNTIME_DIR=" + dir + "/run exec systemctl --user \"$@\"\n");
        scripts.write("daemon", "echo $$ > " + dir + "/$1.pid; [ -z \"$2\" ] || trap '' TERM; exec sleep 600\n");
        systemd = PrivateSystemd.start(PrivateSystemd.NEW_NAMESPACES, dir + "/run", units.toString());
    }

    @AfterEach
    void stopSystemd() throws IOException {
        if (systemd != null) {
            systemd.close();
        }
    }

    private void unit(String name, String... lines) throws IOException {
        Files.writeString(units.resolve(name), "[Unit]\nDefaultDependencies=no\n" + String.join("\n", lines) + "\n");
    }

    private String daemon(String arguments) {
        return "[Service]\nExecStart=" + scripts.file("daemon") + " " + arguments;
    }

    private boolean runs(String daemon) throws IOException {
        Path file = dir.resolve(daemon + ".pid");
        String pid = Files.exists(file) ? Files.readString(file).strip() : "";
        return !pid.isEmpty() && Files.exists(Path.of("/proc", pid, "exe"));
    }

    private String systemctl(String... arguments) throws InterruptedException {
        return Command.of(systemctl.toString(), arguments).run(SOON).out().strip();
    }

    private AgentCalls agent(String type) throws IOException {
        Map<String, ResourceAgent> agents = new HashMap<>();
        Files.write(
                scripts.base.resolve(Settings.FILE),
                List.of(
                        "ocf_root = " + dir.resolve("none"),
                        "lsb_directory = " + dir.resolve("init.d"),
                        "systemctl = " + systemctl,
                        "systemd_units = " + units,
                        "systemd_runtime = " + units));
        new ScriptCatalogue(
                        (agent, properties) -> {
                            Scripts.types(properties).forEach(name -> agents.put(name, agent));
                            return () -> {};
                        },
                        scripts.surroundings())
                .close();
        ResourceAgent agent = agents.containsKey(type)
                ? agents.get(type)
                : ((AgentTemplate) agents.get(AgentTemplate.templateOf(type).orElseThrow())).instance(type);
        return new AgentCalls(agent, Map.of(), SOON);
    }

    /** Shaped like Debian's {@code postgresql.service}. Its instance needs two seconds to stop. */
    private AgentCalls umbrella(String program, String... instance) throws IOException {
        unit("db.service", "Wants=db@main.service", "[Service]", "Type=oneshot", "RemainAfterExit=yes", program);
        unit("db@.service", "PartOf=db.service", "Before=db.service", String.join("\n", instance));
        return agent("systemd:db");
    }

    @Test
    void aUnitIsStoppedWhenItsPartsAre() throws Exception {
        AgentCalls db = umbrella("ExecStart=/bin/true", daemon("main"), "ExecStop=/bin/sleep 2");
        assertThat(db.start().status()).isEqualTo(Status.OK);
        await().atMost(SOON).until(() -> runs("main"));

        assertThat(db.stop().status()).isEqualTo(Status.OK);
        assertThat(runs("main")).isFalse();
        assertThat(db.probe().status()).isEqualTo(Status.NOT_RUNNING);

        systemctl("start", "db@main.service");
        await().atMost(SOON).until(() -> runs("main"));
        assertThat(db.probe().reason()).contains("db@main.service, a part of db.service, is active");
        assertThat(db.stop().status()).isEqualTo(Status.OK);
        assertThat(runs("main")).isFalse();
    }

    @Test
    void aUnitFailsWhenItsPartDoes() throws Exception {
        AgentCalls db = umbrella("ExecStart=/bin/true", daemon("main"));
        for (String signal : List.of("KILL", "TERM")) {
            assertThat(db.start().status()).isEqualTo(Status.OK);
            assertThat(db.monitor().status()).isEqualTo(Status.OK);

            systemctl("kill", "--signal=" + signal, "db@main.service");
            await().atMost(SOON)
                    .until(() -> !systemctl("is-active", "db@main.service").equals("active"));

            assertThat(db.monitor().status()).as(signal).isEqualTo(Status.GENERIC_ERROR);
        }
    }

    @Test
    void aPartThatCannotStartIsOptionalOnlyForAUnitWithItsOwnProgram() throws Exception {
        String[] broken = {"[Service]", "Type=forking", "ExecStart=/bin/false"};
        AgentCalls db = umbrella("ExecStart=/bin/true", broken);
        assertThat(db.start().reason()).contains("db@main.service, a part of db.service, is failed");
        assertThat(db.stop().status()).isEqualTo(Status.OK);

        db = umbrella("ExecStart=/bin/echo", broken);
        assertThat(db.start().status()).isEqualTo(Status.OK);
        assertThat(db.monitor().status()).isEqualTo(Status.OK);
    }

    /** Queues the start of {@code db.service} behind a unit that waits for {@link #finishDependency}. */
    private void queueStart() throws Exception {
        Path wait = scripts.write("wait", "until [ -e " + dir + "/go ]; do sleep 0.05; done\n");
        unit("slow.service", "[Service]", "Type=oneshot", "RemainAfterExit=yes", "ExecStart=" + wait);
        unit("db.service", "Wants=slow.service", "After=slow.service", daemon("db"));
        systemctl("start", "--no-block", "db.service");
        assertThat(systemctl("list-jobs")).containsPattern("db.service +start +waiting");
    }

    private void finishDependency() throws Exception {
        Files.createFile(dir.resolve("go"));
        await().atMost(SOON).until(() -> !systemctl("list-jobs").contains(".service"));
    }

    /** Like Debian's init scripts on a machine with systemd, except that it stops only what is active. */
    private void initScript() throws IOException {
        Path script = Files.writeString(
                dir.resolve("init.d/db"),
                "#!/bin/sh\ns=" + systemctl + "\ncase $1 in status) $s is-active db;;"
                        + " stop) ! $s is-active db || $s stop db;; *) $s $1 db;; esac\n");
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"systemd:db", "lsb:db"})
    void stopCancelsAQueuedStart(String type) throws Exception {
        initScript();
        queueStart();

        assertThat(agent(type).stop().status()).isEqualTo(Status.OK);

        finishDependency();
        assertThat(systemctl("is-active", "db.service")).isEqualTo("inactive");
        assertThat(dir.resolve("db.pid")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"systemd:db", "lsb:db"})
    void aUnitWithAQueuedStartIsNotReportedAsStopped(String type) throws Exception {
        initScript();
        queueStart();
        AgentCalls db = agent(type).within(SHORT);

        for (Result result : List.of(db.probe(), db.monitor())) {
            assertThat(result.status()).isEqualTo(Status.GENERIC_ERROR);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"systemd:db", "lsb:db"})
    void aUnitThatWaitsForItsRestartHasFailedAndCanBeStopped(String type) throws Exception {
        initScript();
        unit("db.service", "[Service]", "ExecStart=/bin/false", "Restart=always", "RestartSec=1h");
        systemctl("start", "db.service");
        await().atMost(SOON).until(() -> systemctl("show", "db.service").contains("SubState=auto-restart"));

        assertThat(agent(type).within(SHORT).probe().status()).isEqualTo(Status.GENERIC_ERROR);
        assertThat(agent(type).stop().status()).isEqualTo(Status.OK);
        assertThat(systemctl("show", "db.service")).doesNotContain("SubState=auto-restart");
    }

    @ParameterizedTest
    @ValueSource(strings = {"SendSIGKILL=no", "KillMode=none", "KillMode=process\nSendSIGKILL=no"})
    void stopFailsWhileTheDaemonSurvives(String setting) throws Exception {
        unit("db.service", daemon("db ignore-term"), "TimeoutStopSec=100ms", setting);
        AgentCalls db = agent("systemd:db");
        assertThat(db.start().status()).isEqualTo(Status.OK);
        await().atMost(SOON).until(() -> runs("db"));
        String pid = Files.readString(dir.resolve("db.pid")).strip();
        await().atMost(SOON)
                .until(() -> Files.readString(Path.of("/proc", pid, "comm")).startsWith("sleep"));

        Result stop = db.within(Duration.ofSeconds(4)).stop();

        assertThat(runs("db")).isTrue();
        assertThat(stop.status()).isEqualTo(Status.GENERIC_ERROR);
        assertThat(db.within(SHORT).probe().status()).isEqualTo(Status.GENERIC_ERROR);

        ProcessHandle.of(Long.parseLong(pid)).orElseThrow().destroyForcibly();
        assertThat(db.stop().status()).isEqualTo(Status.OK);
    }

    @Test
    void childrenThatTheUnitIsMeantToLeaveDoNotFailTheStop() throws Exception {
        Path parent = scripts.write("parent", scripts.file("daemon") + " session & exec sleep 600\n");
        unit("ssh.service", "[Service]", "ExecStart=" + parent, "KillMode=process");
        AgentCalls ssh = agent("systemd:ssh");
        assertThat(ssh.start().status()).isEqualTo(Status.OK);
        await().atMost(SOON).until(() -> runs("session"));

        assertThat(ssh.stop().status()).isEqualTo(Status.OK);
        assertThat(ssh.probe().status()).isEqualTo(Status.NOT_RUNNING);
        assertThat(runs("session")).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "systemd:db.service, db.service, db",
        "service:db, db.service, db",
        "systemd:db@a, db@.service, db@a",
        "service:db@a.service, db@.service, db@a"
    })
    void runsAServiceByEachOfItsNames(String type, String file, String name) throws Exception {
        unit(file, daemon("%N"));
        AgentCalls db = agent(type);

        assertThat(db.probe().status()).isEqualTo(Status.NOT_RUNNING);
        assertThat(db.start().status()).isEqualTo(Status.OK);
        await().atMost(SOON).until(() -> runs(name));
        assertThat(db.monitor().status()).isEqualTo(Status.OK);
        assertThat(db.stop().status()).isEqualTo(Status.OK);
        assertThat(runs(name)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "db.socket, [Socket], ListenStream=%t/db.sock",
        "db.timer, [Timer], OnActiveSec=1h",
        "d\\x2db.path, [Path], PathExists=%t/trigger"
    })
    void stoppingATriggerAlsoStopsItsService(String name, String section, String setting) throws Exception {
        String service = name.replaceFirst("[a-z]+$", "service");
        unit(service, daemon("db"));
        unit(name, section, setting);
        AgentCalls trigger = agent("systemd:" + name);
        assertThat(trigger.start().status()).isEqualTo(Status.OK);
        assertThat(systemctl("is-active", name)).isEqualTo("active");
        systemctl("start", service);
        await().atMost(SOON).until(() -> runs("db"));

        assertThat(trigger.stop().status()).isEqualTo(Status.OK);

        assertThat(systemctl("is-active", name)).isEqualTo("inactive");
        assertThat(runs("db")).isFalse();
    }

    @Test
    void nothingStartsAServiceAgainAfterItsStop() throws Exception {
        unit("db.service", daemon("db"));
        unit("db.path", "[Path]", "PathExists=" + dir.resolve("trigger"));
        systemctl("start", "db.path");
        AgentCalls service = agent("systemd:db");
        assertThat(service.start().status()).isEqualTo(Status.OK);

        assertThat(service.stop().status()).isEqualTo(Status.OK);

        assertThat(systemctl("is-active", "db.path")).isEqualTo("inactive");
        assertThat(runs("db")).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "systemd:db, Wants=db.service, remove the dependency of boot.target on it",
        "systemd:db, Wants=app.service, remove the dependency of app.service on it",
        "systemd:db, Wants=db.timer, remove the dependency of db.timer on it",
        "systemd:alias, Wants=db.service, 'through boot.target, regardless'",
        "systemd:db, Wants=alias.service, 'through boot.target, regardless'",
        "systemd:db, After=db.service app.service db.timer, ''"
    })
    void validationReportsAUnitThatStartsAtBootWithoutBeingEnabled(String type, String dependency, String reason)
            throws Exception {
        unit("boot.target", dependency);
        Files.createSymbolicLink(units.resolve("default.target"), Path.of("boot.target"));
        unit("db.service", daemon("db"));
        Files.createSymbolicLink(units.resolve("alias.service"), Path.of("db.service"));
        unit("app.service", "Requires=db.service", daemon("app"));
        unit("db.timer", "[Timer]", "OnActiveSec=1h");
        // As on a real machine, the active default target keeps the units that it names loaded.
        systemctl("daemon-reload");
        systemctl("start", "default.target");

        Result result = agent(type).validate();

        assertThat(result.status()).isEqualTo(reason.isEmpty() ? Status.OK : Status.GENERIC_ERROR);
        assertThat(result.reason()).contains(reason);
    }

    /** Debian's postgresql.service has such links to its instances. */
    @Test
    void aMaskedUnitStartsNothingAtBoot() throws Exception {
        unit("boot.target", "Wants=all.service");
        Files.createSymbolicLink(units.resolve("default.target"), Path.of("boot.target"));
        Files.createSymbolicLink(units.resolve("all.service"), Path.of("/dev/null"));
        unit("db.service", daemon("db"));
        Path wants = Files.createDirectory(units.resolve("all.service.wants"));
        Files.createSymbolicLink(wants.resolve("db.service"), Path.of("../db.service"));
        systemctl("daemon-reload");
        systemctl("start", "default.target");
        assertThat(systemctl("is-active", "db.service")).isEqualTo("inactive");

        Result result = agent("systemd:db").validate();

        assertThat(result.status()).as(result.reason()).isEqualTo(Status.OK);
    }

    @Test
    void mountsAndUnmounts() throws Exception {
        unit("run-my\\x2ddata.mount", "[Mount]", "What=tmpfs", "Where=/run/my-data", "Type=tmpfs");
        AgentCalls data = agent("systemd:run-my\\x2ddata.mount");

        assertThat(data.start().status()).isEqualTo(Status.OK);
        assertThat(systemd.mounts()).contains(" /run/my-data ");
        assertThat(data.stop().status()).isEqualTo(Status.OK);
        assertThat(systemd.mounts()).doesNotContain(" /run/my-data ");
    }

    @Test
    void unitsAndTheirPartsStopWhileTheNodesOwnUnitIsStopping() throws Exception {
        unit("systole.service", daemon("node"), "ExecStop=/bin/sleep 600", "TimeoutStopSec=600");
        unit("db.service", "Wants=part.service", daemon("db"));
        unit("part.service", "PartOf=db.service", "After=db.service", daemon("part"));
        unit("db.timer", "[Timer]", "OnActiveSec=1h");
        systemctl("start", "systole.service");
        AgentCalls db = agent("systemd:db");
        assertThat(agent("systemd:db.timer").start().status()).isEqualTo(Status.OK);
        assertThat(db.start().status()).isEqualTo(Status.OK);
        await().atMost(SOON).until(() -> runs("db") && runs("part"));
        systemctl("stop", "--no-block", "systole.service");

        assertThat(db.within(Duration.ofSeconds(15)).stop().status()).isEqualTo(Status.OK);

        assertThat(runs("db")).isFalse();
        assertThat(runs("part")).isFalse();
        assertThat(systemctl("is-active", "systole.service")).isEqualTo("deactivating");
    }
}
