package org.systole.core.node.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.api.linux.ProcessTable;
import org.systole.api.model.NodeId;
import org.systole.core.node.sync.NodeNames;

class RunningPacemakerTest {
    @TempDir
    Path proc;

    private void process(long pid, String name, String namespace) throws IOException {
        Path directory = Files.createDirectories(proc.resolve(pid + "/ns"));
        Files.createSymbolicLink(directory.resolve("pid"), Path.of("pid:[" + namespace + "]"));
        Files.writeString(
                proc.resolve(pid + "/stat"),
                pid + " (" + name
                        + ") S 1 1 1 0 -1 4194560 0 0 0 0 0 0 0 0 20 0 1 0 77 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 17"
                        + " 0 0 0 0 0 0\n");
    }

    @Test
    void refusesToRunBesidePacemaker() throws IOException {
        process(ProcessHandle.current().pid(), "java", "1");
        process(4000001, "sshd", "1");
        process(4000002, "pacemakerd", "2"); // in a container
        assertThatCode(() -> RunningPacemaker.refuse(new ProcessTable(proc))).doesNotThrowAnyException();

        process(4000003, "pacemakerd", "1");
        assertThatThrownBy(() -> RunningPacemaker.refuse(new ProcessTable(proc)))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("process 4000003")
                .hasMessageContaining("systemctl disable --now pacemaker corosync");
    }

    @Test
    void writesTheNamesOfTheNodesForPcs() throws IOException {
        NodeNames.write(proc, List.of(new NodeId("alpha"), new NodeId("beta")));

        assertThat(proc.resolve("corosync.conf"))
                .content()
                .contains("name: alpha", "name: beta", "nodeid: 2", "logfile: /var/log/");
    }
}
