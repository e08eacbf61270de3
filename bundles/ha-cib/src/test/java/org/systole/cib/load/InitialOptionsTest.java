package org.systole.cib.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.systole.cib.Element;

class InitialOptionsTest {
    private static List<String> options(Element cib, int nodes) {
        return InitialOptions.apply(cib, nodes)
                .descendants()
                .filter(element -> element.name().equals("nvpair"))
                .map(pair -> pair.attribute("name", "") + "=" + pair.attribute("value", ""))
                .toList();
    }

    @Test
    void aNewClusterGetsAGracePeriodUnlessItSetsOne() {
        Element empty = Element.of("cib");

        assertThat(options(empty, 2)).containsExactly("two-node=true", "no-quorum-grace=30s");
        assertThat(options(InitialOptions.setIfAbsent(empty, "no-quorum-grace", "0"), 3))
                .containsExactly("no-quorum-grace=0");
    }
}
