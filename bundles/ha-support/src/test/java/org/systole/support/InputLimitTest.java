package org.systole.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class InputLimitTest {
    @Test
    void takesContentUpToTheLimit() throws IOException {
        assertThat(InputLimit.SETTINGS.read("file", new ByteArrayInputStream(new byte[1 << 20])))
                .hasSize(1 << 20);
    }

    @Test
    void refusesEndlessInput() {
        assertThat(InputLimit.values())
                .allSatisfy(limit -> assertThatThrownBy(() -> limit.read(Path.of("/dev/zero")))
                        .hasMessageContaining("/dev/zero exceeds the limit of"));
    }
}
