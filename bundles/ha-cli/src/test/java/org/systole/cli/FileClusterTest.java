package org.systole.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.api.model.NodeId;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.session.Refusal;
import org.systole.core.request.Verb;

class FileClusterTest {
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final LocalTerminal terminal = new LocalTerminal(InputStream.nullInputStream(), printed, printed);
    private String file;

    @BeforeEach
    void write(@TempDir Path directory) throws IOException {
        file = Files.writeString(directory.resolve("cib.xml"), """
                <cib validate-with='pacemaker-3.9' admin_epoch='0' epoch='1' num_updates='0' have-quorum='1'>
                <configuration><crm_config/><nodes><node id='1' uname='node1'/></nodes>
                <resources><primitive id='web' class='systemd' type='web'/></resources><constraints/></configuration>
                <status><node_state id='1' uname='node1' in_ccm='true' crmd='online' join='member' expected='member'/>
                </status></cib>""").toString();
    }

    @Test
    void aSnapshotHasNoPlanAndLastsUntilTheDocumentChanges() throws Refusal {
        FileCluster cluster = FileCluster.open(file, terminal);
        Snapshot first = cluster.snapshot();
        assertThat(first.plan()).isEmpty();
        assertThat(cluster.snapshot()).isSameAs(first);

        NodeId node = new NodeId("node1");
        cluster.submit(new Verb.SetTransientAttribute(node, "rack", Optional.of("a"), "ana"), Duration.ZERO)
                .join();
        assertThat(cluster.attributes().get(node)).containsEntry("rack", "a");
    }

    @Test
    void aDiagnosisMakesThePlan() {
        new Main(Map.of("CIB_file", file), terminal, false).run(List.of("systole", "diagnose"));

        assertThat(printed.toString(StandardCharsets.UTF_8)).contains("nothing is started, stopped or fenced");
    }
}
