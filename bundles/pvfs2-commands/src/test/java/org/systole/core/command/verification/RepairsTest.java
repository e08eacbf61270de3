package org.systole.core.command.verification;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.systole.cib.Element;
import org.systole.core.command.ExitCode;
import org.systole.core.command.program.Typed;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.command.session.FakeTerminal;

/** {@code systole verify --repair} on a file. See {@code Pvfs2CommandsTest} for a cluster. */
class RepairsTest {
    private static final String HEARTBEAT = """
            <cib admin_epoch="0" epoch="0" num_updates="0"><configuration><crm_config/><nodes/><resources></primitive>
            <primitive id="s" class="ocf" provider="external" type="PVFS2"><instance_attributes id="i"><attributes>
            <nvpair id="f" name="fsconfig" value="etc/fs.conf"/><nvpair id="a" name="alias" value="one"/>
            <nvpair id="h" name="ip" value="127.0.0.1"/></attributes></instance_attributes></primitive>
            </resources><constraints/></configuration><status/></cib>
            """;

    private final FakeCluster cluster = FakeCluster.of(FakeCluster.document("/commands/healthy.xml"));
    private final FakeTerminal terminal =
            new FakeTerminal().file("cib.xml", HEARTBEAT).file("/etc/fs.conf", """
                    <Aliases>
                    Alias one_tcp1 tcp://127.0.0.1:1
                    </Aliases>
                    <Defaults>
                    StorageSpace /lun
                    </Defaults>
                    """);

    private ExitCode verify(String options) {
        terminal.clear();
        return Typed.on(cluster, terminal, ("systole verify -f " + options).split(" "));
    }

    @Test
    void repairsTheTagsAndTheAliasButLeavesAChoiceToTheOperator() {
        Element running = cluster.snapshot().cib();

        assertThat(verify("cib.xml --repair")).as(terminal.out()).isEqualTo(ExitCode.OK);

        assertThat(terminal.out())
                .contains("systole resource update s alias=one_tcp1", "cib.xml: written, with 2 changes")
                .contains("only if its disk is new, run: CIB_file=cib.xml");
        assertThat(verify("cib.xml --repair")).isEqualTo(ExitCode.OK);
        assertThat(terminal.out()).contains("no remedy to apply").doesNotContain("pvfs2-unknown-alias");
        assertThat(cluster.snapshot().cib()).isEqualTo(running);
    }

    @Test
    void aDryRunAndAnotherDestinationKeepTheFile() {
        assertThat(verify("cib.xml --repair --dry-run")).isEqualTo(ExitCode.OK);
        assertThat(verify("cib.xml --repair new.xml")).isEqualTo(ExitCode.OK);

        assertThat(verify("cib.xml")).isEqualTo(ExitCode.CONFIGURATION);
        assertThat(verify("new.xml")).isEqualTo(ExitCode.OK);
    }

    @Test
    void anAliasThatTheAddressDoesNotDetermineIsNotRepaired() {
        terminal.file("cib.xml", HEARTBEAT.replace("127.0.0.1", "127.0.0.2"));

        assertThat(verify("cib.xml --repair")).isEqualTo(ExitCode.CONFIGURATION);
        assertThat(terminal.out()).contains("choose ALIAS from one_tcp1");
    }
}
