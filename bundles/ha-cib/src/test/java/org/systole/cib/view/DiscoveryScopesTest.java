package org.systole.cib.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Xml;

class DiscoveryScopesTest {
    @ParameterizedTest
    @CsvSource({
        "exclusive, #uname, a, a",
        "exclusive, #kind, remote, c",
        "never, #kind, cluster, c",
        "never, rack, 1, a b c",
        "exclusive, rack, 1, a b c",
        "always, #uname, a, a b c"
    })
    void onlyFixedAttributesLimitTheScopeOfAGroupsMembers(
            String discovery, String attribute, String value, String expected) throws Xml.Malformed {
        DiscoveryScopes scopes = Configuration.of(Xml.parse("test", """
    <cib><configuration>
    <nodes><node id='1' uname='a'/><node id='2' uname='b'/><node id='c' uname='c' type='remote'/></nodes>
    <resources><group id='g'><primitive id='p' class='ocf' provider='x' type='Y'/></group></resources>
    <constraints><rsc_location id='l' rsc='g' resource-discovery='%s'><rule id='r' score='0'>
    <expression id='e' attribute='%s' operation='eq' value='%s'/></rule></rsc_location></constraints>
    </configuration></cib>""".formatted(discovery, attribute, value)))
                .scopes();

        assertThat(Stream.of("a", "b", "c").filter(node -> scopes.includes(new ResourceId("p"), new NodeId(node))))
                .containsExactly(expected.split(" "));
    }
}
