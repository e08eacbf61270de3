package org.systole.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PastedTextTest {
    private static List<String> arguments(Random random, String alphabet, int count) {
        return Stream.generate(() -> random.ints(random.nextInt(6), 0, alphabet.length())
                        .mapToObj(index -> alphabet.substring(index, index + 1))
                        .collect(Collectors.joining()))
                .limit(count)
                .toList();
    }

    @Test
    void quotedArgumentsAreReadBackUnchanged() {
        Random random = new Random(1);
        for (int i = 0; i < 2000; i++) {
            List<String> arguments = arguments(random, "a= '\"\\#$ü“”’\u00A0\u200B", 3);
            assertThat(CommandLines.split(CommandLines.join(arguments))).isEqualTo(arguments);
        }
    }

    @Test
    void aShellReadsQuotedArgumentsUnchanged() throws Exception {
        List<String> arguments = arguments(new Random(1), "a= '\"\\#$*?~!(){}[],ü“\u00A0\t\n", 500);
        Process shell = new ProcessBuilder("sh").start();
        try (var input = shell.getOutputStream()) {
            input.write(("printf '%s/' " + CommandLines.join(arguments)).getBytes(StandardCharsets.UTF_8));
        }
        assertThat(new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .isEqualTo(String.join("/", arguments) + "/");
    }

    @Test
    void aNoBreakSpaceInPlaceOfAnySeparatorIsRefused() {
        Random random = new Random(1);
        for (int i = 0; i < 500; i++) {
            String start = CommandLines.join(arguments(random, "a= '#ü", 2));
            String line = start + "\u00A0" + CommandLines.join(arguments(random, "a= '#ü", 2));
            assertThatThrownBy(() -> CommandLines.split(line))
                    .hasMessageStartingWith("column " + (start.length() + 1) + " has a no-break");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"a=“b”", "“a=b c”", "a=‘b’", "a=\"b” c=\"d”", "a=«b»"})
    void typographicQuotesDoNotQuote(String line) {
        assertThatThrownBy(() -> CommandLines.split(line)).hasMessageContaining("typographic quotation mark (U+");
    }

    @Test
    void proseAndCommentsAreLeftAlone() {
        assertThat(CommandLines.split("a=l’été b='“x”' # “c”\u00A0d")).containsExactly("a=l’été", "b=“x”");
        assertThat(PastedText.inArgument("a=b 10\u00A0km")).isEmpty();
        assertThat(PastedText.inArgument("")).isEmpty();
        assertThat(PastedText.inArgument("b\u00A0--group\u00A0web")).isPresent();
    }
}
