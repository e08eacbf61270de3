package org.systole.core.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskSpaceCheckTest {
    @Test
    void aDirectoryWithSpaceHasNoProblem(@TempDir Path base) throws IOException {
        Files.createDirectories(base.resolve("var/raft"));

        assertThat(new DiskSpaceCheck(base).problems()).isEmpty();
    }

    @Test
    void aProblemNamesWhatIsAffected() {
        Path var = Path.of("/base/var");

        assertThat(DiskSpaceCheck.describe(var, DiskSpaceCheck.Space.NO_BLOCKS, false)
                        .orElseThrow())
                .contains("the disk of /base/var is full", "keeps working", "log file");
        assertThat(DiskSpaceCheck.describe(var, DiskSpaceCheck.Space.LOW, true).orElseThrow())
                .contains("less than 64 MiB are free for /base/var", "leaves the cluster");
    }
}
