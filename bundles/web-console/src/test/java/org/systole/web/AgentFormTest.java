package org.systole.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AgentFormTest {
    @Test
    void describesTheCurrentParametersAndReadsNoExternalEntity(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("file"), "private");
        String metadata = """
                <!DOCTYPE resource-agent SYSTEM "ra-api-1.dtd" [<!ENTITY file SYSTEM "%s">]>
                <resource-agent><shortdesc>A server&file;</shortdesc><parameters>
                <parameter name="password" required="1"><shortdesc>For the login</shortdesc></parameter>
                <parameter name="tls" required="1"><content type="boolean" default="true"/></parameter>
                <parameter name="obsolete"><deprecated/></parameter>
                </parameters></resource-agent> trailing text""".formatted(file.toUri());
        assertThatThrownBy(() -> AgentForm.json(metadata))
                .hasMessageContaining("not valid XML")
                .hasMessageNotContaining("private");
        String json = AgentForm.json(metadata.replace("&file;", ""));

        assertThat(json.replace("\"", ""))
                .contains(
                        "description:A server,",
                        "name:password,description:For the login,required:true,default:,secret:true",
                        "required:false,default:true,secret:false,choices:[true,false]")
                .doesNotContain("obsolete");
    }

    @Test
    void refusesMalformedMetadata() {
        assertThatThrownBy(() -> AgentForm.json("<resource-agent>")).hasMessageContaining("not valid XML");
    }
}
