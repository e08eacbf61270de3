package org.systole.launcher.deploy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class SettingsTextTest {
    private static SettingsText parse(String text) throws IOException {
        return SettingsText.parse("a", text.getBytes(UTF_8));
    }

    @Test
    void dropsTrailingWhiteSpaceUnlessItIsEscaped() throws IOException {
        assertThat(parse("a = true \t\r\nb = x\\  \nc = 1,\\\n  2 \n").values())
                .isEqualTo(Map.of("a", "true", "b", "x ", "c", "1,2"));
    }

    @Test
    void reportsQuotesAndCommentsWithTheirLine() throws IOException {
        assertThat(parse("# a\na = \"x\"").ambiguity().orElseThrow()).startsWith("line 2 has quotes");
        assertThat(parse("a = 4 # retries").ambiguity().orElseThrow()).startsWith("line 1 has a comment");
        assertThat(parse("a = #room\nb = x \\# y\nc = \\\"x\\\"\nd = http://h/#x")
                        .ambiguity())
                .isEmpty();
    }

    @Test
    void readsWhatPropertiesHasWritten() throws IOException {
        Random random = new Random(1);
        for (int i = 0; i < 2000; i++) {
            Properties written = new Properties();
            for (String key : List.of("a", "b c", "#")) {
                written.put(
                        key,
                        random.ints(random.nextInt(8), 0, 9)
                                .mapToObj(at -> "a \\#=\n\"!ü".substring(at, at + 1))
                                .collect(Collectors.joining())
                                .stripTrailing());
            }
            StringWriter text = new StringWriter();
            written.store(text, "a comment \\");
            assertThat(parse(text.toString()).values()).isEqualTo(written);
        }
    }

    @Test
    void treatsNoBreakSpacesAroundKeysAndValuesAsWhiteSpace() throws IOException {
        String text = "a =~1\n~b~=~ 2~\n~# comment\n~\nc~3\nd = x~y\ne = \\~x\\~~\nf = 1,\\\n~~2";
        for (char space : "\u00a0\u2007\u202f".toCharArray()) {
            assertThat(parse(text.replace('~', space)).values())
                    .isEqualTo(Map.of(
                            "a",
                            "1",
                            "b",
                            "2",
                            "c",
                            "3",
                            "d",
                            "x" + space + "y",
                            "e",
                            space + "x" + space,
                            "f",
                            "1,2"));
        }
    }

    @Test
    void ignoresAnUndecodableCommentAndNamesTheLineOfAnUndecodableValue() throws IOException {
        assertThat(SettingsText.parse("a", "# für\na = b".getBytes(ISO_8859_1)).values())
                .isEqualTo(Map.of("a", "b"));
        assertThat(parse("a = \uFFFD💀").values()).isEqualTo(Map.of("a", "\uFFFD💀"));
        assertThatThrownBy(() -> SettingsText.parse("a", "# für\na = für".getBytes(ISO_8859_1)))
                .hasMessageStartingWith("line 2 is not UTF-8 text");
    }
}
