package org.systole.cib.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.systole.cib.Xml;
import org.systole.cib.view.rule.RuleContext;

class AlertTest {
    private static final String CONFIGURATION = """
            <configuration>
              <rsc_defaults><meta_attributes id="d"><nvpair id="shared" name="site" value="north"/></meta_attributes></rsc_defaults>
              <alerts>
                <alert id="a" path="/opt/pager">
                  <meta_attributes id="low" score="1">
                    <nvpair id="l1" name="timeout" value="5s"/><nvpair id="l2" name="timestamp-format" value="%s"/>
                  </meta_attributes>
                  <meta_attributes id="high" score="2"><nvpair id="h1" name="timeout" value="PT2M"/></meta_attributes>
                  <meta_attributes id="quiet">
                    <rule id="q"><date_expression id="q1" operation="lt" end="2030-01-01"/></rule>
                    <nvpair id="q2" name="enabled" value="Off"/>
                  </meta_attributes>
                  <instance_attributes id="i"><nvpair id="i1" name="level" value="1"/><nvpair id-ref="shared"/></instance_attributes>
                  <select><select_nodes/><select_attributes><attribute id="s" name="standby"/></select_attributes></select>
                  <recipient id="r1" value="ana"/>
                  <recipient id="r2" value="ben">
                    <meta_attributes id="m"><nvpair id="m1" name="timeout" value="1500ms"/><nvpair id="m2" name="nodes" value="n1, n2"/></meta_attributes>
                    <instance_attributes id="j"><nvpair id="j1" name="level" value="2"/></instance_attributes>
                  </recipient>
                </alert>
                <alert id="b" path="notify:email"><instance_attributes id-ref="i"/></alert>
              </alerts>
            </configuration>""";

    private static List<Alert> at(String time) throws Xml.Malformed {
        return Alert.allOf(Xml.parse("test", CONFIGURATION), RuleContext.at(Instant.parse(time)));
    }

    private static Alert alert(int index) throws Xml.Malformed {
        return at("2031-01-01T00:00:00Z").get(index);
    }

    @Test
    void rulesDecideWhetherAnAlertIsEnabled() throws Xml.Malformed {
        assertThat(at("2029-01-01T00:00:00Z").get(0).filter().enabled()).isFalse();
        assertThat(alert(0).filter().enabled()).isTrue();
    }

    @Test
    void theHigherScoreWinsAndARecipientOverridesItsAlert() throws Xml.Malformed {
        Alert.Recipient ana = alert(0).recipients().get(0);
        Alert.Recipient ben = alert(0).recipients().get(1);

        assertThat(ana.timeout()).hasMinutes(2);
        assertThat(ben.timeout()).hasMillis(1500);
        assertThat(ben.timestampFormat()).isEqualTo("%s");
        assertThat(ben.parameters()).isEqualTo(Map.of("level", "2", "site", "north"));
    }

    @Test
    void anAlertWithoutRecipientsHasOneWithDefaultsAndReferencesAreFollowed() throws Xml.Malformed {
        assertThat(alert(1).notifierType()).isEqualTo("email");
        assertThat(alert(1).recipients()).singleElement().satisfies(recipient -> {
            assertThat(recipient.value()).isEmpty();
            assertThat(recipient.timeout()).hasSeconds(30);
            assertThat(recipient.timestampFormat()).isEqualTo("%H:%M:%S.%06N");
            assertThat(recipient.parameters()).isEqualTo(Map.of("level", "1", "site", "north"));
        });
    }

    @Test
    void readsFilters() throws Xml.Malformed {
        assertThat(alert(0).filter().groups()).containsExactly("nodes", "attributes");
        assertThat(alert(0).filter().attributes()).containsExactly("standby");
        assertThat(alert(0).recipients().get(1).filter().nodes()).containsExactly("n1", "n2");
    }
}
