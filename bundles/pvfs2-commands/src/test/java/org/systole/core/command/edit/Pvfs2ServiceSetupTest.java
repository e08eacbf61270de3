package org.systole.core.command.edit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.systole.cib.verify.Finding;
import org.systole.cib.view.Configuration;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.FakeTerminal;
import org.systole.pvfs2.command.file.Pvfs2Services;

/** The service that {@code systole pvfs2 setup} creates for a file system. */
class Pvfs2ServiceSetupTest {
    private final EditedCluster cluster = new EditedCluster()
            .withAgent("ocf:heartbeat:Filesystem", "device", "directory", "san_paths", "options")
            .withAgent("ocf:external:PVFS2", "fsconfig", "alias", "serverconfig", "storage_mount")
            .withAgent("ocf:external:PVFS2-client", "fsconfig", "fsname");

    private String setUp(String path, String name, String disks, int... servers) {
        StringBuilder file = new StringBuilder("<FileSystem>\nName " + name + "\n</FileSystem>\n");
        for (int server : servers) {
            file.append("<Aliases>\nAlias s" + server + " tcp://192.0.2." + server + ":3334\n</Aliases>\n");
            file.append("<ServerOptions>\nServer s" + server + "\nStorageSpace /san/" + server
                    + "/data\n</ServerOptions>\n");
        }
        FakeTerminal terminal = new FakeTerminal().file(path, file.toString());
        assertThat(cluster.execute("pvfs2 setup " + path + disks + " --force", terminal))
                .as(terminal.err())
                .isEqualTo(ExitCode.OK);
        return terminal.out();
    }

    private List<String> parts(String service) {
        return Configuration.of(cluster.snapshot().cib()).composites().partsOf(service).stream()
                .map(part -> part.id().value())
                .toList();
    }

    private List<Finding> findings() {
        return new Pvfs2Services(cluster.snapshot().cib()).findings();
    }

    @Test
    void eachFileSystemGetsOneServiceWithAllItsServers() {
        setUp("/a.conf", "home", " s1=LABEL=1", 1);
        setUp("/b.conf", "home", " s3=LABEL=3", 3);
        setUp("/a.conf", "home", " s2=LABEL=2", 1, 2);

        assertThat(parts("pvfs2-home")).containsExactly("pvfs2-s1-server", "pvfs2-s2-server");
        assertThat(parts("pvfs2-home-2")).containsExactly("pvfs2-s3-server");
        assertThat(setUp("/a.conf", "home", "", 1, 2)).doesNotContain("systole ");
        assertThat(findings()).isEmpty();
    }

    @Test
    void theRemedyGivesImportedServersTheirServiceWhereTheyCanRun() {
        cluster.run(
                "resource create old ocf:external:PVFS2 fsconfig=/a.conf serverconfig=/s.conf --force",
                "constraint location old prefers node1=5 resource-discovery=exclusive");
        assertThat(findings()).extracting(Finding::fix).containsExactly("run: systole pvfs2 setup /a.conf");

        assertThat(setUp("/a.conf", "pvfs2-fs", "", 1))
                .contains("location pvfs2-fs prefers node1=0 resource-discovery=exclusive")
                .doesNotContain("no-quorum-policy");

        assertThat(parts("pvfs2-fs")).containsExactly("old");
        assertThat(findings()).isEmpty();
    }
}
