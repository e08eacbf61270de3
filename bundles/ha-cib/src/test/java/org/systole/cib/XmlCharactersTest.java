package org.systole.cib;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class XmlCharactersTest {
    @ParameterizedTest
    @ValueSource(ints = {0, 8, 0x0B, 0x1B, 0x1F, 0xD800, 0xDFFF, 0xFFFE, 0xFFFF})
    void anIllegalCharacterIsReplaced(int codePoint) {
        String text = "a" + (char) codePoint + "b";

        assertThat(XmlCharacters.areLegal(text)).isFalse();
        assertThat(XmlCharacters.replaceIllegal(text)).isEqualTo("a\uFFFDb");
    }

    @ParameterizedTest
    @ValueSource(ints = {9, 10, 13, 0x20, 0x7F, 0x85, 0xD7FF, 0xE000, 0xFFFD, 0x10000, 0x10FFFF})
    void aLegalCharacterIsKept(int codePoint) {
        String text = "a" + Character.toString(codePoint) + "b";

        assertThat(XmlCharacters.replaceIllegal(text)).isEqualTo(text);
    }

    @Test
    void theParserReadsEveryCharacterThatIsWritten() throws Xml.Malformed {
        StringBuilder all = new StringBuilder();
        IntStream.rangeClosed(0, 0x10400).forEach(all::appendCodePoint);

        Element read = Xml.parse("test", Xml.compact(Element.of("a", "text", all.toString())));

        assertThat(read.attribute("text")).contains(XmlCharacters.replaceIllegal(all.toString()));
    }
}
