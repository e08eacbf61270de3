package org.systole.core.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.report.ClusterReport;
import org.systole.core.model.Problem;
import org.systole.core.model.Votes;
import org.systole.policy.state.ClusterReports;

class ReportProblemsTest {
    private static final String CIB =
            """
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

    private static List<String> problemsAt(String time) throws Xml.Malformed {
        Element cib = Xml.parse("cib", CIB);
        ClusterReport report =
                ClusterReports.of(cib, new ClusterReport.Surroundings("systole", "", agent -> "", List.of()));
        return ReportProblems.of(report, new Votes(3, 3), cib.childOrEmpty("configuration"), Instant.parse(time))
                .stream()
                .map(Problem::toString)
                .toList();
    }
}
