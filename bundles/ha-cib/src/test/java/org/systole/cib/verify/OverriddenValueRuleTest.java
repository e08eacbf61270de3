package org.systole.cib.verify;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.systole.cib.Xml;

class OverriddenValueRuleTest {
    private static final String RULE =
            "<rule id='r' score='0'><date_expression id='d' operation='gt' start='2030-01-01'/></rule>";

    private static List<String> overridden(String score, String rule, String value) throws Xml.Malformed {
        String cib = """
                <cib><configuration><crm_config/><nodes/><resources/><constraints/><rsc_defaults>
                  <meta_attributes id='first'><nvpair id='a' name='priority' value='1'/></meta_attributes>
                  <meta_attributes id='second' score='%s'>%s
                    <nvpair id='b' name='priority' value='%s'/></meta_attributes>
                </rsc_defaults></configuration></cib>
                """;
        return Verifier.verify(Xml.parse("cib", cib.formatted(score, rule, value))).stream()
                .filter(finding -> finding.code().equals("overridden-value"))
                .map(Finding::object)
                .toList();
    }

    @Test
    void namesTheValueThatNeverApplies() throws Xml.Malformed {
        assertThat(overridden("10", "", "2")).containsExactly("a");
        assertThat(overridden("0", "", "2")).containsExactly("b");
        assertThat(overridden("0", RULE, "2")).containsExactly("b");
    }

    @Test
    void acceptsAnEqualValueAndAnExceptionWithARule() throws Xml.Malformed {
        assertThat(overridden("10", "", "1")).isEmpty();
        assertThat(overridden("10", "", "#default")).isEmpty();
        assertThat(overridden("10", RULE, "2")).isEmpty();
    }
}
