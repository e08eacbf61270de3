package org.systole.cib.patch;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.systole.cib.Element;
import org.systole.cib.RandomConfigurations;
import org.systole.cib.Samples;

class TreeDigestTest {
    @Test
    void changesExactlyWhenTheDocumentDoes() {
        for (int seed = 0; seed < 30; seed++) {
            RandomConfigurations random = new RandomConfigurations(seed);
            Element before = random.first();
            for (int change = 0; change < 10; change++) {
                Element after = random.next(before);
                assertThat(TreeDigest.of(after).equals(TreeDigest.of(before)))
                        .as("seed %d", seed)
                        .isEqualTo(after.equals(before));
                assertThat(TreeDigest.of(after))
                        .as("seed %d", seed)
                        .isEqualTo(TreeDigest.of(Samples.parse(after.toString())));
                before = after;
            }
        }
    }

    @Test
    void aPatchIsRefusedIfAnObjectThatItDoesNotTouchDiffers() {
        String added = "<primitive id='b'/>";
        Element before = Samples.resources("<primitive id='a' type='x'/>");
        Element after = Samples.resources("<primitive id='a' type='x'/>" + added);
        Element patch = CibPatch.withTreeDigest(before, after);

        assertThat(CibPatch.apply(before, patch)).isEqualTo(new CibPatch.Application.Applied(after));
        assertThat(CibPatch.apply(Samples.resources("<primitive id='a' type='y'/>"), patch))
                .isInstanceOf(CibPatch.Application.Refused.class);
    }
}
