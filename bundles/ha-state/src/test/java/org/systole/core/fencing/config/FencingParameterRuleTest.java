package org.systole.core.fencing.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.systole.api.agent.ResourceAgent.Parameter;
import org.systole.api.fencing.FencingDriver.Metadata;
import org.systole.cib.load.CibFile;
import org.systole.cib.load.Loading;
import org.systole.cib.verify.Finding;
import org.systole.cib.verify.Known;

class FencingParameterRuleTest {
    private static final Metadata STRIP = new Metadata(
            "a strip", List.of(Parameter.required("ip", "its address"), Parameter.optional("switch", "", "the unit")));

    private static List<Finding> findings(String type, String pairs) {
        String cib = "<cib validate-with=\"pacemaker-3.9\"><configuration><crm_config/><nodes/><resources>\n"
                + "<primitive id=\"pdu\" class=\"stonith\" type=\"" + type + "\">"
                + "<instance_attributes id=\"pdu-params\">\n" + pairs + "\n</instance_attributes></primitive>\n"
                + "</resources><constraints/></configuration><status/></cib>";
        Loading.Loaded loaded = (Loading.Loaded) CibFile.load("cib.xml", cib, Known.NOTHING);
        return FencingParameterRule.findings(
                loaded.cib(), t -> Optional.of(STRIP).filter(s -> t.equals("strip")));
    }

    private static String pair(String name, String value) {
        return "<nvpair id=\"pdu-" + name + "\" name=\"" + name + "\" value=\"" + value + "\"/>";
    }

    @Test
    void whatNobodyReadsIsAnErrorWhereItStands() {
        assertThat(findings("strip", pair("ip", "x") + "\n" + pair("swich", "2")))
                .singleElement()
                .satisfies(f -> assertThat(f.toString())
                        .startsWith("cib.xml:4:")
                        .contains(
                                "error [fencing-parameter-unknown] fence device pdu: parameter swich=2 is unknown",
                                "did you mean 'switch'?"));
    }

    @Test
    void whatIsMissingIsAWarning() {
        assertThat(findings("strip", pair("switch", "2"))).singleElement().satisfies(f -> assertThat(f.toString())
                .contains("warning [fencing-parameter-missing]", "parameter ip is required"));
    }

    @Test
    void ofADriverThatCannotBeAskedNothingIsSaid() {
        assertThat(findings("other", pair("swich", "2"))).isEmpty();
    }
}
