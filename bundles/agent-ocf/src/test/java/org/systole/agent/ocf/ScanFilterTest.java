package org.systole.agent.ocf;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScanFilterTest {
    @TempDir
    Path root;

    private final ScanFilter filter = new ScanFilter();
    private List<Path> directories;

    @BeforeEach
    void becomeIdle() throws IOException {
        Path scripts = Files.createDirectory(root.resolve("scripts"));
        Files.setLastModifiedTime(scripts, FileTime.fromMillis(0));
        directories = List.of(scripts, root.resolve("later"));
        filter.start(directories);
    }

    private long scansIn(int calls) {
        return IntStream.range(0, calls)
                .filter(call -> filter.shouldScan(directories))
                .count();
    }

    @Test
    void unchangedDirectoriesAreScannedRarely() {
        for (int round = 0; round < 2; round++) {
            assertThat(scansIn(ScanFilter.MAX_SKIPPED)).isZero();
            assertThat(scansIn(1)).isOne();
        }
    }

    @Test
    void aNewFileIsScannedAtOnceAndSeveralTimes() throws IOException {
        Files.createFile(root.resolve("scripts/new"));

        assertThat(scansIn(ScanFilter.SCANS_AFTER_CHANGE)).isEqualTo(ScanFilter.SCANS_AFTER_CHANGE);
        assertThat(scansIn(1)).isZero();
    }

    @Test
    void aDirectoryThatAppearsIsScanned() throws IOException {
        Files.createDirectory(root.resolve("later"));

        assertThat(scansIn(1)).isOne();
    }
}
