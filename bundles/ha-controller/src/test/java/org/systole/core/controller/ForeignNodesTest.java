package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.change.ForeignNodes;
import org.systole.core.request.Answer;

class ForeignNodesTest {
    private static final String NODE4 = "<nodes><node id='4' uname='node4'/></nodes>";
    private static final String DEVICE = "<resources>" + CoordinatedCluster.DEVICE + "</resources>";
    private static final String SERVICE =
            "<resources>" + CoordinatedCluster.DEVICE + CoordinatedCluster.service("web") + "</resources>";

    private final CoordinatedCluster cluster = new CoordinatedCluster(DEVICE).settle();

    private static String configuration(String nodes) {
        return "<configuration><crm_config/>" + nodes + SERVICE + "<constraints/></configuration>";
    }

    private static void assertRefused(Answer answer, String... texts) {
        assertThat(answer).isInstanceOf(Answer.Refused.class).asString().contains(texts);
    }

    @Test
    void aMachineOutsideTheClusterIsRefused() {
        assertRefused(cluster.replace(NODE4), "node4 is not a node of this cluster", "systole invite");

        cluster.replace(SERVICE);

        assertThat(cluster.running()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"stonith-enabled", "startup-fencing"})
    void fencingIsNotEnabledWhileOneIsListed(String option) {
        String options = "<crm_config><cluster_property_set id='o'><nvpair id='o-f' name='" + option
                + "' value='%s'/></cluster_property_set></crm_config>";
        cluster.replace(options.formatted("false"));
        assertThat(cluster.replace(NODE4)).isInstanceOf(Answer.Done.class);

        assertRefused(cluster.replace(options.formatted("true")), "node4 is not a node of this cluster");
    }

    @Test
    void fencingThatADateRuleWillEnableCounts() {
        cluster.replace("""
                <crm_config><cluster_property_set id='window'><rule id='r' score='INFINITY'>
                <date_expression id='d' operation='lt' end='2999-01-01'/></rule>
                <nvpair id='off' name='stonith-enabled' value='false'/></cluster_property_set></crm_config>""");

        assertRefused(cluster.replace(NODE4), "node4 is not a node of this cluster");
    }

    @Test
    void aMachineOfTheFirstConfigurationBlocksStartsButNoChange() {
        CoordinatedCluster restored = new CoordinatedCluster(NODE4 + DEVICE).settle();

        assertThat(restored.replace(configuration(NODE4))).isInstanceOf(Answer.Done.class);

        assertThat(restored.running()).isEmpty();
    }

    /** The voters were rebuilt, and the worker may still be running its services. */
    @Test
    void aWorkerOfALoadedConfigurationIsRegisteredAndAwaited() {
        cluster.replace(configuration("<nodes><node id='io1' uname='io1' type='remote'/></nodes>"));

        assertThat(cluster.state().isWorker(new NodeId("io1"))).isTrue();
        assertThat(cluster.running()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"remote", "ping"})
    void aVoterIsNotHiddenByItsType(String type) {
        assertRefused(
                cluster.replace("<nodes><node id='node2' uname='node2' type='" + type + "'/></nodes>"),
                "node2 is a voter");
    }

    @Test
    void anEarlierVersionThatRefersIntoTheEntryOfARemovedNodeCanBeRestored() {
        Element earlier = Members.xml("""
                <configuration><crm_config/><nodes>
                <node id='1' uname='node1'>
                <instance_attributes id='own'><nvpair id-ref='rack'/></instance_attributes></node>
                <node id='2' uname='node2'><instance_attributes id-ref='shared'/></node>
                <node id='3' uname='node3'><instance_attributes id-ref='shared'/></node>
                <node id='4' uname='node4'>
                <instance_attributes id='shared'><nvpair id='rack' name='rack' value='r1'/></instance_attributes>
                <utilization id='size'/></node></nodes><resources/><constraints/>
                <acls><acl_role id='role'><acl_permission id='gone' kind='write' reference='size'/>
                <acl_permission id='kept' kind='deny' reference='rack'/></acl_role></acls></configuration>""");

        Element restored =
                ForeignNodes.withPresentNodes(earlier, cluster.state().configuration());

        assertThat(restored.descendants().map(Element::id))
                .containsOnlyOnce("shared", "rack", "kept")
                .doesNotContain("size", "gone");
        assertThat(cluster.replace(Xml.print(restored))).isInstanceOf(Answer.Done.class);
    }
}
