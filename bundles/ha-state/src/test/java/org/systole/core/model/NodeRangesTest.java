package org.systole.core.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodeRangesTest {
    @Test
    void rangesKeepTheirPadding() {
        assertThat(NodeRanges.expand("io[009-010,7]a,mds")).containsExactly("io009a", "io010a", "io7a", "mds");
        assertThat(NodeRanges.fold(List.of("n10", "n9", "mds", "n8", "n12", "x1")))
                .isEqualTo("n[8-10,12],mds,x1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "a,", "a,,b", "a[", "a[]", "a[2-1]", "a[1-]", "a b", "a,a", "a[0-999999999]", "-a", "a[1][2]"
            })
    void invalidListsAreRefused(String text) {
        assertThatThrownBy(() -> NodeRanges.expand(text)).isExactlyInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void expandingAFoldedListGivesTheSameNames() {
        Random random = new Random(1);
        for (int round = 0; round < 500; round++) {
            List<String> names = random.ints(1 + random.nextInt(200), 0, 120)
                    .mapToObj(number -> List.of("n%d", "n%02d", "n%03d", "r1n%d-ib")
                            .get(random.nextInt(4))
                            .formatted(number))
                    .distinct()
                    .toList();
            assertThat(NodeRanges.expand(NodeRanges.fold(names))).containsExactlyInAnyOrderElementsOf(names);
        }
    }

    @Test
    void severalRangesInANameGiveAllCombinations() {
        assertThat(NodeRanges.expand("r[1-2]n[01,03]-ib,mds"))
                .containsExactly("r1n01-ib", "r1n03-ib", "r2n01-ib", "r2n03-ib", "mds");
        assertThat(NodeRanges.expand("r[1-32]n[1-32]")).hasSize(NodeRanges.MAX_NAMES);
        assertThatThrownBy(() -> NodeRanges.expand("n[1-1000]".repeat(8))).hasMessageContaining("more than 1024");
        assertThatThrownBy(() -> NodeRanges.expand("n[1]".repeat(20_000))).hasMessageContaining("not a list");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a,b[1,2] ", "a,b[1,2]\r", "a\r,b[1,2]\r\n", " a, b[1, 2]", "a,b[1,2]\u00a0"})
    void whiteSpaceAroundNamesIsIgnored(String text) {
        assertThat(NodeRanges.expand(text)).containsExactly("a", "b1", "b2");
    }
}
