package org.systole.cli.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AddressCheckTest {
    private static final String CIB = """
            <cib><configuration><resources>
              <primitive id='address' class='ocf' provider='heartbeat' type='IPaddr2'><instance_attributes id='a'>
                <nvpair id='a1' name='ip' value='192.0.2.9'/><nvpair id='a2' name='arp_count_refresh' value='3'/>
              </instance_attributes></primitive>
              <primitive id='stopped' class='ocf' provider='heartbeat' type='IPaddr2'/>
              <primitive id='web' class='ocf' provider='heartbeat' type='Dummy'/>
            </resources></configuration></cib>""";

    private static final String STATUS = """
            <result><resources><resource id='stopped'/>
              <resource id='address'><node name='n2'/></resource><resource id='web'><node name='n1'/></resource>
            </resources></result>""";

    @ParameterizedTest
    @CsvSource({"0, 0, 0", "190, 1, 0", "5, 0, 1", "255, 0, 1"})
    void namesNodadIfTheMonitorIsDegraded(int exit, int changeCount, int noteCount, @TempDir Path dir)
            throws IOException {
        Path calls = dir.resolve("calls");
        Path systole = Files.writeString(dir.resolve("systole"), "(echo \"$@\"; cat) >> " + calls + "; exit " + exit);
        NodeShell shell = new NodeShell("n1", "sh -c 'eval \"$1\"'", Duration.ofMinutes(1));
        List<String> changes = new ArrayList<>();
        List<String> notes = new ArrayList<>();

        new AddressCheck(shell, "sh " + systole, changes::add, notes::add)
                .run(CibEdits.view(CibEdits.parse("cib", CIB)), new CrmMonStatus(CibEdits.parse("status", STATUS)));

        assertThat(calls).hasContent("agent ocf:heartbeat:IPaddr2 monitor --params-from -\nip=192.0.2.9");
        assertThat(changes).hasSize(changeCount).allMatch(line -> line.matches("address .*n2.*nodad=true.*"));
        assertThat(notes).hasSize(noteCount).allMatch(line -> line.contains("not tested"));
    }
}
