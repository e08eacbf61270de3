package org.systole.core.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.cib.Element;

/** Also covers {@link CorosyncConf}. */
class CorosyncImportTest {
    static final String CONF = """
            # written by pcs
            totem {
                token: 10000
                key: do-not-print
            }
            nodelist {
                node {
                    name: node1
                    ring0_addr: 10.0.0.1
                    ring1_addr: 10.1.0.1
                }
                node {
                    name: node2
                    ring0_addr: 10.0.0.2
                    ring1_addr: 10.1.0.2
                }
            }
            quorum {
                two_node: 1
                wait_for_all: 0
            }
            """;

    private static Element parse(String text) throws BadSettings {
        return CorosyncConf.parse("conf", text.lines().toList());
    }

    private static List<String> convert(String text) throws BadSettings {
        CorosyncImport converted = new CorosyncImport(
                parse(text), FakeNetwork.of("eth0", "10.0.0.1").with("eth1", "10.1.0.1"));
        return List.of(
                CorosyncConf.nodeNames(parse(text)).toString(),
                converted.media(3335),
                converted.times().get(1),
                converted.notes().toString());
    }

    @Test
    void convertsNodesLinksAndTheTokenAndNamesTheRest() throws BadSettings {
        assertThat(convert(CONF))
                .startsWith(
                        "[node1, node2]",
                        "udpport 3335\nucast eth0 10.0.0.1\nucast eth0 10.0.0.2\nucast eth1 10.1.0.1\nucast eth1 10.1.0.2\n",
                        "10000ms");
        assertThat(convert(CONF).get(3))
                .contains("conf: quorum.wait_for_all, totem.key]")
                .doesNotContain("do-not-print");
        assertThat(CorosyncConf.clusterOptions(parse(CONF))).isEqualTo(Map.of("two-node", "true"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            key:                 | key         | conf:4: expected
            two_node: 1          | device {    | conf:18: the section 'quorum' is not closed
            name: node2          | nodeid: 2   | conf:12: this node has no unique host name
            ring1_addr: 10.1.0.2 | nodeid: 2   | conf:12: ring1_addr
            10.0.0.2             | 127.0.1.1   | conf:12: ring0_addr
            10.0.0.1             | 10.0.0.9    | conf:6: no ring0_addr belongs to this machine
            10000                | soon        | conf:2: token
            nodelist             | other       | conf:1: there is no nodelist
            """)
    void reportsTheLineOfAnError(String valid, String invalid, String message) {
        assertThatThrownBy(() -> convert(CONF.replace(valid, invalid))).hasMessageStartingWith(message);
    }

    @Test
    void damagedFilesAreConvertedOrRefusedWithALine() {
        Random random = new Random(1);
        for (int i = 0; i < 1000; i++) {
            StringBuilder text = new StringBuilder(CONF);
            text.setCharAt(random.nextInt(text.length()), "{}:#\n x<".charAt(random.nextInt(8)));
            try {
                assertThat(convert(text.toString()).get(1)).contains("ucast eth0");
            } catch (BadSettings e) {
                assertThat(e.getMessage()).matches("conf:[0-9]+: .*");
            }
        }
    }
}
