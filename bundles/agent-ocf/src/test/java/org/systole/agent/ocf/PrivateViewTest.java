package org.systole.agent.ocf;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.api.agent.ResourceAgent.Result;
import org.systole.api.agent.ResourceAgent.Status;
import org.systole.api.linux.MountTable;
import org.systole.api.linux.ProcessTable;
import org.systole.api.process.Command.Completed;
import org.systole.api.process.CommandRunner;
import org.systole.api.process.Ticker;
import org.systole.support.SkippedValidation;
import org.systole.testkit.AgentCalls;
import org.systole.testkit.NeedsRoot;

class PrivateViewTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @TempDir
    Path dir;

    private Scripts scripts;

    @BeforeEach
    void setUp() throws Exception {
        scripts = new Scripts(dir);
    }

    private Result validate(CommandRunner commands, String body) throws Exception {
        Path script = scripts.writeMarker("Writer");
        Files.writeString(
                script, Files.readString(script).replace("validate-all) ;;", "validate-all) set -e; " + body + ";;"));
        Surroundings surroundings =
                new Surroundings(commands, Ticker.system(), Clock.systemUTC(), Path.of(""), scripts.base);
        OcfAgent agent = new OcfAgent(scripts.script("Writer"), scripts.root, surroundings);
        return new AgentCalls(agent, Map.of("file", dir.resolve("file").toString()), LIMIT).validate();
    }

    @Test
    @NeedsRoot
    void aValidationSeesItsChangesAndTheMachineDoesNot() throws Exception {
        Files.writeString(dir.resolve("file"), "old\n");
        Files.createFile(dir.resolve("file.other"));

        Result result = validate(
                CommandRunner.local(),
                "echo new >> $f; mkdir $f.d; rm $f.other; echo ocf-exit-reason:$(cat $f) >&2; exit 6");

        assertThat(result.status()).as(result.reason()).isEqualTo(Status.NOT_CONFIGURED);
        assertThat(result.reason()).isEqualTo("old new");
        assertThat(dir.resolve("file")).hasContent("old");
        assertThat(dir.resolve("file.d")).doesNotExist();
        assertThat(dir.resolve("file.other")).exists();
    }

    @Test
    @NeedsRoot
    void noProcessOutlivesIt() throws Exception {
        String mark = UUID.randomUUID().toString();

        Result result = validate(CommandRunner.local(), "setsid sh -c 'sleep 60; :' " + mark + " > /dev/null 2>&1 & :");

        assertThat(result.status()).as(result.reason()).isEqualTo(Status.OK);
        ProcessTable table = ProcessTable.local();
        assertThat(table.pids()).noneMatch(pid -> table.commandLine(pid).contains(mark));
    }

    @Test
    @NeedsRoot(programs = "python3")
    void itReachesDaemonsAndKeepsItsTrace() throws Exception {
        try (ServerSocketChannel daemon = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            daemon.bind(UnixDomainSocketAddress.of(dir.resolve("file")));
            Path trace = dir.resolve("trace");
            Path script = scripts.write(
                    "Client",
                    "echo traced >> $OCF_TRACE_FILE; python3 -c 'import socket as s; s.socket(s.AF_UNIX).connect(\""
                            + dir.resolve("file") + "\")'");

            Completed completed = PrivateView.ofThisMachine()
                    .command(script, "validate-all")
                    .environment(Map.of("OCF_TRACE_FILE", trace.toString()))
                    .run(LIMIT);

            assertThat(completed.ok()).as(completed.summary()).isTrue();
            assertThat(trace).hasContent("traced");
        }
    }

    /** The mounts exist only in the namespace of this one command. */
    @Test
    @NeedsRoot
    void otherMountsKeepTheirOwnerAndAreOverlaidOrReadOnly() throws Exception {
        Path script = scripts.write(
                "Mounts",
                "cd " + dir + "; stat -c '%a %u' 'a b'; for f in 'a b/f' 'a b/c/f' x,y/f; do"
                        + " cat \"$f\"; (echo new > \"$f\") 2> /dev/null && echo written; done; exit 0");
        String mounts = "cd " + dir + "; for d in 'a b' 'a b/c' x,y; do mkdir \"$d\";"
                + " mount -t tmpfs -o size=1m,mode=750,uid=7 test \"$d\"; echo old > \"$d/f\"; done;"
                + " \"$@\"; cat 'a b/f' 'a b/c/f' x,y/f";
        StringBuilder table = new StringBuilder(Files.readString(Path.of("/proc/self/mountinfo")));
        for (String point : new String[] {"a\\040b", "a\\040b/c", "x,y"}) {
            table.append("1 1 0:1 / " + dir + "/" + point + " rw - tmpfs test rw\n");
        }

        Completed completed = PrivateView.of(MountTable.parse(table.toString()), "")
                .command(script, "validate-all")
                .behind("unshare", "-m", "sh", "-ec", mounts, "sh")
                .run(LIMIT);

        assertThat(completed.out().lines().skip(1))
                .as(completed.err())
                .containsExactly("750 7", "old", "written", "old", "written", "old", "old", "old", "old");
    }

    @Test
    @NeedsRoot(programs = "setpriv")
    void withoutTheViewTheScriptIsNotRun() throws Exception {
        Result result = validate(CommandRunner.behind("setpriv", "--bounding-set=-sys_admin"), "touch $f");

        assertThat(SkippedValidation.is(result.status().code(), result.reason()))
                .as(result.reason())
                .isTrue();
        assertThat(dir.resolve("file")).doesNotExist();
    }

    @Test
    @NeedsRoot
    void aFullViewIsNoFaultOfTheResource() throws Exception {
        Result result = validate(CommandRunner.local(), "fallocate -l 300M $f");

        assertThat(result.reason()).startsWith("unchecked: ").contains("too large");
    }

    @Test
    void kernelFileSystemsAreReadOnlyAndAutomountsAreLeftOut() {
        MountTable table = MountTable.parse("""
                1 0 8:1 / / rw - ext4 /dev/sda1 rw
                2 1 0:2 / /sys rw - sysfs sysfs rw
                3 1 0:3 / /net rw - autofs auto rw
                """);

        assertThat(PrivateView.of(table, "").fstab().lines())
                .contains("/sys /proc/driver/view/sys none bind,ro")
                .noneMatch(line -> line.contains("/net") || line.contains("lowerdir=/sys"));
    }
}
