package org.systole.core.node.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.api.model.NodeId;
import org.systole.core.command.AuditTrail.Change;

class AuditFilesTest {
    private static final Instant NOW = Instant.parse("2026-11-23T12:00:00Z");
    private static final int MOST = 1 << 20;

    @TempDir
    private Path base;

    private AuditFiles one;
    private AuditFiles two;

    @BeforeEach
    void open() {
        one = files("node1");
        two = files("node2");
    }

    private AuditFiles files(String node) {
        return new AuditFiles(base.resolve(node), new NodeId(node));
    }

    private static Change change(int number, String what) {
        return new Change(NOW.plusSeconds(number), "ana", "socket", "", what, "done");
    }

    private static List<String> whats(AuditFiles files) throws IOException {
        return files.all().stream().map(k -> k.node() + " " + k.change().what()).toList();
    }

    @Test
    void ownChangesThatCannotBeWrittenAreWrittenLater() throws IOException {
        one.add(change(1, "a"));
        Path file = base.resolve("node1/var/audit/node1");
        Path aside = Files.move(file, base.resolve("aside"));
        Files.createSymbolicLink(file, Path.of("/dev/full"));
        assertThatThrownBy(() -> one.add(change(2, "b"))).isInstanceOf(IOException.class);

        Files.delete(file);
        Files.move(aside, file);

        assertThat(one.catchUp()).isTrue();
        assertThat(whats(one)).containsExactly("node1 a", "node1 b");
    }

    @Test
    void eachGetsWhatItLacksAndKeepsIt() throws IOException {
        one.add(change(1, "a"));
        two.add(change(2, "b"));
        one.add(change(3, "c"));

        assertThat(two.take(one.after(two.positions(), MOST))).isTrue();
        assertThat(one.take(two.after(one.positions(), MOST))).isTrue();

        assertThat(whats(one)).containsExactly("node1 a", "node2 b", "node1 c").isEqualTo(whats(two));
        assertThat(two.after(one.positions(), MOST)).isEmpty();
        assertThat(whats(files("node2"))).as("after a restart").isEqualTo(whats(one));
        assertThat(files("node2").positions()).isEqualTo(one.positions());
    }

    /** What a third one knows of a node is as good as the node's own word, which may be gone. */
    @Test
    void aNodeThatLostItsFilesGetsThemBackAndGoesOn() throws IOException {
        one.add(change(1, "a"));
        two.take(one.after(two.positions(), MOST));
        AuditFiles fresh = new AuditFiles(base.resolve("new"), new NodeId("node1"));
        fresh.take(two.after(fresh.positions(), MOST));
        fresh.add(change(0, "b"));
        two.take(fresh.after(two.positions(), MOST));

        assertThat(whats(two)).containsExactlyInAnyOrder("node1 a", "node1 b");
    }

    @Test
    void aLineThatWasCutOffTakesNoOtherWithIt() throws IOException {
        one.add(change(1, "a"));
        Path file = base.resolve("node1/var/audit/node1");
        String text = Files.readString(file);
        Files.writeString(file, text + "\n" + text.strip().substring(0, 30));

        AuditFiles after = files("node1");
        after.add(change(2, "b"));

        assertThat(whats(after)).containsExactly("node1 a", "node1 b");
    }

    @Test
    void whatIsKeptStaysBounded() throws IOException {
        String long1 = "x".repeat(5000);
        for (int i = 0; i < 1500; i++) {
            one.add(change(i, i + long1));
        }
        try (var all = Files.list(base.resolve("node1/var/audit"))) {
            assertThat(all.mapToLong(f -> f.toFile().length()).sum()).isBetween(1L << 20, 3L << 20);
        }
        assertThat(whats(one).get(whats(one).size() - 1)).startsWith("node1 1499x");
    }

    @Test
    void piecesOfALargeAnswerFollowEachOther() throws IOException {
        for (int i = 0; i < 100; i++) {
            one.add(change(i, "c" + i));
        }
        int rounds = 0;
        while (two.take(one.after(two.positions(), 1000))) {
            rounds++;
        }
        assertThat(rounds).isGreaterThan(3);
        assertThat(whats(two)).isEqualTo(whats(one)).hasSize(100);
    }

    /** Another node may be of another version, or broken. */
    @Test
    void anyTextIsTakenWithoutHarm() throws IOException {
        one.add(change(1, "a"));
        String good = one.after(new TreeMap<>(), MOST);
        Random random = new Random(11);
        for (int i = 0; i < 500; i++) {
            StringBuilder broken = new StringBuilder(good);
            for (int j = 0; j < 3; j++) {
                broken.setCharAt(random.nextInt(broken.length()), (char) random.nextInt(128));
            }
            files("n" + i).take(broken.toString());
        }
        assertThat(whats(one)).containsExactly("node1 a");
    }
}
