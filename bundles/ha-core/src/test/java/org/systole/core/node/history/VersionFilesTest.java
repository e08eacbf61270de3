package org.systole.core.node.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.api.model.NodeId;
import org.systole.cib.CibVersion;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.patch.CibPatch;
import org.systole.core.command.ConfigurationVersions.Version;
import org.systole.core.model.Position;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.machine.Applier;

class VersionFilesTest {
    private static final String CIB =
            "<cib admin_epoch=\"0\" epoch=\"4\" num_updates=\"0\" validate-with=\"pacemaker-3.9\"><configuration>"
                    + "<crm_config/><nodes/><resources/><constraints/></configuration><status/></cib>";

    private static final String CLUSTER = "11111111-2222-3333-4444-555555555555";
    private static final String DIRECTORY = "var/versions/" + CLUSTER + "/";

    @TempDir
    Path base;

    private final List<String> reports = new ArrayList<>();
    private final List<ClusterState> states = new ArrayList<>();
    private ClusterState state = ClusterState.empty();

    /** Versions 0.4 to 0.7: the seed, then three resources one after the other. */
    @BeforeEach
    void changes() throws Xml.Malformed {
        begin(CLUSTER);
    }

    private void begin(String cluster) throws Xml.Malformed {
        state = ClusterState.empty();
        states.clear();
        NodeId node = new NodeId("n1");
        apply(new Entry.Barrier(1, node, 100));
        apply(new Entry.Seed(cluster, Xml.parse("seed", CIB), List.of(node), 100));
        for (String id : List.of("a", "b", "c")) {
            Element before = state.configurationDocument();
            Element configuration = before.childOrEmpty("configuration");
            Element resources = configuration
                    .childOrEmpty("resources")
                    .and(Element.of("primitive", "id", id, "class", "ocf", "provider", "x", "type", "Y"));
            Element after = before.with("epoch", String.valueOf(state.version().epoch() + 1))
                    .replacing(configuration.replacing(resources));
            apply(new Entry.Configure(CibPatch.between(before, after), "ana", "cibadmin", "for <" + id + ">\n", 100));
        }
    }

    private void apply(Entry entry) {
        state = Applier.apply(state, new Position(1, states.size() + 1), entry).state();
        states.add(state);
    }

    /** A node that applied these states, and ended. */
    private VersionFiles node(List<ClusterState> applied) {
        VersionFiles files = new VersionFiles(base, reports::add);
        applied.forEach(files::applied);
        files.close();
        return files;
    }

    @Test
    void keepsEachVersionWithWhoMadeItAndWhy() throws IOException {
        VersionFiles files = node(states);
        assertThat(files.all()).extracting(v -> v.version().epoch()).containsExactly(4L, 5L, 6L, 7L);
        assertThat(files.all().get(2))
                .isEqualTo(new Version(new CibVersion(0, 6, 0), 100, "ana", "cibadmin", "for <b>\n", "primitive b"));
        assertThat(files.configuration(new CibVersion(0, 7, 0))).contains(state.configuration());
        assertThat(files.configuration(new CibVersion(0, 8, 0))).isEmpty();
        assertThat(reports).isEmpty();
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(base.resolve(DIRECTORY + "0.7.gz"))))
                .as("there may be passwords in it")
                .isEqualTo("rw-------");
    }

    @Test
    void aNodeThatStartsAgainKeepsWhatItKnew() {
        node(states);
        VersionFiles again = node(states.subList(states.size() - 2, states.size()));
        assertThat(again.all())
                .extracting(Version::what)
                .containsExactly("", "primitive a", "primitive b", "primitive c");
    }

    @Test
    void aClusterThatIsBegunAnewHasNoneOfTheOneBefore() throws Xml.Malformed {
        node(states);
        begin("99999999-2222-3333-4444-555555555555");
        VersionFiles anew = node(states.subList(0, 2));
        assertThat(anew.all()).extracting(v -> v.version().epoch()).containsExactly(4L);
        assertThat(anew.configuration(new CibVersion(0, 7, 0))).isEmpty();
    }

    @Test
    void leavesOutWhatIsTorn() throws IOException {
        VersionFiles files = node(states);
        Path torn = base.resolve(DIRECTORY + "0.6.gz");
        Files.write(torn, Arrays.copyOf(Files.readAllBytes(torn), 20));
        Files.writeString(base.resolve(DIRECTORY + "notes.txt"), "mine");
        assertThat(files.all()).extracting(v -> v.version().epoch()).containsExactly(4L, 5L, 7L);
    }

    @Test
    void saysWhereItCannotWrite() throws IOException {
        Files.createDirectories(base.resolve("var"));
        Files.writeString(base.resolve("var/versions"), "in the way");
        node(states);
        assertThat(reports).hasSize(4).first().asString().contains("0.4", "var/versions");
    }
}
