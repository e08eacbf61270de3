package org.systole.cib.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.api.Test;
import org.systole.cib.Xml;
import org.systole.cib.view.rule.EvaluationTime;
import org.systole.cib.view.rule.RuleZone;

class TimedConfigurationTest {
    private static final String NIGHT =
            "<date_expression id='d' operation='date_spec'><date_spec id='h' hours='1-2'/></date_expression>";

    private static TimedConfiguration inMaintenanceWhen(String expression) throws Xml.Malformed {
        return new TimedConfiguration(Xml.parse(
                "test",
                "<configuration><crm_config><cluster_property_set id='s'><rule id='r' score='0'>" + expression
                        + "</rule><nvpair id='m' name='maintenance-mode' value='true'/>"
                        + "</cluster_property_set></crm_config></configuration>"));
    }

    private static EvaluationTime at(String time, String zone) {
        return new EvaluationTime(Instant.parse("2030-01-01T" + time + ":00Z"), RuleZone.of(ZoneId.of(zone)));
    }

    @Test
    void followsTheTimeAndTheZone() throws Xml.Malformed {
        TimedConfiguration configuration = inMaintenanceWhen(NIGHT);

        assertThat(configuration.options(at("00:30", "UTC")).maintenance()).isFalse();
        assertThat(configuration.options(at("01:30", "UTC")).maintenance()).isTrue();
        assertThat(configuration.view(at("03:00", "UTC")).options().maintenance())
                .isFalse();
        assertThat(configuration.view(at("00:30", "Europe/Berlin")).options().maintenance())
                .isTrue();
    }

    @Test
    void isResolvedAgainOnlyWhenAnExpressionChangesItsValue() throws Xml.Malformed {
        TimedConfiguration configuration = inMaintenanceWhen(NIGHT);
        Configuration night = configuration.view(at("01:00", "UTC"));

        assertThat(configuration.differs(at("01:00", "UTC"), at("02:59", "UTC")))
                .isFalse();
        assertThat(configuration.view(at("02:59", "UTC"))).isSameAs(night);
        assertThat(configuration.differs(at("02:59", "UTC"), at("03:00", "UTC")))
                .isTrue();
        assertThat(configuration.view(at("03:00", "UTC"))).isNotSameAs(night);
    }

    @Test
    void knowsWhetherItDependsOnTheTime() throws Xml.Malformed {
        assertThat(inMaintenanceWhen(NIGHT).dependsOnTime()).isTrue();
        assertThat(inMaintenanceWhen("").dependsOnTime()).isFalse();
    }

    /** The state machine evaluates it, where an exception would stop every node. */
    @Test
    void aRangeThatEndsBeyondTheCalendarNeverEnds() throws Xml.Malformed {
        TimedConfiguration configuration =
                inMaintenanceWhen("<date_expression id='d' operation='in_range' start='2020-01-01'>"
                        + "<duration id='u' years='99999999999'/></date_expression>");

        assertThat(configuration.options(at("00:00", "UTC")).maintenance()).isTrue();
    }
}
