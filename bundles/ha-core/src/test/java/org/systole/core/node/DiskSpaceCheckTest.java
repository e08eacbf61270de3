package org.systole.core.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class DiskSpaceCheckTest {
    @Test
    void reportsOnlyAnExistingDirectoryWithLittleSpace() {
        assertThat(DiskSpaceCheck.problem(Path.of("/base"), 64 << 20)).isEmpty();
        assertThat(DiskSpaceCheck.problem(Path.of("/proc")).orElseThrow())
                .contains("less than 64 MiB are free for /proc");
        assertThat(DiskSpaceCheck.problem(Path.of("/proc/missing"))).isEmpty();
    }
}
