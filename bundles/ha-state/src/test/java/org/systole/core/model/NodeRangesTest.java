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
}
