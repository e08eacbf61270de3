package org.systole.cli.migrate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.systole.cib.Element;

class CibEditsTest {
    private static final Element CIB = CibEdits.parse("test", """
            <cib><configuration><resources><primitive id='pdu' class='stonith' type='x'/></resources></configuration>
            <status><node_state uname='n1'><transient_attributes><instance_attributes>
            <nvpair name='master-db' value='10'/><nvpair name='#health-disk' value='red'/>
            <nvpair name='shutdown' value='1'/><nvpair name='fail-count-a#start_0' value='1'/>
            <nvpair name='#feature-set' value='3'/></instance_attributes></transient_attributes>
            <lrm_resource id='pdu' class='stonith'/><lrm_resource id='db' class='ocf'/></node_state></status></cib>""");

    @Test
    void addsAndReplacesAnOption() {
        Element frozen = CibEdits.withOption(CIB, CibEdits.MAINTENANCE, "true");
        assertThat(CibEdits.isInMaintenance(frozen)).isTrue();
        assertThat(CibEdits.isInMaintenance(CibEdits.withOption(frozen, CibEdits.MAINTENANCE, "false")))
                .isFalse();
    }

    @Test
    void carriesOverOnlyTheAttributesOfAgentsAndOperators() {
        for (Element newer : List.of(CIB, Element.of("cib"))) {
            assertThat(CibEdits.transientAttributes(CibEdits.withAttributesOf(newer, CIB)))
                    .extracting(CibEdits.Attribute::name)
                    .containsExactly("master-db", "#health-disk");
        }
    }

    @Test
    void ignoresFenceDevices() {
        assertThat(CibEdits.all(CibEdits.withFenceDevicesStopped(CIB), "lrm_resource"))
                .extracting(Element::id)
                .containsExactly("db");
        assertThat(CibEdits.serviceActions(
                        CIB, "  * db\nTransition Summary:\n  * Start  pdu ( n1 )\n  * Move  pdu2 ( n1 -> n2 )\n"))
                .containsExactly("Move pdu2 ( n1 -> n2 )");
    }

    @Test
    void unexpectedOutputIsNotAnEmptyPlan() {
        assertThatThrownBy(() -> CibEdits.serviceActions(CIB, "")).hasMessageContaining("no transition summary");
    }
}
