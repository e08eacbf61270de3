package org.systole.cli.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.cib.Element;

class PortabilityTest {
    private static Element cib(String resource) {
        return CibEdits.parse(
                "test", "<cib><configuration><resources>" + resource + "</resources></configuration></cib>");
    }

    @ParameterizedTest
    @CsvSource({
        "<bundle id='b'/>, container bundle",
        "<primitive id='r' class='ocf' provider='pacemaker' type='remote'/>, remote",
        "<primitive id='r' class='lsb' type='x'><nvpair value='lrm://'/></primitive>, systole secret unstash",
        "<template id='t' class='stonith' type='fence_sbd'/>, SBD",
        "<rsc_ticket/>, tickets"
    })
    void findsObstacles(String resource, String message) {
        assertThat(Portability.obstacles(cib(resource)))
                .singleElement()
                .asString()
                .contains(message);
    }

    @Test
    void findsExtensionsOnlyOnTheWayBack() {
        Element cib = cib(
                "<primitive id='r' class='stonith' type='x'><nvpair value='file:/a'/></primitive><alert id='a' path='email'/>");
        assertThat(Portability.obstacles(cib)).isEmpty();
        assertThat(Portability.unknownToPacemaker(cib)).hasSize(2);
    }
}
