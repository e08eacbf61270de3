package org.systole.pvfs2.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.core.command.session.Refusal;
import org.systole.pvfs2.support.Pvfs2Parser;

class Pvfs2LayoutTest {
    private static final String CONF = """
            <Defaults>
                TCPBindSpecific yes
                StorageSpace /san/a
            </Defaults>
            <Aliases>
                Alias a tcp://virtual1:3334
                Alias b ib://x:3335,tcp://virtual2:3334
            </Aliases>
            <ServerOptions>
                Server b
                DataStorageSpace /san/b/fs/data
                MetadataStorageSpace /san/b/fs/meta
            </ServerOptions>
            <StorageHints>
                TroveSyncMeta yes
                TroveSyncData yes
            </StorageHints>
            """;
    private static final Map<String, String> HOSTS =
            Map.of("virtual1", "10.0.0.101", "virtual2", "10.0.0.102", "node1", "10.0.0.1");

    private static Pvfs2Layout layout(String text) {
        return new Pvfs2Layout(
                "/fs.conf",
                Pvfs2Parser.parse("/fs.conf", text),
                new ServerPlacement(List.of(List.of("node1", "node2")), 0, false),
                host -> Optional.ofNullable(HOSTS.get(host)));
    }

    private static String commands(String text) throws Refusal {
        Pvfs2Layout layout = layout(text);
        List<String> lines = new ArrayList<>();
        for (String alias : layout.aliases()) {
            lines.addAll(layout.commands(alias, "LABEL=" + alias, Optional.empty(), false));
        }
        return String.join("\n", lines);
    }

    @Test
    void derivesAddressesMountPointsAndPreferredNodes() throws Refusal {
        assertThat(commands(CONF))
                .containsSubsequence(
                        "ip=10.0.0.101",
                        "device=LABEL=a directory=/san/a ",
                        "alias=a",
                        "pvfs2-a prefers node1",
                        "ip=10.0.0.102",
                        "directory=/san/b/fs ",
                        "san_paths=auto",
                        "options=sync meta io-queue-seconds=120",
                        "OCF_CHECK_LEVEL=20",
                        "failure-timeout=120s",
                        "pvfs2-b prefers node2");
        assertThat(layout(CONF)
                        .commands("b", "/dev/sdb,/san/b", Optional.empty(), true)
                        .toString())
                .contains("device=/dev/sdb directory=/san/b ", "meta pvfs2-initialize=true")
                .doesNotContain("options=sync");
    }

    @Test
    void theLastStorageOptionWins() throws Refusal {
        assertThat(commands(CONF.replace("</ServerOptions>", "storagespace /srv/own")))
                .contains("device=LABEL=b directory=/srv/own ");
    }

    @Test
    void metadataMayHaveItsOwnDisk() throws Refusal {
        assertThat(layout(CONF)
                        .commands("b", "/dev/sdb", Optional.of("/dev/sdc"), false)
                        .toString())
                .containsSubsequence(
                        "sdb directory=/san/b/fs/data ",
                        "sdc directory=/san/b/fs/meta ",
                        "storage_mount=/san/b/fs/data metadata_mount=/san/b/fs/meta");
    }

    @ParameterizedTest
    @CsvSource({
        "virtual2, node1, has the address of node1",
        "virtual2, virtual1, has the address of a",
        "virtual2, other, has the unknown host",
        "tcp://virtual2, gm://x, has no address",
        "Server b, Server c, shares /san/a with a",
        "/san/b/fs/meta, /meta, cannot have its disk at /;",
        "/san/b/fs/data, data, has no absolute"
    })
    void refusesAServerThatCannotMove(String valid, String invalid, String message) {
        assertThatThrownBy(() -> commands(CONF.replace(valid, invalid)))
                .hasMessageStartingWith("/fs.conf:7: the server b " + message);
    }

    @Test
    void damagedFilesGiveCommandsOrALine() {
        Random random = new Random(1);
        for (int i = 0; i < 1000; i++) {
            StringBuilder text = new StringBuilder(CONF);
            text.setCharAt(random.nextInt(text.length()), "<>/#\n \"\0".charAt(random.nextInt(8)));
            try {
                assertThat(commands(text.toString())).contains("resource create");
            } catch (Refusal e) {
                assertThat(e.getMessage()).matches("(?s)/fs.conf:[0-9]+: .*");
            }
        }
    }
}
