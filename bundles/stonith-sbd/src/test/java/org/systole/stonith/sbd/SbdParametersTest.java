package org.systole.stonith.sbd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SbdParametersTest {
    @Test
    void theDefaultsFileAppliesOnlyWithoutAParameter(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(
                directory.resolve("sbd"), "SBD_DEVICE=/old\r\nSBD_DEVICE=\"/a; /b;\" # SAN\r\n#SBD_DEVICE=/x\r\n");
        List<Path> files = List.of(directory.resolve("missing"), file);
        assertThat(SbdParameters.disks(Map.of(), files)).containsExactly("/a", "/b");
        assertThat(SbdParameters.disks(Map.of("sbd_device", "/c"), files)).containsExactly("/c");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ",", "sda", "/a,/a", "/a,/b,/c,/d"})
    void invalidDisksAreRefused(String devices) {
        assertThatThrownBy(() -> SbdParameters.disks(Map.of("devices", devices), List.of()))
                .hasMessageContaining("one to three different disks");
    }
}
