package org.systole.agent.filesystem;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.api.agent.ResourceAgent.Operation;
import org.systole.api.agent.ResourceAgent.Request;
import org.systole.api.agent.ResourceAgent.Result;
import org.systole.api.agent.ResourceAgent.Status;
import org.systole.api.agent.Steps;
import org.systole.api.linux.MountTable;
import org.systole.api.linux.ProcessTable;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.api.process.Deadline;
import org.systole.api.process.Ticker;
import org.systole.support.SkippedValidation;
import org.systole.testkit.AgentCalls;
import org.systole.testkit.NeedsRoot;

/** The validation on a failover target. The disk is a file on another one, the array, which can fail or hang. */
@NeedsRoot(programs = {"losetup", "mkfs.ext4", "fsfreeze", "xfs_io"})
class DiskCheckTest {
    @TempDir
    Path dir;

    private LoopDisk array;
    private String device;
    private Machine machine;
    private AgentCalls calls;

    @BeforeEach
    void createDisk() throws Exception {
        array = new LoopDisk(dir);
        array.must("mount", array.make("array"), array.point.toString());
        Path image = Files.write(array.point.resolve("image"), new byte[1 << 20]);
        device = array.must("losetup", "-f", "--show", image.toString()).out().strip();
        array.loops.addFirst(device);
        machine = new Machine(
                ProcessTable.local(),
                MountTable::read,
                (command, limit) -> fail("it ran " + command),
                Ticker.system(),
                dir.resolve("sys"),
                source -> Optional.empty(),
                new MountRecords(dir.resolve("records")));
        calls = new AgentCalls(
                new FilesystemAgent(machine),
                Map.of("device", device, "directory", dir.resolve("san").toString()));
    }

    @AfterEach
    void removeDisk() throws InterruptedException {
        array.remove();
    }

    private static Result check(AgentCalls resource) throws InterruptedException {
        return resource.run(Operation.VALIDATE, 10, false);
    }

    private void breakArray() throws InterruptedException {
        array.must("xfs_io", "-x", "-c", "shutdown", array.point.toString());
    }

    @Test
    void aMountPointThatIsAFileFailsTheCheck() throws Exception {
        Files.writeString(dir.resolve("san"), "");

        assertThat(check(calls).reason()).contains("is not a directory on this node");
    }

    @Test
    void aDiskThatFailsIsFoundAlthoughItsBlockIsCached() throws Exception {
        try (InputStream cached = Files.newInputStream(Path.of(device))) {
            assertThat(cached.readAllBytes()).isNotEmpty();
            assertThat(check(calls).status()).isEqualTo(Status.OK);

            breakArray();

            Result result = check(calls);
            assertThat(result.status()).isEqualTo(Status.GENERIC_ERROR);
            assertThat(result.reason()).contains("device=" + device, "cannot be read: Input/output error");
            assertThat(calls.validate().status()).as("below level 10").isEqualTo(Status.OK);
        }
    }

    @Test
    void aDiskWithoutCapacityFails() throws Exception {
        array.must("truncate", "-s", "0", array.point.resolve("image").toString());
        array.must("losetup", "-c", device);

        assertThat(check(calls).reason()).contains("its size is 0");
    }

    /** A loop device serves its requests in turn, so reads wait behind a write to a frozen file system. */
    @Test
    void aDiskThatQueuesHoldsOneThreadAndPassesWhenItReturns() throws Exception {
        array.must("fsfreeze", "-f", array.point.toString());
        try {
            array.hold("sh", "-c", "echo ready; exec dd if=/dev/zero of=" + device + " bs=4096 count=1 oflag=direct");
            AgentCalls impatient = calls.within(Duration.ofSeconds(1));
            await().atMost(LoopDisk.LONG).until(() -> check(impatient).reason().contains("does not respond to a read"));

            for (int i = 0; i < 3; i++) {
                Result result = check(impatient);
                assertThat(result.status()).isEqualTo(Status.GENERIC_ERROR);
                assertThat(result.reason()).contains("an earlier check is still waiting");
            }
            assertThat(Thread.getAllStackTraces().keySet())
                    .filteredOn(thread -> thread.getName().equals("disk-access"))
                    .hasSize(1);
        } finally {
            array.must("fsfreeze", "-u", array.point.toString());
        }
        await().atMost(LoopDisk.LONG).until(() -> check(calls).status() == Status.OK);
    }

    /** Gives the disk this name in sysfs, and files of the form {@code NAME/PATH=TEXT}. */
    private void describe(String name, String files) throws IOException {
        Path blocks = dir.resolve("sys/class/block");
        Files.createSymbolicLink(
                Files.createDirectories(dir.resolve("sys/dev/block"))
                        .resolve(BlockDevice.number(Path.of(device)).orElseThrow()),
                Files.createDirectories(blocks.resolve(name)));
        for (String file : files.split(" +", -1)) {
            String[] parts = file.split("=", -1);
            Files.createDirectories(blocks.resolve(parts[0]).getParent());
            Files.writeString(blocks.resolve(parts[0]), parts[1]);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            drbd0 | drbd0/size=1                    | DRBD
            dm-0  | dm-0/slaves/drbd0=              | DRBD
            sda   | sda/device/access_state=standby | standby path
            """)
    void aDiskThatOnlyTheActiveNodeCanReadIsUnchecked(String name, String files, String reason) throws Exception {
        describe(name, files);
        breakArray();

        Result result = check(calls);

        assertThat(SkippedValidation.is(result.status().code(), result.reason()))
                .isTrue();
        assertThat(result.reason()).contains(reason);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            sysfs     | sda  | sda/device/state=offline                                            | sda is offline
            sysfs     | sda  | sda/device/state=running                                            |
            multipath | sda  | sda/device/state=running                                            | not a multipath
            off       | xvda | xvda/device/state=Connected                                         |
            off       | dm-0 | dm-0/dm/uuid=mpath-1                                                | no working path
            off       | dm-0 | dm-0/dm/uuid=mpath-1 dm-0/slaves/sda= sda/device/state=offline      | no working path
            sysfs     | dm-0 | dm-0/dm/uuid=mpath-1 dm-0/slaves/a= a/device/state=offline \
                               dm-0/slaves/b= b/device/state=running b/device/access_state=standby |
            """)
    void oneWorkingPathIsEnough(String mode, String name, String files, String reason) throws Exception {
        describe(name, files);

        Result result = check(calls.with("san_paths", mode));

        assertThat(result.status()).isEqualTo(reason == null ? Status.OK : Status.GENERIC_ERROR);
        assertThat(result.reason()).contains(reason == null ? "" : reason);
    }

    /** No loop device supports reservations. */
    @Test
    void aReservationConflictIsUnchecked() {
        Duration limit = LoopDisk.LONG;
        Settings settings = new Settings(new Request(
                Operation.VALIDATE, new ResourceId("disk"), new NodeId("n1"), calls.parameters(), limit, 10, false));
        Call call = new Call(machine, settings, Deadline.in(limit, Ticker.system()), new Steps(Ticker.system()));

        Result result =
                new DiskCheck(call, new Source(Source.Kind.BLOCK, device, "", "")).unreadable("Invalid exchange");

        assertThat(SkippedValidation.is(result.status().code(), result.reason()))
                .isTrue();
    }
}
