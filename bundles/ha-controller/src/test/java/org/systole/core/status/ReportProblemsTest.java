package org.systole.core.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.report.ClusterReport;
import org.systole.core.model.Problem;
import org.systole.core.model.Votes;
import org.systole.policy.state.ClusterReports;

class ReportProblemsTest {
    private static final String CIB = """
            <cib have-quorum="1"><configuration><constraints>
              <rsc_location id="cli-ban-web-on-n1" rsc="web"><rule id="r" score="-INFINITY">
                <expression id="e" attribute="#uname" operation="eq" value="n1"/>
                <date_expression id="d" operation="lt" end="2026-11-23 12:00:00Z"/>
              </rule></rsc_location>
            </constraints></configuration></cib>""";

    @Test
    void aBanIsAProblemUntilItsLifetimeEnds() throws Xml.Malformed {
        assertThat(problemsAt("2026-11-23T11:59:59Z")).anyMatch(text -> text.contains("cli-ban-web-on-n1"));
        assertThat(problemsAt("2026-11-23T12:00:00Z")).noneMatch(text -> text.contains("cli-ban-web-on-n1"));
    }

    /** A fence device starts elsewhere without waiting for the fencing of its former node. */
    @ParameterizedTest
    @CsvSource({"stonith, false, false", "stonith, true, true", "systemd, false, true"})
    void onlyAFenceDeviceMayAlsoBeActiveOnALostNode(String agentClass, boolean member, boolean reported)
            throws Xml.Malformed {
        String cib = """
                <cib have-quorum="1"><configuration>
                  <nodes><node id="n1" uname="n1"/><node id="n2" uname="n2"/></nodes>
                  <resources><primitive id="p" class="%s" type="x"/></resources>
                </configuration><status>%s%s</status></cib>""".formatted(agentClass, running("n1", agentClass, true), running("n2", agentClass, member));

        assertThat(problems(cib, "2026-11-23T12:00:00Z").stream().anyMatch(p -> p.contains("is active on 2 nodes")))
                .isEqualTo(reported);
    }

    private static String running(String node, String agentClass, boolean member) {
        return """
                <node_state id="%1$s" uname="%1$s" in_ccm="%3$s" crmd="%4$s" join="member" expected="member">
                  <lrm><lrm_resources><lrm_resource id="p" class="%2$s" type="x">
                    <lrm_rsc_op id="p_last_0" operation="start" interval="0" call-id="1" rc-code="0" op-status="0"/>
                  </lrm_resource></lrm_resources></lrm>
                </node_state>""".formatted(node, agentClass, member, member ? "online" : "offline");
    }

    private static List<String> problemsAt(String time) throws Xml.Malformed {
        return problems(CIB, time);
    }

    private static List<String> problems(String xml, String time) throws Xml.Malformed {
        Element cib = Xml.parse("cib", xml);
        ClusterReport report =
                ClusterReports.of(cib, new ClusterReport.Surroundings("systole", "", agent -> "", List.of()));
        return ReportProblems.of(report, new Votes(3, 3), cib.childOrEmpty("configuration"), Instant.parse(time))
                .stream()
                .map(Problem::toString)
                .toList();
    }
}
