package org.systole.cib.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.cib.Element;
import org.systole.cib.PacemakerTools;
import org.systole.cib.Xml;
import org.systole.cib.view.rule.RuleContext;
import org.systole.cib.view.rule.RuleZone;
import org.systole.cib.view.rule.Rules;

/**
 * Date rules hold where crm_simulate says so, whatever the time zone of the machine. A date without an offset it takes
 * by the offset of the day it runs on, so these are compared where clocks are never changed.
 */
@Tag("extended")
class DateRulesAgainstPacemakerTest {
    private static final List<String> MOMENTS = List.of(
            "2020-01-15T02:30:00Z",
            "2020-01-15T09:30:00Z",
            "2020-03-29T00:30:00Z",
            "2020-03-29T08:30:00Z",
            "2020-07-05T22:30:00Z",
            "2020-12-31T23:30:00Z");

    private static final String FILE = """
            <cib crm_feature_set="3.16.2" validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0"
             have-quorum="1" execution-date="%d"><configuration><crm_config><cluster_property_set id="c">
            <nvpair id="c1" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
            <nodes><node id="1" uname="n1"/></nodes>
            <resources><primitive id="a" class="ocf" provider="pacemaker" type="Dummy"/></resources>
            <constraints><rsc_location id="l" rsc="a"><rule id="r" score="-INFINITY">%s</rule></rsc_location></constraints>
            </configuration><status><node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member"
             expected="member"><lrm id="1"><lrm_resources/></lrm></node_state></status></cib>
            """;

    @TempDir
    Path directory;

    private void compare(List<String> zones, List<String> conditions) throws Xml.Malformed {
        assumeTrue(PacemakerTools.installed("crm_simulate"), "needs pacemaker-cli-utils");
        List<String> different = new ArrayList<>();
        int held = 0;
        for (String zone : zones) {
            for (String moment : MOMENTS) {
                for (String condition : conditions) {
                    Instant now = Instant.parse(moment);
                    String expression = "<date_expression id='e' " + condition + "</date_expression>";
                    Element cib = Xml.parse("test", FILE.formatted(now.getEpochSecond(), expression));
                    Element rule = cib.descendants()
                            .filter(e -> e.name().equals("rule"))
                            .findFirst()
                            .orElseThrow();
                    boolean ours = Rules.hold(rule, RuleContext.at(now, RuleZone.of(ZoneId.of(zone))));
                    held += ours ? 1 : 0;
                    if (ours != theirs(zone, cib)) {
                        different.add(zone + " " + moment + " " + condition + " ours: " + ours);
                    }
                }
            }
        }
        assertThat(different).isEmpty();
        assertThat(held).isPositive();
    }

    /** Where the rule holds, the resource must not start. */
    private boolean theirs(String zone, Element cib) {
        String file = PacemakerTools.write(directory, "cib.xml", cib);
        String output = PacemakerTools.run(directory, "env", "TZ=" + zone, "crm_simulate", "-S", "-x", file)
                .output();
        assertThat(output).contains("Transition Summary");
        return !output.contains("* Start ");
    }

    @Test
    void hoursAndDays() throws Xml.Malformed {
        compare(
                List.of("UTC", "Europe/Berlin", "America/New_York"),
                List.of(
                        "operation='date_spec'><date_spec id='d' hours='10-18'/>",
                        "operation='date_spec'><date_spec id='d' weekdays='1' months='7'/>",
                        "operation='date_spec'><date_spec id='d' years='2021-'/>"));
    }

    @Test
    void datesWithoutAnOffset() throws Xml.Malformed {
        compare(
                List.of("UTC", "Asia/Tokyo"),
                List.of(
                        "operation='gt' start='2020-01-15 10:00:00'>",
                        "operation='lt' end='2020-01-15 10:00:00Z'>",
                        "operation='in_range' start='2020-03-28 17:00'><duration id='d' days='1'/>"));
    }
}
