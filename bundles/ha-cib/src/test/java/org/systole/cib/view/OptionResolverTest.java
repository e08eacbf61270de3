package org.systole.cib.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.cib.Xml;
import org.systole.cib.view.rule.EvaluationTime;
import org.systole.cib.view.rule.RuleZone;

class OptionResolverTest {
    private static ClusterOptions read(String sets) throws Xml.Malformed {
        return ClusterOptions.of(
                Xml.parse("test", "<configuration><crm_config>" + sets + "</crm_config></configuration>"),
                new EvaluationTime(Instant.parse("2030-01-01T00:00:00Z"), RuleZone.UTC));
    }

    @ParameterizedTest
    @CsvSource({
        "timeout, 30s, 40s, 30s",
        "timeout, soon, 40s, 40s",
        "timeout, soon, later, 60s",
        "enabled, false, true, true",
        "enabled, true, false, true",
        "enabled, flase, false, true",
        "enabled, no, off, false",
        "watchdog-timeout, 30s, 1min, 1min",
        "watchdog-timeout, -1, 30s, 30s",
        "watchdog-timeout, 30s, 0s, 0",
        "watchdog-timeout, 3O, 30s, 0"
    })
    void bothNamesHaveOneValue(String suffix, String current, String old, String expected) throws Xml.Malformed {
        ClusterOptions options = read("""
                <cluster_property_set id="s">
                  <nvpair id="a" name="stonith-%s" value="%s"/><nvpair id="b" name="fencing-%s" value="%s"/>
                </cluster_property_set>""".formatted(suffix, old, suffix, current));

        assertThat(options.value("fencing-" + suffix)).isEqualTo(expected);
        assertThat(options.value("stonith-" + suffix)).isEqualTo(expected);
    }

    @Test
    void accessControlStaysInForceWhenItsRuleHasExpired() throws Xml.Malformed {
        ClusterOptions options = read("""
                <cluster_property_set id="s">
                  <rule id="r" score="0"><date_expression id="d" operation="lt" end="2020-01-01"/></rule>
                  <nvpair id="a" name="enable-acl" value="true"/><nvpair id="m" name="maintenance-mode" value="true"/>
                </cluster_property_set>""");

        assertThat(options.value("enable-acl")).isEqualTo("true");
        assertThat(options.maintenance()).isFalse();
    }

    @Test
    void aNameThatTheTableLacksIsAProgrammingError() throws Xml.Malformed {
        ClusterOptions options = read("");

        assertThatIllegalArgumentException().isThrownBy(() -> options.value("fencing-enabeld"));
    }
}
