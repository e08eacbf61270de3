package org.systole.core.command.edit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.FakeTerminal;

/** What {@code systole pvfs2 setup} prints for a large file system. */
class Pvfs2SetupOutputTest {
    private final EditedCluster cluster = new EditedCluster()
            .withAgent("ocf:heartbeat:Filesystem", "device", "directory", "san_paths", "options")
            .withAgent("ocf:external:PVFS2", "fsconfig", "alias", "storage_mount");

    private String setUpThirtyServers(String options) {
        StringBuilder file = new StringBuilder();
        for (int server = 1; server <= 30; server++) {
            file.append("<Aliases>\nAlias s" + server + " tcp://192.0.2." + server + ":3334\n</Aliases>\n");
            file.append("<ServerOptions>\nServer s" + server + "\nStorageSpace /san/" + server
                    + "/data\n</ServerOptions>\n");
        }
        FakeTerminal terminal = new FakeTerminal().file("/fs.conf", file.toString());
        assertThat(cluster.execute("pvfs2 setup /fs.conf s[1-30]=LABEL=%alias --force" + options, terminal))
                .as(terminal.err())
                .isEqualTo(ExitCode.OK);
        return terminal.out();
    }

    @Test
    void theOutputIsShortButShowsEveryKindOfSetting() {
        String output = setUpThirtyServers("");

        assertThat(output).contains("san_paths", "failure-timeout", "no-quorum-policy=freeze", "137 similar lines");
        assertThat(output.lines()).hasSizeLessThan(40);
        assertThat(cluster.run("resource list")).contains("pvfs2-s15-server");
    }

    @Test
    void aDryRunShowsEveryServer() {
        assertThat(setUpThirtyServers(" --dry-run")).contains("create pvfs2-s15-server");
    }
}
