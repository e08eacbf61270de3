package org.systole.agent.filesystem;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.api.agent.ResourceAgent.Operation;
import org.systole.api.agent.ResourceAgent.Request;
import org.systole.api.agent.ResourceAgent.Result;
import org.systole.api.agent.ResourceAgent.Status;
import org.systole.api.linux.MountTable;
import org.systole.api.linux.ProcessTable;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.api.process.Command;
import org.systole.api.process.CommandRunner;
import org.systole.api.process.Ticker;
import org.systole.testkit.AgentCalls;
import org.systole.testkit.NeedsRoot;
import org.systole.testkit.ResourceAgentContract;

/** Mounting for real: what is mounted where, and what is refused. */
@NeedsRoot(programs = {"losetup", "mkfs.ext4", "mount", "umount", "blkid", "findfs"})
class FilesystemAgentMountTest implements ResourceAgentContract {
    @TempDir
    Path dir;

    private LoopDisk disk;
    private String device;

    /** Other tests on this machine may copy our mounts into namespaces of theirs; that is not what is tested here. */
    static FilesystemAgent agent() {
        return agent(MountTable::read);
    }

    static FilesystemAgent agent(Supplier<MountTable> mounts) {
        return new FilesystemAgent(new Machine(
                ProcessTable.local(),
                mounts,
                CommandRunner.local(),
                Ticker.system(),
                Path.of("/sys"),
                source -> Optional.empty(),
                new MountRecords(Path.of("target/records"))));
    }

    @BeforeEach
    void setUp() throws Exception {
        disk = new LoopDisk(dir);
        device = disk.make("a");
    }

    @AfterEach
    void tearDown() throws Exception {
        disk.remove();
    }

    @Override
    public AgentCalls calls() {
        return calls(device);
    }

    private AgentCalls calls(String what) {
        return new AgentCalls(
                agent(), Map.of("device", what, "directory", disk.point.toString(), "fstype", "ext4", "options", "rw"));
    }

    @Override
    public boolean runs() {
        return disk.isMounted();
    }

    @Test
    void seesAtAGlanceThatItWasUnmounted() throws Exception {
        calls().start();
        BooleanSupplier sign = agent().signOfLife(new Request(
                Operation.MONITOR,
                new ResourceId("disk"),
                new NodeId("n1"),
                calls().parameters(),
                Duration.ofSeconds(20),
                0,
                false));
        assertThat(sign.getAsBoolean()).isTrue();

        disk.must("umount", disk.point.toString());

        await().atMost(Duration.ofSeconds(30)).until(() -> !sign.getAsBoolean());
    }

    @ParameterizedTest
    @ValueSource(strings = {"-L %1$s", "-L%1$s", "LABEL=%1$s", "-U %2$s", "UUID=%2$s"})
    void findsADiskByItsLabelOrId(String form) throws Exception {
        String id = disk.must("blkid", "-p", "-s", "UUID", "-o", "value", device)
                .out()
                .strip();
        AgentCalls calls = calls(form.formatted(disk.label + "a", id));

        assertThat(calls.start().reason()).isEmpty();
        assertThat(disk.mounts())
                .singleElement()
                .matches(mount -> mount.source().equals(device));
        assertThat(calls.monitor().reason()).isEmpty();
        assertThat(calls.stop().reason()).isEmpty();
        assertThat(runs()).isFalse();
    }

    /** libblkid trusts an entry of its cache for two seconds without reading the device. */
    @Test
    void doesNotMountAnotherDiskThatTookOverTheDeviceName() throws Exception {
        disk.must("losetup", "-d", disk.make("b"));
        String label = "LABEL=" + disk.label + "a";
        await().atMost(LoopDisk.LONG)
                .until(() -> Command.of("findfs", label).run(LoopDisk.LONG).ok());
        disk.must("losetup", "-d", device);
        disk.must("losetup", device, disk.file("b").toString());

        assertThat(calls(label).start().reason()).contains("no disk of this node has " + label);
        assertThat(runs()).isFalse();
    }

    @Test
    void mountsAFileThroughALoopDevice() throws Exception {
        AgentCalls calls = calls(disk.file("b").toString()).with("options", "loop,noatime");
        String loop = disk.make("b");
        disk.must("losetup", "-d", loop);

        assertThat(calls.start().reason()).isEmpty();
        assertThat(calls.start().steps()).extracting(step -> step.what()).contains("already mounted");
        assertThat(calls.monitor().reason()).isEmpty();
        assertThat(calls.stop().reason()).isEmpty();
        assertThat(runs()).isFalse();
    }

    @Test
    void bindsADirectory() throws Exception {
        Path from = Files.createDirectories(disk.dir.resolve("from/below"));
        AgentCalls calls = calls(from.toString()).with("options", "bind").with("fstype", "none");

        assertThat(calls.start().reason()).isEmpty();
        assertThat(calls.monitor().reason()).isEmpty();
        assertThat(calls.monitor(10).reason()).isEmpty();
        assertThat(calls.with("device", from.getParent().toString()).monitor().status())
                .isEqualTo(Status.NOT_RUNNING);
        assertThat(calls.stop().reason()).isEmpty();
        assertThat(runs()).isFalse();
    }

    @Test
    void mountsWhatIsOnNoDisk() throws Exception {
        AgentCalls calls = calls("scratch").with("fstype", "tmpfs").with("options", "size=1m");

        assertThat(calls.start().reason()).isEmpty();
        assertThat(calls.monitor(20).reason()).isEmpty();
        assertThat(calls.stop().reason()).isEmpty();
        assertThat(calls.monitor().status()).isEqualTo(Status.NOT_RUNNING);
    }

    @Test
    void followsLinksToTheMountPoint() throws Exception {
        Files.createSymbolicLink(disk.dir.resolve("link"), disk.dir);
        AgentCalls calls = calls().with("directory", disk.dir.resolve("link") + "//mount point/");

        assertThat(calls.probe().status()).isEqualTo(Status.NOT_RUNNING);
        assertThat(calls.start().reason()).isEmpty();
        assertThat(calls.start().reason()).isEmpty();
        assertThat(calls.monitor().reason()).isEmpty();
        assertThat(calls.stop().reason()).isEmpty();
        assertThat(runs()).isFalse();
    }

    @Test
    void createsAMissingMountPointBehindALink() throws Exception {
        Path link = Files.createSymbolicLink(disk.dir.resolve("link"), disk.point);
        AgentCalls calls = calls().with("directory", link + "/new/share");

        assertThat(calls.start().reason()).isEmpty();
        assertThat(disk.mounts()).extracting(mount -> mount.point()).containsExactly(disk.point + "/new/share");
        assertThat(calls.stop().reason()).isEmpty();
        assertThat(disk.mounts()).isEmpty();
    }

    @Test
    void refusesADiskThatThisNodeHasMountedElsewhere() throws Exception {
        Path elsewhere = Files.createDirectory(disk.dir.resolve("elsewhere"));
        disk.must("mount", device, elsewhere.toString());

        assertThat(calls().start().reason()).contains("already mounted on this node", elsewhere.toString());
        assertThat(calls().probe().status()).isEqualTo(Status.GENERIC_ERROR);
        assertThat(calls().probe().reason()).contains("but on " + elsewhere);
        assertThat(calls().stop().reason()).isEmpty();
        assertThat(disk.mounts()).isEmpty();
    }

    @Test
    void leavesAloneWhatElseIsMountedThere() throws Exception {
        String other = disk.make("b");
        disk.must("mount", other, disk.point.toString());

        assertThat(calls().start().reason()).contains("something else is mounted", other);
        assertThat(calls().probe().status()).isEqualTo(Status.NOT_RUNNING);
        assertThat(calls().stop().reason()).isEmpty();
        assertThat(disk.mounts()).hasSize(1);
    }

    @Test
    void seesWhatIsMountedOverIt() throws Exception {
        calls().start();
        disk.must("mount", "-t", "tmpfs", "over", disk.point.toString());

        assertThat(calls().monitor().reason()).contains("over is mounted over it");
        assertThat(calls().stop().reason()).isEmpty();
        assertThat(disk.mounts()).isEmpty();
    }

    @Test
    void acceptsTheUnmountModeOfNewerScripts() throws Exception {
        AgentCalls moving = calls().with("force_unmount", "move");

        assertThat(moving.start().reason()).isEmpty();
        assertThat(moving.stop().reason()).isEmpty();
        assertThat(disk.mounts()).isEmpty();
    }

    @Test
    void seesADiskThatBecameReadOnly() throws Exception {
        calls().start();
        disk.must("mount", "-o", "remount,ro", disk.point.toString());
        assertThat(calls().monitor().status()).as("after an operator's remount").isEqualTo(Status.DEGRADED);

        // This leaves only the superblock read-only, as an error does.
        disk.must("mount", "-o", "remount,bind,rw", disk.point.toString());
        assertThat(calls().with("check_read_only", "false").monitor().reason()).isEmpty();

        assertThat(calls().monitor().status()).isEqualTo(Status.GENERIC_ERROR);
        assertThat(calls().monitor().reason()).contains("read-only");
        assertThat(calls().with("options", "ro").monitor().reason()).isEmpty();
        assertThat(calls().with("fstype", "lustre").monitor().reason()).isEmpty();
    }

    @Test
    void readsAndWritesWhenAskedToLookDeeper() throws Exception {
        calls().start();

        assertThat(calls().monitor(10).reason()).isEmpty();
        Result deep = calls().monitor(20);
        assertThat(deep.status()).as(deep.reason()).isEqualTo(Status.OK);
        try (var files = Files.list(disk.point)) {
            assertThat(files.map(file -> file.getFileName().toString())).containsExactly("lost+found");
        }
    }

    @Test
    void saysThatTheDiskIsFullAndLeavesNoFile() throws Exception {
        calls().start();
        Path fill = disk.point.resolve("fill");
        Command.of("dd", "if=/dev/zero", "of=" + fill, "bs=1k").run(LoopDisk.LONG);

        Result deep = calls().monitor(20);

        assertThat(deep.status()).as("a restart frees no space").isEqualTo(Status.DEGRADED);
        assertThat(deep.reason()).contains("is full", "free some space");
        assertThat(calls().run(Operation.MONITOR, 20, true).status()).isEqualTo(Status.OK);
        try (var files = Files.list(disk.point)) {
            assertThat(files.map(file -> file.getFileName().toString()))
                    .containsExactlyInAnyOrder("fill", "lost+found");
        }
    }

    @Test
    void saysWhatItWasToldWhenTheKernelDoesNotMount() throws Exception {
        Result wrong = calls().with("options", "nonsense").start();
        assertThat(wrong.reason()).contains("fstype=ext4", "options=nonsense", "check both");
        Result directory = calls().with("device", disk.dir.toString()).start();
        assertThat(directory.status()).isEqualTo(Status.INVALID_PARAMETER);
        assertThat(directory.reason()).contains("device=" + disk.dir, "is a directory", "options=bind");
        assertThat(disk.isMounted()).isFalse();
    }

    @Test
    void stopsWhenTheDeviceIsGone() throws Exception {
        Path link = Files.createSymbolicLink(disk.dir.resolve("device"), Path.of(device));
        AgentCalls calls = calls(link.toString()).with("device", "/dev/../" + link);
        assertThat(calls.start().reason()).isEmpty();
        Files.delete(link);

        assertThat(calls.monitor().status()).isEqualTo(Status.GENERIC_ERROR);
        assertThat(calls.monitor().reason()).contains("is missing on this node", "is mounted on");
        assertThat(calls.stop().reason()).isEmpty();
        assertThat(runs()).isFalse();
        assertThat(calls.monitor().status()).isEqualTo(Status.NOT_RUNNING);
    }

    /** The kernel itself waits for a sign of life of the other before it refuses: eleven seconds. */
    @Test
    void refusesADiskThatALiveOtherHas() throws Exception {
        String one = disk.make("m", "-O", "mmp", "-E", "mmp_update_interval=1");
        String sameDisk = disk.must("losetup", "-f", "--show", disk.file("m").toString())
                .out()
                .strip();
        disk.loops.add(sameDisk);
        Path elsewhere = Files.createDirectory(disk.dir.resolve("elsewhere"));
        disk.must("mount", one, elsewhere.toString());

        Result refused = calls(sameDisk).start();

        assertThat(refused.status()).isEqualTo(Status.GENERIC_ERROR);
        assertThat(refused.reason())
                .contains("in use elsewhere", "mmp_node_name", one.substring("/dev/".length()), "let only the cluster");
        assertThat(disk.mounts()).hasSize(1);
        disk.must("umount", elsewhere.toString());
        assertThat(calls(sameDisk).start().reason()).isEmpty();
    }

    @Test
    void checksTheDiskFirstWhenAskedTo() throws Exception {
        assertThat(calls().with("run_fsck", "force").start().steps())
                .extracting(step -> step.what())
                .contains("check");
    }

    @Test
    void saysClearlyWhatIsMissing() throws Exception {
        Path file = Files.createFile(disk.dir.resolve("file"));

        assertThat(calls("/dev/no-such-disk").start().status()).isEqualTo(Status.NOT_INSTALLED);
        assertThat(calls("/dev/no-such-disk").start().reason())
                .contains("device=/dev/no-such-disk", "is missing on this node");
        assertThat(calls("/dev/null").start().reason()).contains("not a block device");
        assertThat(calls("-L no-such-label").start().reason()).contains("no disk of this node has LABEL=no-such-label");
        assertThat(calls().with("directory", file + "/none").start().reason())
                .contains("cannot be created", "Not a directory");
        assertThat(calls().with("directory", file.toString()).start().reason())
                .contains("is not a directory", "another file has that name")
                .doesNotContain("mkdir");
        assertThat(calls().with("fstype", "zfs9").start().status()).isEqualTo(Status.NOT_INSTALLED);
        assertThat(calls().with("fstype", "zfs9").start().reason()).contains("fstype=zfs9", "unknown to the kernel");
        assertThat(calls().with("fstype", "xfs").start().reason())
                .contains("could not be mounted")
                .doesNotContain("dmesg");
        assertThat(calls().with("options", "no_such_option").start().reason()).contains("could not be mounted");
        assertThat(disk.mounts()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"device, ''", "device, -x foo", "device, sda1", "directory, ''", "directory, mnt"})
    void isUnmountedByWhatIsKnownOfIt(String name, String value) throws Exception {
        AgentCalls mistyped = calls().with(name, value);
        assertThat(mistyped.start().status()).isIn(Status.NOT_CONFIGURED, Status.INVALID_PARAMETER);
        assertThat(mistyped.stop().reason()).isEmpty();
        assertThat(mistyped.probe().status()).isEqualTo(Status.NOT_RUNNING);

        assertThat(calls().start().reason()).isEmpty();
        assertThat(mistyped.probe().status()).isIn(Status.NOT_CONFIGURED, Status.INVALID_PARAMETER);
        assertThat(mistyped.stop().reason()).isEmpty();
        assertThat(runs()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"fstype, a b", "run_fsck, perhaps", "san_paths, many", "fast_stop, later", "force_unmount, often"})
    void isWatchedAndUnmountedWhateverAValueItDoesNotNeedIs(String name, String value) throws Exception {
        assertThat(calls().start().reason()).isEmpty();
        AgentCalls mistyped = calls().with(name, value);

        assertThat(mistyped.probe().status()).isEqualTo(Status.OK);
        assertThat(mistyped.monitor().reason()).isEmpty();
        assertThat(mistyped.stop().reason()).isEmpty();
        assertThat(runs()).isFalse();
    }

    @Test
    void doesNotCallStoppedWhatNothingIsKnownOf() throws Exception {
        assertThat(calls().without("device").without("directory").stop().status())
                .isEqualTo(Status.NOT_CONFIGURED);
    }
}
