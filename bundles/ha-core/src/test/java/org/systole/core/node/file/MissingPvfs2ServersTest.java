package org.systole.core.node.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.cib.Xml;
import org.systole.cib.view.Configuration;
import org.systole.core.model.Problem;

class MissingPvfs2ServersTest {
    @TempDir
    Path directory;

    private static String server(String file, String alias) {
        return """
                <primitive id='s%2$s' class='ocf' provider='external' type='PVFS2'><instance_attributes id='i%2$s'>
                <nvpair id='f%2$s' name='fsconfig' value='%1$s'/><nvpair id='a%2$s' name='alias' value='%2$s'/>
                </instance_attributes></primitive>""".formatted(file, alias);
    }

    private List<Problem> problems(String resources) throws Exception {
        Path copy = Files.writeString(
                directory.resolve("copy"), "<Aliases>\nAlias a tcp://a:3334\nAlias b tcp://b:3334\n</Aliases>\n");
        Configuration configuration = Configuration.of(Xml.parse(
                "test", "<cib><configuration><resources>" + resources + "</resources></configuration></cib>"));
        return MissingPvfs2Servers.find(configuration, Map.of(Path.of("/fs.conf"), copy));
    }

    @Test
    void namesAnAliasWithoutAResource() throws Exception {
        assertThat(problems(server("/fs.conf", "a"))).singleElement().satisfies(problem -> {
            assertThat(problem.id()).isEqualTo("pvfs2-server-missing:/fs.conf");
            assertThat(problem.cause()).startsWith("no resource runs b of /fs.conf");
        });
    }

    @Test
    void aServerMayReadAnotherPathOrHaveNoAlias() throws Exception {
        for (String other : List.of(server("/fs.conf", "b"), server("/san/fs.conf", "b"), server("/fs.conf", ""))) {
            assertThat(problems(server("/fs.conf", "a") + other)).isEmpty();
        }
    }

    @Test
    void ignoresTheSharedFilesOfOtherAgents() throws Exception {
        assertThat(problems("")).isEmpty();
    }
}
