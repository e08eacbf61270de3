package org.systole.core.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.verify.Finding;
import org.systole.cib.verify.Verifier;

class HaResourcesImportTest {
    private static final String LINES = """
            # web
            NODE1 192.0.2.30/24/eth0/192.0.2.255 \\
            #   old \\
                Filesystem::/dev/sdb1::/srv/a&b::ext4 apache2  # the server
            node2 IPaddr::192.0.2.31/eth1 drbddisk::password custom apache2
            """;

    private HaResourcesImport converter;

    private Optional<Element> convert(String text) throws BadSettings {
        converter = new HaResourcesImport(List.of("node1", "node2"), Set.of("custom", "apache")::contains);
        return converter.convert("file", text.lines().toList(), false);
    }

    private static Stream<String> values(Element cib, String element, String first, String second) {
        return cib.descendants()
                .filter(e -> e.name().equals(element))
                .map(e -> e.attribute(first, "") + "=" + e.attribute(second, ""));
    }

    @Test
    void convertsEachLineAndDisablesAnIncompleteGroup() throws BadSettings {
        Element cib = convert(LINES).orElseThrow();

        assertThat(Verifier.verify(cib)).noneMatch(Finding::isError);
        assertThat(values(cib, "primitive", "class", "type"))
                .containsExactly("ocf=IPaddr2", "ocf=Filesystem", "service=apache2", "ocf=IPaddr2");
        assertThat(values(cib, "rsc_location", "rsc", "node")).containsExactly("group1=node1", "group2=node2");
        assertThat(values(cib, "nvpair", "name", "value"))
                .containsExactly(
                        "ip=192.0.2.30",
                        "cidr_netmask=24",
                        "nic=eth0",
                        "broadcast=192.0.2.255",
                        "device=/dev/sdb1",
                        "directory=/srv/a&b",
                        "fstype=ext4",
                        "ip=192.0.2.31",
                        "nic=eth1",
                        "target-role=Stopped",
                        "resource-stickiness=200");
        assertThat(converter.notes().toString())
                .contains("file:5: drbddisk was not", "custom was not", "apache2 was not")
                .doesNotContain("password");
    }

    @Test
    void refusesAnUnknownNodeAndSkipsAFileOfComments() throws BadSettings {
        assertThatThrownBy(() -> convert("\nnode9 apache2")).hasMessageStartingWith("file:2: the line must begin");
        assertThat(convert("# node1 apache2")).isEmpty();
    }

    @Test
    void damagedFilesGiveWellFormedXmlOrALine() throws Xml.Malformed {
        Random random = new Random(1);
        for (int i = 0; i < 500; i++) {
            StringBuilder text = new StringBuilder(LINES);
            text.setCharAt(random.nextInt(text.length()), "\\/:#\n \"<".charAt(random.nextInt(8)));
            try {
                Element cib = convert(text.toString()).orElseThrow();
                assertThat(Xml.parse("cib", Xml.print(cib))).isEqualTo(cib);
            } catch (BadSettings e) {
                assertThat(e.getMessage()).matches("file:[0-9]+: .*");
            }
        }
    }

    @Test
    void convertsTheCommonScripts() throws BadSettings {
        Element cib = convert(
                        "node1 IPv6addr::2001:db8::7/64/eth0 IPsrcaddr::192.0.2.7 Delay::3 apache ldirectord::web.cf")
                .orElseThrow();

        assertThat(values(cib, "primitive", "class", "type"))
                .containsExactly("ocf=IPv6addr", "ocf=IPsrcaddr", "ocf=Delay", "ocf=apache", "ocf=ldirectord");
        assertThat(values(cib, "nvpair", "name", "value"))
                .contains(
                        "ipv6addr=2001:db8::7",
                        "nic=eth0",
                        "ipaddress=192.0.2.7",
                        "stopdelay=3",
                        "configfile=/etc/ha.d/web.cf")
                .doesNotContain("target-role=Stopped");
        assertThat(converter.notes()).contains("auto_failback off became resource-stickiness=200");
    }
}
