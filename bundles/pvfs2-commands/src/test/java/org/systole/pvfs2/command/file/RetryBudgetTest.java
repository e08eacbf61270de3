package org.systole.pvfs2.command.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.systole.cib.Xml;
import org.systole.cib.verify.Finding;
import org.systole.core.command.session.FakeTerminal;

class RetryBudgetTest {
    private final FakeTerminal files = new FakeTerminal();

    private List<Finding> findings(String startTimeout) throws Xml.Malformed {
        return findings(startTimeout, "client-retry-budget");
    }

    private List<Finding> findings(String startTimeout, String code) throws Xml.Malformed {
        return Pvfs2FileFindings.of(Xml.parse("cib.xml", """
                        <cib><configuration>
                          <crm_config><cluster_property_set id="o">
                            <nvpair id="o-t" name="stonith-timeout" value="30s"/></cluster_property_set></crm_config>
                          <resources><group id="server0">
                            <primitive id="pvfs0" class="ocf" provider="external" type="PVFS2">
                              <instance_attributes id="a">
                                <nvpair id="a-f" name="fsconfig" value="/etc/pvfs2-fs.conf"/></instance_attributes>
                              <operations>
                                <op id="m" name="monitor" interval="10s" timeout="20s"/>
                                <op id="s" name="start" interval="0" timeout="%s"/>
                              </operations>
                            </primitive>
                          </group></resources>
                        </configuration></cib>
                        """.formatted(startTimeout)), files::read).stream()
                .filter(finding -> finding.code().equals(code))
                .toList();
    }

    @Test
    void warnsWhenClientsGiveUpBeforeTheServerCanBeBack() throws Exception {
        files.file("/etc/pvfs2-fs.conf", "<Defaults>\n ClientRetryLimit 5 # times\n ClientRetryDelayMilliSecs 2000\n");

        assertThat(findings("90s")).singleElement().satisfies(finding -> {
            assertThat(finding.code()).isEqualTo("client-retry-budget");
            assertThat(finding.severity()).isEqualTo(Finding.Severity.WARNING);
            assertThat(finding.sentence())
                    .contains("give up after 10 s (ClientRetryLimit 5 x ClientRetryDelayMilliSecs 2000)")
                    .contains("pvfs0 may be unavailable for 150 s: 30 to detect the failure")
                    .contains("30 to fence")
                    .contains("90 to start");
            assertThat(finding.fix()).endsWith("ClientRetryDelayMilliSecs 500, ClientRetryLimit 300");
            assertThat(finding.location().line()).isEqualTo(5);
        });
    }

    @Test
    void knowsWhatPvfs2DoesWithoutASetting() throws Exception {
        files.file("/etc/pvfs2-fs.conf", "<Defaults>\n");

        assertThat(findings("90s").get(0).sentence()).contains("give up after 10 s");
    }

    @Test
    void isContentWithThePatienceOfTheFoundingDocument() throws Exception {
        files.file("/etc/pvfs2-fs.conf", "ClientRetryLimit 5\nClientRetryDelayMilliSecs 33000\n");

        assertThat(findings("90s")).isEmpty();
        assertThat(findings("120s")).hasSize(1);
    }

    @Test
    void assumesWhatPvfs2DoesWhereTheFileIsNotHereAndOnlyNotesIt() throws Exception {
        assertThat(findings("90s")).singleElement().satisfies(finding -> {
            assertThat(finding.code()).isEqualTo("client-retry-budget");
            assertThat(finding.severity()).isEqualTo(Finding.Severity.INFO);
            assertThat(finding.sentence())
                    .contains("cannot be read here; with PVFS2's defaults", "5 x ClientRetryDelayMilliSecs 2000");
        });
    }

    @Test
    void aTimeoutThatExpiresDuringAMoveIsRaisedAndALongerOneIsKept() throws Exception {
        String file = "<Defaults>\nClientRetryLimit 600\nClientRetryDelayMilliSecs 500\nClientJobFlowTimeoutSecs 60\n";
        files.file("/etc/pvfs2-fs.conf", file + "ClientJobBMITimeoutSecs 3\n");
        Finding stall = findings("90s", "client-stall").get(0);
        assertThat(stall.severity()).isEqualTo(Finding.Severity.WARNING);
        assertThat(stall.sentence()).contains("can hang", "ClientJobBMITimeoutSecs 3 expires");
        assertThat(stall.fix()).endsWith(": ClientJobBMITimeoutSecs 30");

        files.file("/etc/pvfs2-fs.conf", file + "ClientJobBMITimeoutSecs 30\n");
        assertThat(findings("90s", "client-stall").get(0).severity()).isEqualTo(Finding.Severity.INFO);
    }

    @Test
    void statesTheLongestStallAndTheLinesThatShortenIt() throws Exception {
        files.file("/etc/pvfs2-fs.conf", "<Defaults>\nClientRetryLimit 100\n");
        Finding stall = findings("90s", "client-stall").get(0);
        assertThat(stall.severity()).isEqualTo(Finding.Severity.WARNING);
        assertThat(stall.sentence()).contains("up to 303 s longer than a failover");

        String advised = stall.fix().replaceFirst(".*: ", "").replace(", ", "\n");
        files.file("/etc/pvfs2-fs.conf", "<Defaults>\n" + advised);

        assertThat(advised).as("as patient as before").contains("ClientRetryLimit 400");
        assertThat(findings("90s")).isEmpty();
        assertThat(findings("90s", "client-stall").get(0).severity()).isEqualTo(Finding.Severity.INFO);
    }
}
