package org.systole.itests.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CibBuilderTest {
    private final CibBuilder cib = new CibBuilder();

    @Test
    void aMemberAppearsOnlyInItsGroupAndAsLastDefined() {
        Stream.of("primitive a params fixed=one", "group g a", "primitive a params fixed=\"x y\"")
                .forEach(cib::add);

        assertThat(cib.xml())
                .containsOnlyOnce("<primitive")
                .contains("<group id=\"g\"><primitive id=\"a\"", "value=\"x y\"")
                .doesNotContain("\"one\"");
    }

    @Test
    void aSettingCountsOnlyInItsScope() {
        cib.add("primitive a params priority=1 op monitor enabled=false");

        assertThat(cib.xml()).contains("enabled=\"false\"");
        assertThat(cib.settings())
                .extracting(setting -> setting.scope() + " " + setting.name())
                .contains("OPERATION enabled")
                .doesNotContain("ALERT enabled", "RESOURCE priority");
    }
}
