package org.systole.cli.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.systole.cib.Element;

class CrmMonStatusTest {
    private static final CrmMonStatus STATUS = new CrmMonStatus(CibEdits.parse("test", """
            <result><summary><current_dc with_quorum='true'/></summary>
            <nodes><node name='n1' online='true'/><node name='n2' online='true' unclean='true'/>
            <node name='n3' online='true'/></nodes><resources>
            <clone><resource id='db' role='Master'><node name='n1'/></resource></clone>
            <resource id='web' role='Started' failed='true' managed='true'><node name='n1'/></resource>
            <resource id='pdu' resource_agent='stonith:x' managed='true'><node name='n1'/></resource>
            </resources><failures><failure op_key='web_start_0' node='n1'/></failures></result>"""));

    @Test
    void namesNodesThatAreUncleanUnlistedOrUnknown() {
        assertThat(STATUS.incomplete(List.of("n1", "n2", "n4")).orElseThrow()).endsWith("check n2, n3, n4");
        assertThat(new CrmMonStatus(Element.of("none")).incomplete(List.of())).isPresent();
    }

    @Test
    void listsServicesWithoutFenceDevices() {
        assertThat(STATUS.running()).containsExactly("db Promoted on n1");
        assertThat(STATUS.managed()).containsExactly("web");
        assertThat(STATUS.failures()).containsExactly("web_start_0 on n1");
    }
}
