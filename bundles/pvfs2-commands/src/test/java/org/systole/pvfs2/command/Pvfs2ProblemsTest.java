package org.systole.pvfs2.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.verify.Finding;
import org.systole.core.model.Problem;
import org.systole.core.state.ClusterState;
import org.systole.core.state.FileUpdate;
import org.systole.core.state.StoredFiles;
import org.systole.pvfs2.command.file.Pvfs2ParameterFindings;

class Pvfs2ProblemsTest {
    private static final byte[] FILE =
            "<Aliases>\nAlias a tcp://a:3334\nAlias b tcp://b:3334\n</Aliases>\n".getBytes(UTF_8);

    private static String server(String file, String alias) {
        return """
                <primitive id='s%2$s' class='ocf' provider='external' type='PVFS2'><instance_attributes id='i%2$s'>
                <nvpair id='f%2$s' name='fsconfig' value='%1$s'/><nvpair id='a%2$s' name='alias' value='%2$s'/>
                </instance_attributes></primitive>""".formatted(file, alias);
    }

    private static Element configuration(String resources) throws Xml.Malformed {
        return Xml.parse("test", "<configuration><resources>" + resources + "</resources></configuration>");
    }

    private static List<Problem> problems(String resources) throws Xml.Malformed {
        FileUpdate update = FileUpdate.of("/fs.conf", 0, FILE, List.of(new ResourceId("sa")));
        return new Pvfs2Problems()
                .problems(ClusterState.empty()
                        .assuming(configuration(resources))
                        .withFiles(StoredFiles.NONE.after(update, 0, "")));
    }

    @Test
    void namesAnAliasWithoutAResource() throws Xml.Malformed {
        assertThat(problems(server("/fs.conf", "a"))).singleElement().satisfies(problem -> {
            assertThat(problem.id()).isEqualTo("pvfs2-server-missing:/fs.conf");
            assertThat(problem.cause()).startsWith("no resource runs b of /fs.conf");
        });
    }

    @Test
    void aServerMayReadAnotherPathOrHaveNoAlias() throws Xml.Malformed {
        for (String other : List.of(server("/fs.conf", "b"), server("/san/fs.conf", "b"), server("/fs.conf", ""))) {
            assertThat(problems(server("/fs.conf", "a") + other)).isEmpty();
        }
    }

    @Test
    void ignoresTheSharedFilesOfOtherAgents() throws Xml.Malformed {
        assertThat(problems("")).isEmpty();
    }

    @Test
    void verifyRefusesARelativePathAndExplainsTheAlias() throws Xml.Malformed {
        Element cib = Element.of("cib").and(configuration(server("etc//fs.conf", "a")));

        assertThat(Pvfs2ParameterFindings.of(cib))
                .satisfiesExactly(
                        path -> assertThat(path).matches(Finding::isError).returns("use /etc/fs.conf", Finding::fix),
                        alias -> assertThat(alias.sentence()).contains("a_tcp3334"));
    }
}
