package org.systole.cib.change;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.systole.cib.Element;
import org.systole.cib.Xml;

class NodeMentionsTest {
    private static final String CONFIGURATION = """
            <configuration>
              <nodes>
                <node id="1" uname="n1"/>
                <node id="n2" uname="n2">
                  <instance_attributes id="a"><nvpair id="a1" name="rack" value="7"/><nvpair id="a2" name="standby" value="on"/>
                  </instance_attributes>
                </node>
              </nodes>
              <resources>
                <primitive id="n2" class="stonith" type="apc">
                  <instance_attributes id="p"><nvpair id="p1" name="pcmk_host_map" value="n1:1;n2:2"/></instance_attributes>
                </primitive>
              </resources>
              <constraints>
                <rsc_location id="l1" rsc="web" node="n2" score="5"/>
                <rsc_location id="l2" rsc="n2" node="n1" score="5"/>
                <rsc_location id="l3" rsc="web">
                  <rule id="r" score="9" boolean-op="and">
                    <expression id="e" attribute="#uname" operation="eq" value="n2"/>
                    <expression id="f" attribute="rack" operation="eq" value="n2"/>
                  </rule>
                </rsc_location>
              </constraints>
              <fencing-topology><fencing-level id="f1" target="n2" index="1" devices="n2"/></fencing-topology>
              <acls>
                <acl_role id="o">
                  <acl_permission id="q1" kind="write" reference="n2"/>
                  <acl_permission id="q2" kind="read" xpath="//node[@uname='n2']|//node[@uname='n22']"/>
                </acl_role>
              </acls>
            </configuration>
            """;

    private static Element configuration() throws Xml.Malformed {
        return Xml.parse("test", CONFIGURATION);
    }

    /** The text with blanks as the printer makes them. */
    private static String text(String xml) throws Xml.Malformed {
        return Xml.print(Xml.parse("test", xml));
    }

    @Test
    void whatNamesTheOneNamesTheOther() throws Xml.Malformed {
        String expected = CONFIGURATION
                .replace("id=\"n2\" uname=\"n2\"", "id=\"n9\" uname=\"n9\"")
                .replace("node=\"n2\"", "node=\"n9\"")
                .replace(
                        "attribute=\"#uname\" operation=\"eq\" value=\"n2\"",
                        "attribute=\"#uname\" operation=\"eq\" value=\"n9\"")
                .replace("target=\"n2\"", "target=\"n9\"")
                .replace("reference=\"n2\"", "reference=\"n9\"")
                .replace("'n2'", "'n9'");
        assertThat(Xml.print(NodeMentions.renamed(configuration(), "n2", "n9"))).isEqualTo(text(expected));
        assertThat(NodeMentions.told(configuration(), "n2", "n9"))
                .containsExactly(
                        "constraint l1 of web",
                        "constraint l3 of web",
                        "fencing level f1",
                        "permissions of role o",
                        "attribute rack=7",
                        "attribute standby=on");
    }

    @Test
    void aNodeThatIsThereInheritsWhatItLacks() throws Xml.Malformed {
        Element nodes = NodeMentions.renamed(configuration(), "n2", "n1").childOrEmpty("nodes");
        assertThat(Xml.print(nodes))
                .isEqualTo(text(
                        "<nodes><node id='1' uname='n1'><instance_attributes id='a'><nvpair id='a1' name='rack' value='7'/>"
                                + "</instance_attributes></node></nodes>"));
    }

    @Test
    void devicesAreOnlyNamed() throws Xml.Malformed {
        assertThat(NodeMentions.devices(configuration(), "n2")).containsExactly("n2 (pcmk_host_map)");
        assertThat(NodeMentions.devices(configuration(), "n")).isEmpty();
    }
}
