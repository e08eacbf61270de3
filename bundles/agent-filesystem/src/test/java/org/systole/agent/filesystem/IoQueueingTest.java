package org.systole.agent.filesystem;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.api.agent.ResourceAgent.Operation;
import org.systole.api.agent.ResourceAgent.Status;
import org.systole.api.linux.MountTable;
import org.systole.api.linux.ProcessTable;
import org.systole.api.process.Command;
import org.systole.api.process.Ticker;
import org.systole.testkit.AgentCalls;
import org.systole.testkit.NeedsRoot;

/** A loop device that a simulated sysfs, dmsetup and multipathd describe as a multipath device. */
@NeedsRoot(programs = {"losetup", "mkfs.ext4"})
class IoQueueingTest {
    @TempDir
    Path dir;

    private final List<String> ran = new ArrayList<>();
    private String features = "0";
    private String queueing = "off";
    private int pollingSeconds = 5;
    private LoopDisk disk;
    private AgentCalls calls;

    @BeforeEach
    void makeADisk() throws Exception {
        disk = new LoopDisk(dir);
        String device = disk.make("a");
        String number = BlockDevice.number(Path.of(device)).orElseThrow();
        Path block = Files.createDirectories(dir.resolve("sys/class/block/dm-1/slaves/sda"))
                .getParent()
                .getParent();
        Files.writeString(Files.createDirectory(block.resolve("dm")).resolve("uuid"), "mpath-36001\n");
        Files.createSymbolicLink(
                Files.createDirectories(dir.resolve("sys/dev/block")).resolve(number), block);
        Machine machine = new Machine(
                ProcessTable.local(),
                () -> MountTable.parse("21 1 8:1 / / rw - ext4 /dev/root rw\n40 21 " + number + " / /san rw - ext4 "
                        + device + " rw\n"),
                (command, _) -> new Command.Completed(command.words(), 0, output(command), "", false, Duration.ZERO),
                Ticker.system(),
                dir.resolve("sys"),
                _ -> Optional.empty(),
                new MountRecords(dir.resolve("records")));
        calls = new AgentCalls(new FilesystemAgent(machine), Map.of("device", device, "directory", "/san"))
                .withMeta("io_queue_seconds", "120");
    }

    private String output(Command command) {
        String line = String.join(" ", command.words());
        ran.add(line);
        return switch (line) {
            case "dmsetup table /dev/dm-1" -> "0 2048 multipath " + features + " 0 1 1 round-robin 0 1 1 8:0 1\n";
            case "multipathd show maps raw format %d %Q" -> "dm-11 1 chk\ndm-1 " + queueing + "\n";
            case "multipathd show config" ->
                "defaults {\n\tmax_polling_interval 20\n\tpolling_interval " + pollingSeconds + "\n}\n";
            default -> "";
        };
    }

    @AfterEach
    void remove() throws Exception {
        disk.remove();
    }

    @Test
    void aDeviceThatFailsAtOnceIsRefusedAndReportedButStillStarts() throws Exception {
        assertThat(calls.validate().status()).isEqualTo(Status.INVALID_PARAMETER);
        assertThat(calls.validate().reason()).contains("as soon as", "for 120 s", "no_path_retry to 24 or to queue");
        assertThat(calls.run(Operation.VALIDATE, 10, false).reason()).contains("for 120 s");
        assertThat(calls.monitor().status()).isEqualTo(Status.DEGRADED);
        assertThat(calls.start().status()).isEqualTo(Status.OK);
    }

    @Test
    void theRetriesTimesThePollingIntervalMustLastLongEnough() throws Exception {
        features = "1 queue_if_no_path";
        queueing = "12 chk";
        assertThat(calls.validate().reason()).contains("fails I/O 60 s after its last path is lost");

        pollingSeconds = 10;
        assertThat(calls.validate().reason()).isEmpty();

        pollingSeconds = 1;
        queueing = "on";
        assertThat(calls.monitor().reason()).isEmpty();
    }

    @Test
    void nothingIsAskedWithoutTheRequirementOrOfAnotherDevice() throws Exception {
        assertThat(calls.withMeta("io_queue_seconds", "0").validate().reason()).isEmpty();
        Files.writeString(dir.resolve("sys/class/block/dm-1/dm/uuid"), "LVM-4711\n");
        assertThat(calls.validate().reason()).isEmpty();

        assertThat(ran).isEmpty();
    }
}
