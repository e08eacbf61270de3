package org.systole.api.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FileTextTest {
    private static final String TEXT = "node münchen\n# хост\n";

    private static byte[] bytes(int[] mark, String text, String charset) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (int b : mark) {
            out.write(b);
        }
        out.writeBytes(text.getBytes(Charset.forName(charset)));
        return out.toByteArray();
    }

    private static int[] mark(String charset, boolean marked) {
        return !marked
                ? new int[0]
                : switch (charset) {
                    case "UTF-8" -> new int[] {0xEF, 0xBB, 0xBF};
                    case "UTF-16LE" -> new int[] {0xFF, 0xFE};
                    case "UTF-16BE" -> new int[] {0xFE, 0xFF};
                    case "UTF-32LE" -> new int[] {0xFF, 0xFE, 0, 0};
                    default -> new int[] {0, 0, 0xFE, 0xFF};
                };
    }

    @ParameterizedTest
    @CsvSource({
        "UTF-8,false",
        "UTF-8,true",
        "UTF-16LE,false",
        "UTF-16LE,true",
        "UTF-16BE,false",
        "UTF-16BE,true",
        "UTF-32LE,true",
        "UTF-32BE,true"
    })
    void isTheSameInEveryFormOfUnicode(String charset, boolean marked) throws Exception {
        byte[] file = bytes(mark(charset, marked), TEXT, charset);

        assertThat(FileText.of(file)).isEqualTo(TEXT);
        assertThat(FileText.lines(file)).containsExactly("node münchen", "# хост");
        assertThat(FileText.plain(file)).isEqualTo(TEXT.getBytes(StandardCharsets.UTF_8));
    }

    @ParameterizedTest
    @CsvSource({"ISO-8859-1,ISO-8859-1", "windows-1252,windows-1252", "utf-16,UTF-8", "UTF-8,UTF-8"})
    void followsTheXmlDeclaration(String said, String real) throws Exception {
        String xml = "<?xml version=\"1.0\" encoding=\"" + said + "\"?>\n<cib description=\"für\"/>";

        assertThat(FileText.of(xml.getBytes(Charset.forName(real)))).isEqualTo(xml);
    }

    @Test
    void saysWhichLineIsNoText() {
        byte[] file = "<cib>\n<a b='für'/>".getBytes(StandardCharsets.ISO_8859_1);

        assertThatThrownBy(() -> FileText.of(file))
                .isInstanceOf(CharacterCodingException.class)
                .hasMessage("line 2 is not UTF-8 text; save it as UTF-8, for example with iconv -t utf-8");
        assertThatThrownBy(() -> FileText.of("<?xml version='1.0' encoding='klingon'?>".getBytes()))
                .hasMessageContaining("klingon");
    }

    @Test
    void takesPlainTextOfOlderEditorsForLatin() {
        assertThat(FileText.lines("# für\r\nnode a\r\n".getBytes(StandardCharsets.ISO_8859_1)))
                .containsExactly("# für", "node a");
        assertThat(FileText.lines(new byte[0])).isEmpty();
    }
}
