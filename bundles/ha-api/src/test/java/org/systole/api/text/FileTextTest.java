package org.systole.api.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FileTextTest {
    @Test
    void validTextStaysAsItIsAndAnyDamageIsFoundInItsLine() throws Exception {
        // U+1F480 ends with the surrogate that marks undecodable bytes.
        int[] alphabet = "a #ü€\uFFFD💀".codePoints().toArray();
        Random random = new Random(1);
        for (int round = 0; round < 2000; round++) {
            StringBuilder built = new StringBuilder();
            random.ints(random.nextInt(20), 0, alphabet.length + 1)
                    .forEach(i -> built.appendCodePoint(i < alphabet.length ? alphabet[i] : '\n'));
            String text = built.toString();
            ByteArrayOutputStream file = new ByteArrayOutputStream();
            file.writeBytes(((random.nextBoolean() ? "\uFEFF" : "") + text).getBytes(StandardCharsets.UTF_8));

            assertThat(FileText.of(file.toByteArray())).isEqualTo(text);
            assertThat(FileText.plain(file.toByteArray())).isEqualTo(text.getBytes(StandardCharsets.UTF_8));

            file.write(0x80 + random.nextInt(0x80));
            file.writeBytes("\nnext".getBytes(StandardCharsets.UTF_8));
            long line = text.chars().filter(c -> c == '\n').count() + 1;
            assertThatThrownBy(() -> FileText.of(file.toByteArray()))
                    .isInstanceOf(CharacterCodingException.class)
                    .hasMessage("line " + line + " " + FileText.NOT_TEXT);
            assertThat(FileText.lines(file.toByteArray())).endsWith("next");
        }
    }

    @ParameterizedTest
    @CsvSource({"UTF-16", "UTF-16LE", "UTF-16BE", "UTF-32", "ISO-8859-1"})
    void guessesNoOtherEncoding(String charset) {
        assertThat(FileText.isIntact(
                        FileText.lines("für".getBytes(Charset.forName(charset))).get(0)))
                .isFalse();
    }
}
