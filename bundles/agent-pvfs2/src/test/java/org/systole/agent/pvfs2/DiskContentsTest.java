package org.systole.agent.pvfs2;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskContentsTest {
    @TempDir
    Path root;

    private Path disk() {
        return root.resolve("lun/pvfs2");
    }

    private Optional<String> refusalWith(String... files) throws IOException {
        for (String file : files) {
            Files.createDirectories(disk().resolve(file).getParent());
            Files.createFile(disk().resolve(file));
        }
        ServerConfig server = new ServerConfig("io1", "h", 1, disk() + "/data", disk() + "/meta", "", "");
        return new DiskContents(server, Set.of(disk().resolve("logs/server.log"))).refusal(disk());
    }

    @Test
    void directoriesAndExpectedFilesLeaveADiskEmpty() throws IOException {
        assertThat(refusalWith("lost+found/#12", ".systole-probe-node1", "logs/server.log"))
                .isEmpty();
    }

    @Test
    void namesAnUnrelatedFile() throws IOException {
        assertThat(refusalWith("home/ana/thesis.tex").orElseThrow())
                .contains("is not empty", disk() + "/home/ana/thesis.tex");
    }

    @Test
    void namesTheMountPointForAStorageSpaceInASubdirectory() throws IOException {
        assertThat(refusalWith("README", "pvfs2/meta/storage_attributes.db").orElseThrow())
                .contains("storage space " + disk() + "/pvfs2/meta")
                .endsWith("mount the disk at " + root.resolve("lun"));
    }

    @Test
    void recognizesADiskWithOnlyFileData() throws IOException {
        assertThat(refusalWith("old/0000004d/bstreams/00000000/1.bstream").orElseThrow())
                .contains("storage space " + disk() + "/old, but the configuration has " + disk() + "/data");
    }
}
