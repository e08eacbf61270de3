package org.systole.core.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ProblemCodeTest {
    @ParameterizedTest
    @EnumSource(ProblemCode.class)
    void theManualListsItUnderItsSeverity(ProblemCode code) throws IOException {
        String[] sections =
                Files.readString(Path.of("../../docs/reference/problems.md")).split("## Warnings", 2);

        assertThat(sections[code.critical() ? 0 : 1]).contains("| `" + code.key() + "` |");
        assertThat(ProblemCode.parse(code.key())).contains(code);
    }
}
