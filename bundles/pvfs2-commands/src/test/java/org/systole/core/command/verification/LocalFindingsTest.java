package org.systole.core.command.verification;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.systole.cib.Xml;
import org.systole.core.command.ExitCode;
import org.systole.core.command.program.Typed;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.command.session.FakeTerminal;

class LocalFindingsTest {
    private static final String HEARTBEAT = """
            <cib admin_epoch="0" epoch="0" num_updates="0"><configuration><crm_config/><nodes/><resources>
            <primitive id="strip" class="stonith" type="external/site"/>
            <primitive id="s" class="ocf" provider="external" type="PVFS2"><instance_attributes id="i"><attributes>
            <nvpair id="f" name="fsconfig" value="etc/fs.conf"/><nvpair id="a" name="alias" value="one"/>
            <nvpair id="h" name="ip" value="127.0.0.1"/></attributes></instance_attributes></primitive>
            </resources><constraints/></configuration><status/></cib>
            """;

    private final FakeCluster cluster = FakeCluster.of(FakeCluster.document("/commands/healthy.xml"));
    private final FakeTerminal terminal =
            new FakeTerminal().file("/etc/fs.conf", "<Aliases>\nAlias one_tcp1 tcp://127.0.0.1:1\n</Aliases>\n");

    @Test
    void theCommandsInTheRemediesEditTheCheckedFile() {
        terminal.file("old cib.xml", HEARTBEAT);

        assertThat(Typed.on(cluster, terminal, "crm_verify", "-x", "old cib.xml"))
                .isEqualTo(ExitCode.CONFIGURATION);

        assertThat(terminal.err())
                .contains("run: CIB_file='old cib.xml' systole resource update s alias=one_tcp1 --force\n")
                .contains("run: CIB_file='old cib.xml' systole resource update s meta pvfs2-initialize=true\n");
    }

    @Test
    void aRepairedFileGetsTheSameChecks() {
        terminal.file("old.xml", HEARTBEAT.replace("<resources>", "<resources></primitive>"));

        Typed.on(cluster, terminal, "crm_verify", "-x", "old.xml", "--repair", "new.xml");

        assertThat(terminal.err()).contains("run: CIB_file=new.xml systole resource update s alias=one_tcp1 --force\n");
    }

    @Test
    void anArgumentIsNoFileToEdit() {
        Typed.on(cluster, terminal, "crm_verify", "-X", HEARTBEAT);

        assertThat(terminal.err()).contains("run: systole resource update s alias=one_tcp1\n");
    }

    @Test
    void reportsAFenceDeviceWhoseProgramIsNotInstalled() throws Xml.Malformed {
        var cib = Xml.parse("cib.xml", HEARTBEAT);

        assertThat(LocalFindings.missingDrivers(cib, "apc"::equals))
                .singleElement()
                .asString()
                .contains("cib.xml:2:", "external/site", "/usr/lib/stonith/plugins/external/site");
        for (Set<String> types : List.of(Set.of("apc", "external/site"), Set.<String>of())) {
            assertThat(LocalFindings.missingDrivers(cib, types::contains)).isEmpty();
        }
    }
}
