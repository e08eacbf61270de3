package org.systole.itests.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import org.junit.jupiter.api.Test;

class RandomCibTest {
    private static String generate(long seed) {
        return RandomCib.of(seed, EnumSet.allOf(Feature.class)).xml()
                + ChangedCib.of(DenseCib.of(seed), seed).xml()
                + SituationCib.of((int) seed).xml();
    }

    @Test
    void theSeedDeterminesTheDocument() {
        for (long seed = 1; seed <= 20; seed++) {
            String first = generate(seed);
            assertThat(generate(seed)).isEqualTo(first).isNotEqualTo(generate(seed + 1));
        }
    }
}
