package org.systole.core.state.report;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DiagnosticTextTest {
    @Test
    void removesColorsAndControlCharactersButKeepsLines() {
        assertThat(DiagnosticText.sanitize("\033[31mERROR\033[0m db\0 down\r\n\tat x"))
                .isEqualTo("ERROR db down\n\tat x");
    }

    @Test
    void replacesAnUnpairedSurrogate() {
        assertThat(DiagnosticText.sanitize("a" + (char) 0xD800)).isEqualTo("a\uFFFD");
    }

    @Test
    void truncatesAtACodePoint() {
        String emoji = Character.toString(0x1F600);

        assertThat(DiagnosticText.sanitize(emoji.repeat(1_000_000)))
                .isEqualTo(emoji.repeat(DiagnosticText.MAX_LENGTH) + "...");
    }
}
