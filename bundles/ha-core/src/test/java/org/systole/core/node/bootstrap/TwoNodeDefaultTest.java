package org.systole.core.node.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.load.TwoNodeDefault;
import org.systole.core.model.Position;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.machine.Applier;

class TwoNodeDefaultTest {
    private static Element cib(String options) throws Xml.Malformed {
        return Xml.parse("test", "<cib><configuration><crm_config>" + options + "</crm_config></configuration></cib>");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "<cluster_property_set id='o'/>",
                "<cluster_property_set id='cib-bootstrap-options'><rule id='r' score='0'><date_expression id='d' operation='gt' start='2999-01-01'/></rule></cluster_property_set>"
            })
    void twoNodesGetTheOption(String options) throws Xml.Malformed {
        Element seed = TwoNodeDefault.apply(cib(options), 2);
        Entry entry = new Entry.Seed("id", seed, List.of(new NodeId("a"), new NodeId("b")), 1);
        assertThat(Applier.apply(ClusterState.empty(), new Position(1, 1), entry)
                        .state()
                        .options()
                        .twoNode())
                .isTrue();
        assertThat(seed.descendants().map(Element::id).filter(id -> !id.isEmpty()))
                .doesNotHaveDuplicates();
    }

    @Test
    void otherSizesAndAnExplicitValueAreLeftAlone() throws Xml.Malformed {
        Element off = cib(
                "<cluster_property_set id='o'><nvpair id='t' name='two-node' value='false'/></cluster_property_set>");
        assertThat(TwoNodeDefault.apply(off, 2)).isEqualTo(off);
        assertThat(TwoNodeDefault.apply(cib(""), 1)).isEqualTo(cib(""));
        assertThat(TwoNodeDefault.apply(cib(""), 3)).isEqualTo(cib(""));
    }

    @Test
    void verificationMentionsTheOptionWhereItIsMissingOrWithoutEffect() throws Xml.Malformed {
        Element two = Xml.parse(
                "test",
                "<cib epoch='1'><configuration><crm_config/><nodes><node id='1' uname='a'/><node id='2' uname='b'/></nodes><resources/><constraints/></configuration></cib>");
        Element running = two.with("dc-uuid", "1");
        String enabled = TwoNodeDefault.apply(running, 2).toString();
        assertThat(notes(two.toString())).doesNotContain("two-node");
        assertThat(notes(running.toString())).contains("systole property set two-node=true");
        assertThat(notes(enabled)).doesNotContain("two-node");
        assertThat(notes(enabled.replace("</nodes>", "<node id='3' uname='c'/></nodes>")))
                .contains("no effect with 3 nodes");
    }

    private static String notes(String cib) {
        return Seeds.read("test", cib.getBytes(StandardCharsets.UTF_8)).notes().toString();
    }
}
