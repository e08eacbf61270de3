package org.systole.policy.simulate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.policy.simulate.TwoNodes.op;
import static org.systole.policy.simulate.TwoNodes.probed;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.cib.Xml;

class ResourceTextTest {
    private static final String AGENT = "class='ocf' provider='test' type='Web'";

    private static String web(String operations) {
        return "<primitive id='web' " + AGENT + "><operations>" + operations + "</operations></primitive>";
    }

    @ParameterizedTest
    @CsvSource({"5, Not installed", "2, Invalid parameter"})
    void saysWhyAProbeCouldNotTellWhereTheNodeGaveItsName(int code, String words) throws Xml.Malformed {
        String named = probed(code).replace("<lrm_rsc_op ", "<lrm_rsc_op on_node='n1' ");
        assertThat(TwoNodes.report(web(""), AGENT, named, probed(7)))
                .contains("* web (ocf:test:Web): Stopped (" + words + ")");
        assertThat(TwoNodes.report(web(""), AGENT, probed(code), probed(7)))
                .contains("* web (ocf:test:Web): Stopped")
                .noneMatch(l -> l.contains(words));
    }

    @Test
    void takesACopyWhoseFailureIsIgnoredForOneThatRuns() throws Xml.Malformed {
        String resources =
                "<clone id='c'>" + web("<op id='m' name='monitor' interval='10s' on-fail='ignore'/>") + "</clone>";
        String failed = op(2, "start", 0, 0, 0) + op(3, "monitor", 10, 1, 0);
        assertThat(TwoNodes.report(resources, AGENT, failed, probed(7)))
                .contains("* Started: [ n1 ]")
                .noneMatch(l -> l.contains("failure ignored"));
    }

    @Test
    void takesACopyThatNobodyTouchesForWantOfADeviceForOneThatRuns() throws Xml.Malformed {
        String state = "<node_state id='1' uname='n1' in_ccm='true' crmd='online' join='member' expected='member'>"
                + "<lrm><lrm_resources><lrm_resource id='web' " + AGENT + ">" + op(2, "start", 0, 0, 0)
                + "</lrm_resource></lrm_resources></lrm></node_state>";
        String cib = "<cib have-quorum='1' crm_feature_set='3.16.1'><configuration><crm_config/><nodes>"
                + "<node id='1' uname='n1'/></nodes><resources><clone id='c'>" + web("")
                + "</clone></resources><constraints/></configuration><status>" + state + "</status></cib>";
        assertThat(SimulateReport.of(Xml.parse("test", cib), Samples.NOW).text())
                .contains("* Started: [ n1 ]")
                .doesNotContain("Started n1");
    }

    @Test
    void remembersAFailureThatIsIgnoredOverALaterSuccess() throws Xml.Malformed {
        String resources = web("<op id='m' name='start' interval='0' on-fail='ignore'/>");
        String failed = op(2, "start", 0, 1, 0) + op(3, "monitor", 10, 0, 0);
        assertThat(TwoNodes.report(resources, AGENT, failed, probed(7)))
                .contains("* web (ocf:test:Web): Started n1 (failure ignored)");
    }

    @Test
    void doesNotMentionAnIgnoredFailureThatHasExpired() throws Xml.Malformed {
        String resources = web("<op id='m' name='monitor' interval='10s' on-fail='ignore'/>")
                .replace(
                        "<operations>",
                        "<meta_attributes id='w'><nvpair id='w1' name='failure-timeout' value='1min'/>"
                                + "</meta_attributes><operations>");
        String failed = op(2, "start", 0, 0, 0) + op(3, "monitor", 10, 1, 0);
        String old = failed.replace("<lrm_rsc_op ", "<lrm_rsc_op last-rc-change='1' ");
        assertThat(TwoNodes.report(resources, AGENT, failed, probed(7)))
                .contains("* web (ocf:test:Web): Started n1 (failure ignored)");
        assertThat(TwoNodes.report(resources, AGENT, old, probed(7))).contains("* web (ocf:test:Web): Started n1");
    }

    @Test
    void namesOnlyNodesThatKnowOfACloneWhereConstraintsMustNameThemFirst() throws Xml.Malformed {
        String member = "' in_ccm='true' crmd='online' join='member' expected='member'>";
        String text = SimulateReport.of(
                        Xml.parse(
                                "test",
                                "<cib have-quorum='1'><configuration><crm_config><cluster_property_set id='p'>"
                                        + "<nvpair id='p1' name='symmetric-cluster' value='false'/>"
                                        + "</cluster_property_set></crm_config><nodes><node id='1' uname='n1'/>"
                                        + "<node id='2' uname='n2'/></nodes><resources><clone id='c'>" + web("")
                                        + "</clone></resources><constraints/></configuration><status>"
                                        + "<node_state id='1" + member + "<lrm id='1'><lrm_resources>"
                                        + "<lrm_resource id='web' " + AGENT + ">" + probed(7)
                                        + "</lrm_resource></lrm_resources></lrm></node_state>"
                                        + "<node_state id='2" + member + "</node_state></status></cib>"),
                        Samples.NOW)
                .text();
        assertThat(text).contains("* Stopped: [ n1 ]");
    }

    @ParameterizedTest
    @CsvSource({
        "<group id='g'>META WEB</group>, '* Resource Group: g (disabled, unmanaged):'",
        "<clone id='c'>META WEB</clone>, '* Clone Set: c [web] (disabled, unmanaged):'",
        "<bundle id='b'>META<docker image='i'/><network ip-range-start='10.0.0.1'/>WEB</bundle>, "
                + "'* Container bundle: b [i] (unmanaged):'"
    })
    void saysOfAWholeFirstThatItIsUnmanaged(String whole, String line) throws Xml.Malformed {
        String meta = "<meta_attributes id='m'><nvpair id='m1' name='target-role' value='Stopped'/>"
                + "<nvpair id='m2' name='is-managed' value='false'/></meta_attributes>";
        String resources = whole.replace("META", meta).replace("WEB", web(""));
        assertThat(TwoNodes.report(resources, AGENT, probed(7), probed(7))).contains(line);
    }

    @Test
    void saysWhereAStopIsUnderWayThoughNothingRanThere() throws Xml.Malformed {
        String unmanaged = web("").replace(
                        "<operations>",
                        "<meta_attributes id='w'><nvpair id='w1' name='is-managed' value='false'/></meta_attributes>"
                                + "<operations>");
        String stop = op(2, "stop", 0, 193, 0).replace("op-status='0'", "op-status='-1'");
        assertThat(TwoNodes.report(unmanaged, AGENT, probed(7), probed(7) + stop))
                .containsSubsequence(
                        "* web (ocf:test:Web): Stopping n2 (unmanaged)",
                        "* web (ocf:test:Web): Stopped n2 (unmanaged)");
    }

    @Test
    void countsNoCopyWithALineOfItsOwnAmongThoseThatRun() throws Xml.Malformed {
        String resources = "<clone id='c'><meta_attributes id='m'><nvpair id='m1' name='clone-max' value='1'/>"
                + "</meta_attributes>" + web("") + "</clone>";
        String runs = op(2, "start", 0, 0, 0);
        assertThat(TwoNodes.report(resources, AGENT, runs, probed(7)))
                .contains("* Started: [ n1 ]")
                .doesNotContain("* Stopped: [ n2 ]");
        assertThat(TwoNodes.report(resources, AGENT, runs + op(3, "monitor", 10, 1, 0), probed(7)))
                .containsSubsequence("* web (ocf:test:Web): FAILED n1", "* Stopped: [ n2 ]");
    }

    @Test
    void listsALostNodeAmongThoseWithoutACopyThoughOneRunsThereUnmanaged() throws Xml.Malformed {
        String history = "<lrm><lrm_resources><lrm_resource id='web' class='ocf' provider='test' type='Web'>"
                + op(2, "start", 0, 0, 0) + "</lrm_resource></lrm_resources></lrm></node_state>";
        String cib = """
                <cib have-quorum="1" crm_feature_set="3.16.1"><configuration><crm_config/>
                  <nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes>
                  <resources>
                    <clone id="c"><primitive id="web" class="ocf" provider="test" type="Web">
                      <meta_attributes id="m"><nvpair id="m1" name="is-managed" value="false"/></meta_attributes>
                    </primitive></clone>
                    <primitive id="fence" class="stonith" type="fence_x"/>
                  </resources><constraints/></configuration>
                <status>
                  <node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member">HISTORY
                  <node_state id="2" uname="n2" in_ccm="false" crmd="offline" join="member" expected="member">HISTORY
                </status></cib>
                """.replace("HISTORY", history);
        assertThat(SimulateReport.of(Xml.parse("test", cib), Samples.NOW).text())
                .contains("Started n2 (UNCLEAN, unmanaged)\n      * Stopped: [ n2 ]\n");
    }

    @Test
    void callsNothingUncleanThatRunsOnSeveralNodes() throws Xml.Malformed {
        String state = "<node_state id='N' uname='nN' in_ccm='false' crmd='offline' join='member' expected='member'>"
                + "<lrm><lrm_resources><lrm_resource id='web' " + AGENT + ">" + op(2, "start", 0, 0, 0)
                + "</lrm_resource></lrm_resources></lrm></node_state>";
        String cib = "<cib have-quorum='1' crm_feature_set='3.16.1'><configuration><crm_config/><nodes>"
                + "<node id='1' uname='n1'/><node id='2' uname='n2'/></nodes><resources>" + web("")
                + "<primitive id='fence' class='stonith' type='fence_x'/></resources><constraints/></configuration>"
                + "<status>" + state.replace("N'", "1'") + state.replace("N'", "2'") + "</status></cib>";
        assertThat(SimulateReport.of(Xml.parse("test", cib), Samples.NOW).text())
                .contains("Started [ n1 n2 ]")
                .doesNotContain("(UNCLEAN)");
    }

    @Test
    void callsAnUncleanNodeOnlineThoughItHasNotJoined() throws Xml.Malformed {
        String cib = """
                <cib have-quorum="1" crm_feature_set="3.16.1"><configuration><crm_config/>
                  <nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes>
                  <resources>
                    <primitive id="web" class="ocf" provider="test" type="Web"/>
                    <primitive id="fence" class="stonith" type="fence_x"/>
                  </resources><constraints/></configuration>
                <status>
                  <node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member"/>
                  <node_state id="2" uname="n2" in_ccm="true" crmd="online" join="down" expected="member">
                    <lrm><lrm_resources><lrm_resource id="web" class="ocf" provider="test" type="Web">HISTORY
                    </lrm_resource></lrm_resources></lrm></node_state>
                </status></cib>
                """.replace("HISTORY", op(2, "start", 0, 0, 0) + op(3, "stop", 0, 1, 0));
        assertThat(SimulateReport.of(Xml.parse("test", cib), Samples.NOW).text())
                .contains("Node n2: UNCLEAN (online)");
    }
}
