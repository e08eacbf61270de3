package org.systole.agent.filesystem;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.api.agent.Checked;
import org.systole.api.agent.ResourceAgent.Operation;
import org.systole.api.agent.ResourceAgent.Request;
import org.systole.api.agent.ResourceAgent.Status;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.testkit.NeedsRoot;

@NeedsRoot(programs = {"losetup", "mkfs.ext4", "mount", "umount", "unshare", "nsenter", "blkid"})
class DiskIdentityTest {
    private static final String FS_UUID = "11111111-2222-3333-4444-555555555555";

    @TempDir
    Path directory;

    private LoopDisk disk;
    private String device;

    @BeforeEach
    void createDisk() throws Exception {
        disk = new LoopDisk(directory);
        device = disk.make("a", "-U", FS_UUID);
    }

    @AfterEach
    void removeDisk() throws InterruptedException {
        disk.remove();
    }

    private Checked<String> identify(String name, String parameter, String value) throws InterruptedException {
        Map<String, String> parameters = Map.of("device", name, "directory", disk.point.toString(), parameter, value);
        return new FilesystemAgent()
                .identify(new Request(
                        Operation.START, new ResourceId("fs"), new NodeId("n1"), parameters, LoopDisk.LONG, 0, false));
    }

    @Test
    void isEqualForAllNamesOfADisk() throws Exception {
        Path link = Files.createSymbolicLink(directory.resolve("link"), Path.of(device));
        for (String name : List.of(
                device,
                link.toString(),
                "LABEL=" + disk.label + "a",
                disk.file("a").toString())) {
            assertThat(identify(name, "fstype", "ext4").value()).isEqualTo("the file system with UUID " + FS_UUID);
        }
        assertThat(identify(disk.make("b"), "fstype", "ext4").value())
                .contains("UUID")
                .doesNotContain(FS_UUID);
    }

    @Test
    void isEmptyForCopiesNetworkMountsAndBlankDisks() throws InterruptedException {
        assertThat(identify(device, "force_clones", "true").value()).isEmpty();
        assertThat(identify(device, "options", "ro,nouuid").value()).isEmpty();
        assertThat(identify("filer:/export", "fstype", "nfs").value()).isEmpty();
        disk.must("wipefs", "-a", device);
        assertThat(identify(device, "fstype", "ext4").value()).isEmpty();
    }

    @Test
    void refusesAMissingDisk() throws InterruptedException {
        assertThat(identify("/dev/nonesuch", "fstype", "ext4").refusal().status())
                .isEqualTo(Status.NOT_INSTALLED);
    }
}
