package org.systole.agent.filesystem;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.api.agent.ResourceAgent.Result;
import org.systole.api.agent.ResourceAgent.Status;
import org.systole.api.process.Command;
import org.systole.testkit.AgentCalls;
import org.systole.testkit.NeedsRoot;

/** The default monitor, after the kernel has given a file system up. */
@NeedsRoot(programs = {"losetup", "mkfs.ext4", "mkfs.xfs", "mkfs.btrfs", "xfs_io"})
class DeadFileSystemTest {
    private static final String SMALLEST_XFS = "320M";

    @TempDir
    Path dir;

    private LoopDisk disk;
    private String device;

    @BeforeEach
    void createDisk() throws Exception {
        disk = new LoopDisk(dir);
        device = disk.make("a");
    }

    @AfterEach
    void removeDisk() throws Exception {
        disk.remove();
    }

    private void resize(String size) throws InterruptedException {
        disk.must("truncate", "-s", size, disk.file("a").toString());
        disk.must("losetup", "-c", device);
    }

    private AgentCalls mount(String type, String options) throws Exception {
        resize(SMALLEST_XFS);
        disk.must("mkfs." + type, "-q", type.equals("ext4") ? "-F" : "-f", device);
        AgentCalls calls = new AgentCalls(
                FilesystemAgentMountTest.agent(),
                Map.of("device", device, "directory", disk.point.toString(), "fstype", type, "options", options));
        assertThat(calls.start().reason()).isEmpty();
        assertThat(calls.monitor().reason()).isEmpty();
        return calls;
    }

    @ParameterizedTest
    @CsvSource({"xfs, rw", "xfs, ro", "ext4, rw", "ext4, ro"})
    void aShutdownFailsTheMonitorAndARestartRecovers(String type, String options) throws Exception {
        AgentCalls calls = mount(type, options);

        disk.must("xfs_io", "-r", "-x", "-c", "shutdown", disk.point.toString());

        Result result = calls.monitor();
        assertThat(result.status()).isEqualTo(Status.GENERIC_ERROR);
        assertThat(result.reason()).contains("shut down");
        assertThat(calls.stop().reason()).isEmpty();
        assertThat(calls.start().reason()).isEmpty();
        assertThat(calls.monitor().reason()).isEmpty();
    }

    @Test
    void aWriteErrorOfBtrfsFailsTheMonitor() throws Exception {
        AgentCalls calls = mount("btrfs", "rw");

        resize("1M");
        disk.must("touch", disk.point.resolve("file").toString());
        assertThat(Command.of("sync", "-f", disk.point.toString())
                        .run(LoopDisk.LONG)
                        .ok())
                .isFalse();

        Result result = calls.monitor();
        assertThat(result.status()).isEqualTo(Status.GENERIC_ERROR);
        assertThat(result.reason()).contains("read-only");
        assertThat(calls.stop().reason()).isEmpty();
    }
}
