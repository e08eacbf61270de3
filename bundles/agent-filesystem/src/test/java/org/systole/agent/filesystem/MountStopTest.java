package org.systole.agent.filesystem;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.api.agent.ResourceAgent;
import org.systole.api.agent.ResourceAgent.Result;
import org.systole.api.agent.ResourceAgent.Status;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.testkit.AgentCalls;
import org.systole.testkit.NeedsRoot;

/** A stop succeeds only when the resource is unmounted, and leaves other mounts and processes alone. */
@NeedsRoot(programs = {"losetup", "mkfs.ext4", "mount", "umount", "unshare", "nsenter"})
class MountStopTest {
    private static final Duration SHORT = Duration.ofMillis(600);

    @TempDir
    Path dir;

    private LoopDisk disk;
    private MountNamespace node;
    private String device;

    @BeforeEach
    void setUp() throws Exception {
        disk = new LoopDisk(dir);
        device = disk.make("a");
        node = new MountNamespace(disk);
    }

    @AfterEach
    void tearDown() throws Exception {
        disk.remove();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/home", "/var", "/tmp", "/root"})
    void unmountsADirectoryOfTheSystem(String directory) throws Exception {
        var before = node.table();
        AgentCalls calls = node.calls(device, directory);
        // The machine may have a file system of its own there, over which the agent would not mount.
        node.shell("mount $1 $2", device, directory);
        assertThat(calls.probe().status()).isEqualTo(Status.OK);

        assertThat(calls.stop().reason()).isEmpty();

        assertThat(node.table()).isEqualTo(before);
    }

    @Test
    void sparesProcessesThatUseTheSamePathOnAnotherFileSystem() throws Exception {
        Process underneath = node.process("cd \"$1\"", disk.point);
        Process outside = disk.hold("sh", "-c", "cd \"$0\"; echo ready; exec cat", disk.point.toString());
        AgentCalls calls = node.calls(device, disk.point);
        assertThat(calls.start().reason()).isEmpty();
        Process holder = node.process("cd \"$1\"", disk.point);

        assertThat(calls.stop().reason()).isEmpty();

        assertThat(holder.waitFor(20, TimeUnit.SECONDS)).isTrue();
        assertThat(underneath.isAlive()).isTrue();
        assertThat(outside.isAlive()).isTrue();
    }

    @Test
    void endsAHolderInANamespaceToWhichTheMountPropagated() throws Exception {
        node.shell("mount --make-rshared /");
        AgentCalls calls = node.calls(device, disk.point).within(Duration.ofSeconds(10));
        assertThat(calls.start().reason()).isEmpty();
        Process service = node.process(
                "exec unshare -m --propagation slave sh -c 'exec 3> \"$0/file\"; echo ready; exec cat' \"$1\"",
                disk.point);

        assertThat(calls.stop().reason()).isEmpty();

        assertThat(service.waitFor(20, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void leavesTheMountsUnderneathAlone() throws Exception {
        node.shell("mount -t tmpfs under \"$1\"; mkdir \"$1/x\"; mount -t tmpfs hidden \"$1/x\"", disk.point);
        var before = node.table();
        node.shell("mount $2 \"$1\"; mount -t tmpfs over \"$1\"; mount $2 \"$1\"", disk.point, device);

        assertThat(node.calls(device, disk.point).stop().reason()).isEmpty();

        assertThat(node.table()).isEqualTo(before);
    }

    @Test
    void failsRatherThanUnmountWhatHidesIt() throws Exception {
        Path inner = disk.point.resolve("inner");
        node.shell("mkdir \"$1\"; mount $2 \"$1\"", inner, device);
        node.shell("mount -t tmpfs over \"$1\"; mkdir \"$2\"; mount -t tmpfs other \"$2\"", disk.point, inner);
        var before = node.table();

        Result result = node.calls(device, inner).stop();

        assertThat(result.status()).isEqualTo(Status.GENERIC_ERROR);
        assertThat(node.table()).isEqualTo(before);
    }

    @Test
    void unmountsABindMountOfItsDiskAtHome() throws Exception {
        AgentCalls calls = node.calls(device, disk.point);
        assertThat(calls.start().reason()).isEmpty();
        node.shell("mount --bind \"$1\" /home", disk.point);

        assertThat(calls.stop().reason()).isEmpty();

        assertThat(node.mountPointsOf(device)).isEmpty();
    }

    @Test
    void leavesADiskOfTheSystemAloneAndKeepsTheResourceFromStartingAnywhere() throws Exception {
        node.shell("mount $1 /home; mkdir $2; mount --bind /home $2", device, disk.dir.resolve("bound"));
        var before = node.table();
        AgentCalls calls = node.calls(device, disk.point);

        assertThat(calls.probe().status()).isEqualTo(Status.NOT_CONFIGURED);
        assertThat(calls.stop().status()).isEqualTo(Status.OK);
        assertThat(node.table()).isEqualTo(before);

        node.shell("mount $1 \"$2\"", device, disk.point);
        assertThat(calls.stop().reason()).contains("still mounted on /home");
        assertThat(node.table()).isEqualTo(before);
    }

    @Test
    void doesNotGuessWhoseHomeItIsWhenItsDeviceIsMissing() throws Exception {
        node.shell("mount $1 /home", device);

        Result result = node.calls("/dev/no-such-disk", "/home").stop();

        assertThat(result.status()).isEqualTo(Status.GENERIC_ERROR);
        assertThat(node.mountPointsOf(device)).containsExactly("/home");
    }

    @Test
    void leavesAnotherKindOfFileSystemAloneWhenItsDeviceIsMissing() throws Exception {
        node.shell("mount -t tmpfs other \"$1\"", disk.point);
        AgentCalls calls = node.calls("/dev/no-such-disk", disk.point);

        assertThat(calls.probe().status()).isEqualTo(Status.NOT_RUNNING);
        assertThat(calls.stop().reason()).isEmpty();
        assertThat(node.mountPointsOf("other")).hasSize(1);
    }

    @Test
    void unmountsWhatItMountedWhenTheNameNowMeansAnotherDisk() throws Exception {
        Path link = Files.createSymbolicLink(disk.dir.resolve("by-uuid"), Path.of(device));
        AgentCalls calls = node.calls("/dev/.." + link, disk.point);
        assertThat(calls.start().reason()).isEmpty();
        Files.delete(link);
        Files.createSymbolicLink(link, Path.of(disk.make("b")));

        assertThat(calls.probe().status()).isEqualTo(Status.OK);
        assertThat(calls.stop().reason()).isEmpty();
        assertThat(node.mountPointsOf(device)).isEmpty();
    }

    @Test
    void unmountsABindMountWhoseOriginWasUnmounted() throws Exception {
        Path origin = Files.createDirectory(disk.dir.resolve("origin"));
        node.shell("mount $1 $2", device, origin);
        AgentCalls calls = node.calls(origin.toString(), disk.point).with("options", "bind");
        assertThat(calls.start().reason()).isEmpty();
        node.shell("umount $1", origin);

        assertThat(calls.stop().reason()).isEmpty();

        assertThat(node.mountPointsOf(device)).isEmpty();
    }

    @Test
    void leavesTheOriginOfARecursiveBindMountAlone() throws Exception {
        Path origin = Files.createDirectories(disk.dir.resolve("origin/inner")).getParent();
        node.shell("mount --make-rshared /; mount $1 $2/inner", device, origin);
        AgentCalls calls = node.calls(origin.toString(), disk.point).with("options", "rbind");
        assertThat(calls.start().reason()).isEmpty();

        assertThat(calls.stop().reason()).isEmpty();

        assertThat(node.mountPointsOf(device)).containsExactly(origin + "/inner");
    }

    @Test
    void unmountsAnImageAndALinkOutsideDev() throws Exception {
        Path link = Files.createSymbolicLink(disk.dir.resolve("link"), Path.of(device));
        disk.must("mkfs.ext4", "-q", disk.file("image").toString(), "8m");
        var before = node.table();
        for (Path name : new Path[] {link, disk.file("image")}) {
            AgentCalls calls = node.calls(name.toString(), disk.point);
            Result start = calls.start();

            assertThat(calls.stop().reason()).isEmpty();

            assertThat(node.table()).isEqualTo(before);
            assertThat(start.reason()).isEmpty();
        }
    }

    @Test
    void failsWhileALazilyUnmountedDiskIsStillInUse() throws Exception {
        AgentCalls calls = node.calls(device, disk.point);
        assertThat(calls.start().reason()).isEmpty();
        Process writer = node.process("exec 3> \"$1/file\"", disk.point);
        node.shell("umount -l \"$1\"", disk.point);

        assertThat(calls.within(SHORT).stop().reason()).contains("still in use", "umount -l");
        assertThat(calls.probe().status()).isEqualTo(Status.GENERIC_ERROR);

        writer.destroy();
        assertThat(calls.stop().reason()).isEmpty();
        assertThat(calls.probe().status()).isEqualTo(Status.NOT_RUNNING);
    }

    @Test
    void failsWhileAnEarlierMountCommandMayStillSucceed() throws Exception {
        Path program = Files.createSymbolicLink(disk.dir.resolve("mount.slow"), Path.of("/bin/sh"));
        Process mount = disk.hold(program.toString(), "-c", "echo ready; read -r line", device, disk.point.toString());
        AgentCalls calls = node.calls(device, disk.point);

        assertThat(calls.within(SHORT).stop().reason()).contains("process " + mount.pid());

        mount.destroy();
        assertThat(calls.stop().reason()).isEmpty();
    }

    @Test
    void sendsTheConfiguredSignalsAfterTheConfiguredDelay() throws Exception {
        Path received = disk.dir.resolve("received");
        AgentCalls calls = node.calls(device, disk.point)
                .with("term_signals", "SIGHUP")
                .with("kill_signals", "10")
                .with("signal_delay", "1");
        assertThat(calls.start().reason()).isEmpty();
        // The shell can miss a signal just before a read, and then runs that trap late. Perl's loop cannot.
        Process holder = node.process(
                "cd \"$1\"; exec perl -e '$| = 1; $SIG{HUP} = $SIG{USR1} = sub { push @got, $_[0] };"
                        + " print qq(ready\\n);"
                        + " select(undef, undef, undef, 0.05) until grep /USR1/, @got;"
                        + " open OUT, qq(>../received); print OUT join qq(\\n), @got'",
                disk.point);

        Result result = calls.stop();

        assertThat(result.reason()).isEmpty();
        assertThat(holder.waitFor(20, TimeUnit.SECONDS)).isTrue();
        assertThat(Files.readAllLines(received)).containsExactly("HUP", "USR1");
        assertThat(result.steps())
                .filteredOn(step -> step.what().startsWith("send term_signals to"))
                .singleElement()
                .satisfies(step -> assertThat(step.took()).isBetween(Duration.ofMillis(500), Duration.ofMillis(4500)));
    }

    @Test
    void aResourceThatCouldNotStartLeavesTheDiskToTheResourceThatMountedIt() throws Exception {
        AgentCalls twin = node.calls(device, disk.dir.resolve("twin"));
        Map<String, String> parameters = new TreeMap<>();
        twin.agent()
                .metadata()
                .parameters()
                .forEach(parameter -> parameters.put(parameter.name(), parameter.defaultValue()));
        parameters.putAll(node.calls(device, disk.point).parameters());
        var start = new ResourceAgent.Request(
                ResourceAgent.Operation.START,
                new ResourceId("first"),
                new NodeId("node1"),
                parameters,
                twin.timeout(),
                0,
                false);
        assertThat(twin.agent().run(start).reason()).isEmpty();
        var mounted = node.table();

        assertThat(twin.start().reason()).contains("already mounted");
        assertThat(twin.stop().status()).isEqualTo(Status.OK);

        assertThat(node.table()).isEqualTo(mounted);
    }
}
