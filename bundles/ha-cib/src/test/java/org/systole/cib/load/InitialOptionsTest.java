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
    void aConfigurationFromPacemakerDoesNotGetRetries() {
        Element empty = Element.of("cib");

        assertThat(options(empty, 3).toString()).contains("failure-retry");
        assertThat(options(InitialOptions.setIfAbsent(empty, "dc-version", "2.1.5"), 3)
                        .toString())
                .doesNotContain("failure-retry");
    }

    @Test
    void aNewClusterGetsAGracePeriodUnlessItSetsOne() {
        Element empty = Element.of("cib");

        assertThat(options(empty, 2)).containsExactly("two-node=true", "no-quorum-grace=30s", "failure-retry=true");
        assertThat(options(InitialOptions.setIfAbsent(empty, "no-quorum-grace", "0"), 3))
                .containsExactly("no-quorum-grace=0", "failure-retry=true");
    }
}
