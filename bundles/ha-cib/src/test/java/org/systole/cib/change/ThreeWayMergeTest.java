package org.systole.cib.change;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.cib.Element;

class ThreeWayMergeTest {
    /** Each word is a member: its id, and after it its type. */
    private static Element group(String members) {
        return Element.of("group", "id", "g")
                .withChildren(Stream.of(members.split(" "))
                        .map(word -> Element.of("primitive", "id", word.substring(0, 1), "type", word.substring(1)))
                        .toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a1 b1 | a2 b1 | a1 b2 | a2 b2
            a1 b1 | a2 b1 | a3 b1 | a2 b1
            a1 b1 | a1 c1 b1 | a1 b1 d1 | a1 c1 b1 d1
            a1 b1 | a1 | a1 b2 c1 | a1 c1
            a1 b1 c1 | a1 b2 c1 | a1 | a1 b2
            a1 b1 | b1 a1 | a1 c1 b2 | b2 a1 c1
            a1 b1 | a2 b1 | b1 a1 | b1 a2
            a1 | a1 c1 | a1 c2 | a1 c1
            a1 | a1 c1 c2 | a2 | a1 c1 c2
            """)
    void bothChangesAreKeptAndTheDraftWins(String base, String draft, String current, String merged) {
        assertThat(ThreeWayMerge.of(group(base), group(draft), group(current))).isEqualTo(group(merged));
    }
}
