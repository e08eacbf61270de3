package org.systole.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ArchiveTrainingTest {
    @Test
    void everyCommandWorksOnTheSample(@TempDir Path directory) throws IOException {
        assertThat(ArchiveTraining.run(Map.of(), directory)).isEmpty();
        assertThat(directory.resolve("training.xml")).content().contains("<lrm_rsc_op");
    }
}
