package org.systole.cib.verify;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ProbeCountRuleTest {
    private static String repeated(String xml) {
        return IntStream.range(0, 150)
                .mapToObj(number -> xml.replace("#", "" + number))
                .collect(Collectors.joining());
    }

    private static boolean warns(String discovery) {
        return Verified.verify(
                        "",
                        repeated("<node id='#' uname='n#'/>"),
                        repeated(Verified.dummy("r#")),
                        repeated("<rsc_location id='l#' rsc='r#' node='n#' score='0' resource-discovery='" + discovery
                                + "'/>"))
                .stream()
                .anyMatch(finding -> finding.code().equals("too-many-probes"));
    }

    @Test
    void onlyProbesWithinAScopeCount() {
        assertThat(warns("always")).isTrue();
        assertThat(warns("exclusive")).isFalse();
    }
}
