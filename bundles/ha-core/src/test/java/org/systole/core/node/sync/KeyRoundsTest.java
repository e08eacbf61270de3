package org.systole.core.node.sync;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.api.model.NodeId;
import org.systole.core.node.AskingNodes;
import org.systole.core.node.LoneLink;
import org.systole.core.settings.AuthKeys;
import org.systole.core.settings.BadSettings;
import org.systole.core.settings.KeyRing;

class KeyRoundsTest {
    private static final NodeId SELF = new NodeId("n1");
    private static final String SECRET = "s3cr3t-of-the-cluster";

    @TempDir
    Path directory;

    private final List<KeyRing> used = new ArrayList<>();
    private Path file;
    private KeyRounds rounds;

    @BeforeEach
    void begin() throws IOException, BadSettings {
        file = directory.resolve("authkeys");
        write("auth 1\n1 sha1 " + SECRET + "\n");
        LoneLink link = new LoneLink(SELF);
        rounds = new KeyRounds(SELF, file, AuthKeys.read(file), link, link, used::add);
    }

    @AfterEach
    void end() {
        rounds.close();
    }

    private void write(String text) throws IOException {
        Files.writeString(file, text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    }

    private void look(int times) {
        for (int i = 0; i < times; i++) {
            rounds.look();
        }
    }

    @Test
    void repeatsOnlyUntilAChangeIsTaken() throws IOException {
        assertThat(rounds.look()).isEmpty();

        write("auth 1\n1 sha1 " + SECRET + "\n2 sha1 another-" + SECRET + "\n");

        assertThat(rounds.look()).isPresent();
        look(3);
        assertThat(rounds.look()).isEmpty();
        assertThat(used).isNotEmpty();
    }

    @Test
    void takesAChangedFileWhenItIsLeftAlone() throws IOException {
        look(3);
        assertThat(used).isEmpty();

        write("auth 1\n1 sha1 " + SECRET + "\n2 sha1 ne");
        look(1);
        write("auth 2\n1 sha1 " + SECRET + "\n2 sha1 new\n");
        look(1);
        assertThat(used).isEmpty();
        look(1);
        assertThat(used.get(used.size() - 1)).hasToString("keys [1, 2], sending with 2");

        write("auth 2\n2 sha1 new\n");
        look(10);
        assertThat(used.get(used.size() - 1)).hasToString("keys [2], sending with 2");
        assertThat(rounds.problems()).isEmpty();
    }

    @Test
    void goesOnWithTheOldKeysWhileTheFileIsBadAndSaysWhere() throws IOException {
        write("auth 1\n1 sha1 another-" + SECRET + "\n");
        look(3);
        assertThat(rounds.problems())
                .singleElement()
                .satisfies(text -> assertThat(text)
                        .startsWith(file + ":2: key 1 differs from the key 1 in use")
                        .endsWith("Until that is fixed, n1 continues to use keys [1], sending with 1")
                        .doesNotContain(SECRET));

        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        look(3);
        assertThat(rounds.problems()).singleElement().asString().contains("chmod 600 " + file);

        Files.delete(file);
        look(3);
        assertThat(rounds.problems()).singleElement().asString().contains("does not exist");
        assertThat(used).isEmpty();

        write("auth 1\n1 sha1 " + SECRET + "\n");
        look(3);
        assertThat(rounds.problems()).isEmpty();
    }

    /** Twelve nodes that have looked a few times; one of them may list another key besides. */
    private List<KeyRounds> large(AskingNodes nodes, int odd) throws IOException, BadSettings {
        List<KeyRounds> all = new ArrayList<>();
        for (NodeId node : nodes.names()) {
            file = directory.resolve(node.value());
            write("auth 1\n1 sha1 " + SECRET + "\n" + (all.size() == odd ? "2 sha1 new\n" : ""));
            KeyRounds one = new KeyRounds(node, file, AuthKeys.read(file), nodes.messenger(node), nodes, used::add);
            nodes.answer(node, (from, report) -> one.answer(report));
            all.add(one);
        }
        for (int round = 0; round < 3; round++) {
            all.forEach(KeyRounds::look);
        }
        all.forEach(KeyRounds::close);
        return all;
    }

    @Test
    void inALargeViewEqualKeysAreOnlyComparedWithTheFirstThree() throws IOException, BadSettings {
        AskingNodes nodes = new AskingNodes(12);
        assertThat(large(nodes, -1)).allMatch(node -> node.problems().isEmpty());
        assertThat(nodes.pairs()).hasSize(3 * 11).allMatch(pair -> nodes.names().indexOf(pair.get(1)) < 3);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 11})
    void inALargeViewEveryNodeTellsOfOneThatDiffers(int odd) throws IOException, BadSettings {
        AskingNodes nodes = new AskingNodes(12);
        assertThat(large(nodes, odd))
                .allSatisfy(node -> assertThat(node.problems())
                        .singleElement()
                        .asString()
                        .contains(nodes.names().get(odd) + ": auth 1 with keys 1, 2"));
    }

    @Test
    void reportsAShortKeyWhileItIsAccepted() throws IOException {
        assertThat(rounds.shortKeyWarning()).isEmpty();
        write("auth 1\n1 sha1 " + SECRET + "\n2 sha1 hunter2\n");
        look(2);
        assertThat(rounds.shortKeyWarning().orElseThrow()).startsWith("key 2 ").doesNotContain("hunter2");
    }
}
