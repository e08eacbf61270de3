package org.systole.core.command.verification;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.cib.Element;
import org.systole.cib.Xml;

class DrbdHandlerCheckTest {
    @Test
    void warnsUntilTheCommandLeadsToSystole(@TempDir Path root) throws Exception {
        Element cib = Xml.parse(
                "test",
                "<cib><configuration><resources><clone id='c'>"
                        + "<primitive id='r' class='ocf' provider='linbit' type='drbd'/>"
                        + "</clone></resources></configuration></cib>");
        Path command = root.resolve("cibadmin");
        assertThat(DrbdHandlerCheck.findings(Element.of("cib"), command)).isEmpty();
        assertThat(DrbdHandlerCheck.findings(cib, command)).hasSize(1);
        assertThat(DrbdHandlerCheck.findings(cib, Files.createFile(root.resolve("pacemaker"))))
                .hasSize(1);

        Files.createSymbolicLink(
                command,
                Files.createFile(Files.createDirectory(root.resolve("bin")).resolve("systole")));
        assertThat(DrbdHandlerCheck.findings(cib, command)).isEmpty();
    }
}
