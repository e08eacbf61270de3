package org.systole.agent.filesystem;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.api.agent.ResourceAgent.Operation;
import org.systole.api.agent.ResourceAgent.Parameter;
import org.systole.api.agent.ResourceAgent.Request;
import org.systole.api.agent.ResourceAgent.Result;
import org.systole.api.agent.ResourceAgent.Status;
import org.systole.api.agent.Steps;
import org.systole.api.linux.MountTable;
import org.systole.api.linux.ProcessTable;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.api.process.Command;
import org.systole.api.process.Deadline;
import org.systole.api.process.Ticker;
import org.systole.testkit.AgentCalls;

/** Decisions and refusals, with mounts and programs that a test makes up. Needs no root. */
class FilesystemAgentTest {
    private static final String ROOT = "21 1 8:1 / / rw - ext4 /dev/sda1 rw\n";

    @TempDir
    Path records;

    private final List<String> ran = new ArrayList<>();

    private AgentCalls calls(String mountinfo, String device, String fstype) {
        Machine machine = machine(
                () -> MountTable.parse(ROOT + mountinfo),
                command -> new Command.Completed(command.words(), 0, "", "", false, Duration.ZERO));
        return calls(machine, device, fstype);
    }

    private static AgentCalls calls(Machine machine, String device, String fstype) {
        return new AgentCalls(
                new FilesystemAgent(machine), Map.of("device", device, "directory", "/mnt", "fstype", fstype));
    }

    private Machine machine(Supplier<MountTable> mounts, Function<Command, Command.Completed> answers) {
        return new Machine(
                ProcessTable.local(),
                mounts,
                (command, limit) -> {
                    ran.add(command.toString());
                    return answers.apply(command);
                },
                Ticker.system(),
                Path.of("/sys"),
                source -> Optional.empty(),
                new MountRecords(records),
                program -> true);
    }

    @Test
    void onlyTheValidationOfThisHostNeedsTheDevice() throws Exception {
        Machine machine = machine(
                () -> MountTable.parse(ROOT),
                command -> new Command.Completed(
                        command.words(), command.words().contains("findfs") ? 1 : 0, "", "", false, Duration.ZERO));
        for (String device : List.of("/dev/absent", "LABEL=absent")) {
            AgentCalls calls = calls(machine, device, "ext4");
            assertThat(calls.validate().status()).isEqualTo(Status.OK);
            assertThat(calls.run(Operation.VALIDATE, 10, false)).satisfies(result -> {
                assertThat(result.status()).isEqualTo(Status.NOT_INSTALLED);
                assertThat(result.reason()).contains("device=" + device);
            });
        }
        assertThat(calls(machine, "server:/export", "nfs")
                        .run(Operation.VALIDATE, 10, false)
                        .status())
                .isEqualTo(Status.OK);
    }

    @ParameterizedTest
    @CsvSource({
        "server:/export, nfs, '', mount.nfs",
        "server:/export, nfs4, ro, mount.nfs4",
        "'[2001:db8::1]:/export', auto, '', mount.nfs",
        "server:volume, glusterfs, '', mount.glusterfs",
        "//server/share, cifs, credentials=/etc/share, mount.cifs",
        "//192.0.2.1/share, cifs, password=hunter2, mount.cifs",
        "//192.0.2.1/share, auto, pass=hunter2, mount.cifs",
        "server:/export, nfs4, addr=192.0.2.1,",
        "//192.0.2.1/share, cifs, guest,",
        "none, tmpfs, '',"
    })
    void onlyTheValidationOfThisHostNeedsTheMountHelper(String device, String fstype, String options, String helper)
            throws Exception {
        AgentCalls calls = new AgentCalls(
                new FilesystemAgent(withoutMountHelpers()),
                Map.of("device", device, "directory", "/mnt", "fstype", fstype, "options", options));

        assertThat(calls.validate().status()).isEqualTo(Status.OK);
        Result result = calls.run(Operation.VALIDATE, 10, false);
        assertThat(result.status()).isEqualTo(helper == null ? Status.OK : Status.NOT_INSTALLED);
        assertThat(result.reason()).contains(helper == null ? "" : "needs " + helper + ",");
    }

    private Machine withoutMountHelpers() {
        return new Machine(
                ProcessTable.local(),
                () -> MountTable.parse(ROOT),
                (command, limit) -> fail("it ran " + command),
                Ticker.system(),
                Path.of("/sys"),
                source -> Optional.empty(),
                new MountRecords(records),
                "mount"::equals);
    }

    @Test
    void aCifsPasswordIsNotPassedAsAnArgumentIfTheHelperIsMissing() throws Exception {
        String directory = records.resolve("share").toString();
        Map<String, String> parameters =
                Map.of("device", "//192.0.2.1/share", "directory", directory, "options", "password=hunter2");

        Result result = new AgentCalls(new FilesystemAgent(withoutMountHelpers()), parameters).start();

        assertThat(result.status()).isEqualTo(Status.NOT_INSTALLED);
        assertThat(result.reason()).contains("needs mount.cifs");
    }

    @ParameterizedTest
    @CsvSource({
        "cifs, 'username=app,password=hunter2,ro'",
        "auto, 'username=app,pass=hunter2,ro'",
        "smb3, 'password=old,username=app,password=hunter2,ro'"
    })
    void aCifsPasswordReachesTheHelperThroughTheEnvironment(String fstype, String configured) throws Exception {
        Machine machine = machine(
                () -> MountTable.parse(ROOT),
                command -> new Command.Completed(command.words(), 0, "", "", false, Duration.ZERO));
        Duration limit = Duration.ofMinutes(1);
        Map<String, String> parameters = Map.of("device", "//192.0.2.1/share", "fstype", fstype, "options", configured);
        Settings settings = new Settings(
                new Request(Operation.START, new ResourceId("fs"), new NodeId("n1"), parameters, limit, 0, false));
        Call call = new Call(machine, settings, Deadline.in(limit, Ticker.system()), new Steps(Ticker.system()));
        List<String> options = settings.options();

        Command mount = NetworkMountProgram.movePassword(call, Command.of("printenv", "PASSWD"), options);

        assertThat(String.join(",", options)).isEqualTo("username=app,ro");
        assertThat(mount.run(limit).out().strip()).isEqualTo("hunter2");
    }

    @Test
    void knowsANetworkFileSystemByItsName() throws Exception {
        String mounts = "40 21 0:50 / /mnt rw - nfs4 server:/export rw,vers=4.2\n";

        assertThat(calls(mounts, "server:/export/", "nfs").monitor().status()).isEqualTo(Status.OK);
        assertThat(calls(mounts, "server:/other", "nfs").monitor().status()).isEqualTo(Status.NOT_RUNNING);
        assertThat(calls("", "server:/export", "nfs").monitor().status()).isEqualTo(Status.NOT_RUNNING);
    }

    /** There is no NFS in the kernel of the test machines. */
    @Test
    void unmountsANetworkFileSystemByForceWhenItsServerIsGone() throws Exception {
        AtomicReference<String> mounts =
                new AtomicReference<>(ROOT + "40 21 0:50 / /mnt rw - nfs4 server:/export rw,vers=4.2\n");
        Machine machine = machine(() -> MountTable.parse(mounts.get()), command -> {
            boolean force = command.words().contains("-f");
            mounts.updateAndGet(now -> force ? ROOT : now);
            return new Command.Completed(
                    command.words(), force ? 0 : 32, "", force ? "" : "device is busy", false, Duration.ZERO);
        });

        Result result = calls(machine, "server:/export", "nfs").stop();

        assertThat(result.reason()).isEmpty();
        assertThat(ran).startsWith("umount /mnt").endsWith("umount -f /mnt");
    }

    @Test
    void runsAClonedNetworkFileSystemWhoseNameTheMountHelperRewrites() throws Exception {
        AtomicReference<String> mounts = new AtomicReference<>(ROOT);
        Machine machine = machine(() -> MountTable.parse(mounts.get()), command -> {
            boolean mounting = command.words().get(0).equals("mount");
            mounts.set(ROOT + (mounting ? "40 21 0:50 / /mnt rw - nfs4 server:/real/export rw\n" : ""));
            return new Command.Completed(command.words(), 0, "", "", false, Duration.ZERO);
        });
        AgentCalls calls = calls(machine, "server:/link", "").cloned();

        assertThat(calls.start().reason()).isEmpty();
        assertThat(calls.monitor().status()).isEqualTo(Status.OK);
        assertThat(calls.stop().reason()).isEmpty();
        assertThat(mounts).hasValue(ROOT);
    }

    @Test
    void neverUnmountsTheSystemsOwnFileSystems() throws Exception {
        Result result = calls("", "/dev/sda1", "ext4").stop();

        assertThat(result.status()).isEqualTo(Status.OK);
        assertThat(ran).isEmpty();
    }

    @Test
    void doesNotBelieveAMountThatMountedSomethingElse() throws Exception {
        Result result = calls("", "server:/export", "").start();

        assertThat(ran).containsExactly("mount server:/export /mnt");
        assertThat(result.reason()).contains("mount reported success, but");
    }

    @ParameterizedTest
    @CsvSource({
        "directory, mnt/x, is a relative path",
        "directory, /, is the root",
        "device, -x foo, is neither -L",
        "device, dev/sda9, is a relative path",
        "device, sda1, is a relative path",
        "device, ../disk.img, is a relative path",
        "fstype, a b, is not a valid file system type",
        "run_fsck, maybe, is invalid; use auto",
        "san_paths, many, is invalid; use off",
        "fast_stop, later, neither true nor false",
        "force_unmount, often, neither true nor false",
        "force_clones, often, neither true nor false",
        "term_signals, TERM GENTLE, not a list of signals",
        "kill_signals, -1, not a list of signals",
        "signal_delay, soon, not a number of seconds"
    })
    void refusesAValueThatMakesNoSenseAndNamesIt(String name, String value, String why) throws Exception {
        AgentCalls calls = calls("", "/dev/sda9", "ext4").with(name, value);

        assertThat(calls.start().status()).isEqualTo(Status.INVALID_PARAMETER);
        assertThat(calls.start().reason()).contains(name + "=" + value, "resource_under_test", why);
        assertThat(ran).isEmpty();
    }

    @Test
    void readsDeviceNumbersAsTheKernelWritesThem() {
        assertThat(BlockDevice.number(Path.of("/dev/null"))).isEmpty();
        assertThat(BlockDevice.number(Path.of("/dev/no-such"))).isEmpty();
    }

    @Test
    void watchesPathsByDefaultOnlyUnderTheFoundingName() {
        assertThat(new FilesystemAgent().metadata().parameters())
                .filteredOn(parameter -> parameter.name().equals("san_paths"))
                .extracting(Parameter::defaultValue)
                .containsExactly("off");
        assertThat(new WatchedFilesystemAgent().metadata().parameters())
                .filteredOn(parameter -> parameter.name().equals("san_paths"))
                .extracting(Parameter::defaultValue)
                .containsExactly("auto");
    }
}
