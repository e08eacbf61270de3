package org.systole.core.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.systole.cib.Element;

class CorosyncNamesTest {
    private static final Element EMPTY = Element.of("corosync");
    private static final Element NAMELESS = EMPTY.and(Element.of("nodelist")
            .and(Element.of("node", "ring0_addr", "192.0.2.1", "nodeid", "1"))
            .and(Element.of("node", "ring0_addr", "192.0.2.2", "nodeid", "7")));

    private final List<String> notes = new ArrayList<>();
    private final CorosyncNames names = new CorosyncNames(
            new FakeNetwork(new TreeMap<>(Map.of("eth0", List.of("192.0.2.2"))), Map.of()), notes::add);

    @Test
    void takesNamesFromTheArgumentsAndFromTheCib() throws BadSettings {
        Element conf = names.complete(
                NAMELESS,
                Map.of("a", "192.0.2.1"),
                "<cib><configuration><nodes><node id='7' uname='b'/></nodes></configuration></cib>");

        assertThat(CorosyncConf.nodeNames(conf)).containsExactly("a", "b");
        assertThat(notes.toString())
                .contains("named a, according to the arguments", "named b, according to the old CIB");
        assertThat(names.local(conf, "b.example.org")).contains("b");
    }

    @Test
    void theArgumentsReplaceAMissingNodeListButMustFitAnExistingOne() throws BadSettings {
        Map<String, String> given = Map.of("c", "192.0.2.3");

        assertThat(names.addresses(names.complete(EMPTY, given, ""))).isEqualTo(given);
        assertThatThrownBy(() -> names.complete(NAMELESS, given, "")).hasMessageContaining("c=192.0.2.3");
    }
}
