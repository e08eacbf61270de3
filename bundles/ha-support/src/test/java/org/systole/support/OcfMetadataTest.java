package org.systole.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import javax.xml.stream.XMLStreamException;
import org.junit.jupiter.api.Test;

class OcfMetadataTest {
    private static String nested(int depth) {
        return "<resource-agent>\n" + "<a>\n".repeat(depth - 1) + "</a>".repeat(depth - 1) + "</resource-agent>";
    }

    @Test
    void refusesMoreThan256LevelsAndNamesTheLine() {
        assertThatCode(() -> OcfMetadata.parse(nested(256))).doesNotThrowAnyException();
        assertThatThrownBy(() -> OcfMetadata.parse(nested(257)))
                .isInstanceOf(XMLStreamException.class)
                .hasMessageContaining("[257,");
    }

    @Test
    void aParameterIsRequiredOnlyWithoutADefaultOrAnotherName() throws XMLStreamException {
        OcfMetadata metadata = OcfMetadata.parse("""
                <resource-agent><shortdesc> A
                  server </shortdesc><parameters>
                <parameter name="ip" required="1"><shortdesc>Address</shortdesc></parameter>
                <parameter name="port" required="true"><content default="22"/></parameter>
                <parameter name="login" required="1" deprecated="1"/>
                <parameter name="user" required="1" obsoletes="login"/>
                <parameter name="old" required="1"><deprecated/></parameter>
                </parameters><actions><action name="monitor" depth="10"/><action name="on" automatic="1"/></actions>
                </resource-agent> trailing <text""");

        assertThat(metadata.description()).isEqualTo("A server");
        assertThat(metadata.parameters())
                .filteredOn(OcfMetadata.Parameter::required)
                .extracting(OcfMetadata.Parameter::name)
                .containsExactly("ip");
        assertThat(metadata.actions()).extracting(OcfMetadata.Action::deep).containsExactly(true, false);
        assertThat(metadata.actions()).extracting(OcfMetadata.Action::automatic).containsExactly(false, true);
    }

    @Test
    void refusesATextWithoutAnElement() {
        assertThatThrownBy(() -> OcfMetadata.parse("<?xml version='1.0'?>")).isInstanceOf(XMLStreamException.class);
    }
}
