package org.systole.core.node.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.api.model.NodeId;
import org.systole.core.command.PluginJars;

/** Also covers {@link JarStore}. */
class JarTransferTest {
    private static final NodeId A = new NodeId("a");
    private static final NodeId B = new NodeId("b");
    private static final NodeId C = new NodeId("c");

    private final Map<NodeId, JarTransfer> nodes = new TreeMap<>();
    private final Set<NodeId> silent = ConcurrentHashMap.newKeySet();
    private final byte[] jar = new byte[2 * JarTransfer.CHUNK_BYTES + 17];
    private String sha256;

    @TempDir
    Path directory;

    @BeforeEach
    void connect() throws IOException {
        new Random(1).nextBytes(jar);
        sha256 = JarStore.checksum(Files.write(directory.resolve("jar"), jar));
        for (NodeId node : List.of(A, B, C)) {
            nodes.put(
                    node,
                    new JarTransfer(
                            node,
                            store(node),
                            nodes::keySet,
                            (to, request, timeout) -> silent.contains(to)
                                    ? new CompletableFuture<>()
                                    : nodes.get(to).answer(node, request)));
        }
    }

    @AfterEach
    void close() {
        nodes.values().forEach(JarTransfer::close);
    }

    private JarStore store(NodeId node) {
        return new JarStore(directory.resolve(node.value()));
    }

    private void put(JarStore store, byte[] content) throws IOException {
        store.put(sha256, Files.write(store.temporary(), content));
    }

    @Test
    void aNodeHoldsASetOnlyWithAllItsJars() throws Exception {
        put(store(A), jar);

        PluginJars.Stored stored = nodes.get(A).distribute(List.of(sha256, "0".repeat(64)), holders -> false);

        assertThat(stored.holders()).isEmpty();
        assertThat(directory.resolve("b").toFile().list()).containsExactly(sha256 + ".jar");
    }

    @Test
    void aDamagedCopyIsNeitherUsedNorAccepted() throws Exception {
        put(store(A), new byte[] {1});
        put(store(B), new byte[] {2});
        assertThatThrownBy(() -> nodes.get(A).fetch(sha256))
                .hasMessageContainingAll("b: its copy has the wrong checksum", "c: it does not have the jar");

        put(store(C), jar);

        assertThat(nodes.get(A).fetch(sha256)).hasBinaryContent(jar);
    }

    @Test
    void distributionDoesNotWaitForMoreThanEnoughNodes() throws Exception {
        put(store(A), jar);
        silent.add(B);

        assertThat(nodes.get(A)
                        .distribute(List.of(sha256), holders -> holders.size() == 2)
                        .holders())
                .containsExactlyInAnyOrder(A, C);
        assertThat(store(C).path(sha256)).hasBinaryContent(jar);
    }

    @Test
    void aNodeThatCannotWriteIsNoHolder() throws Exception {
        put(store(A), jar);
        Files.createFile(directory.resolve("b"));

        PluginJars.Stored stored = nodes.get(A).distribute(List.of(sha256), holders -> false);

        assertThat(stored.holders()).containsExactlyInAnyOrder(A, C);
        assertThat(stored.failures()).singleElement().asString().startsWith("b did not store the jar");
    }

    @Test
    void aFileThatChangedAfterItWasStoredIsCheckedAgain() throws Exception {
        JarStore store = store(A);
        put(store, jar);
        assertThat(store.verify(sha256)).isTrue();

        Files.write(store.path(sha256), new byte[] {1});
        Files.setLastModifiedTime(
                store.path(sha256), FileTime.from(Instant.now().plusSeconds(1)));

        assertThat(store.verify(sha256)).isFalse();
    }

    @Test
    void invalidRequestsFail() {
        byte[] outside = ("G" + "../".repeat(21) + "x\0\0\0\0").getBytes(StandardCharsets.US_ASCII);

        assertThatThrownBy(() -> nodes.get(A).answer(B, outside).get()).hasMessageContaining("not a SHA-256");
        assertThat(nodes.get(A).answer(B, new byte[0])).isCompletedExceptionally();
    }

    @Test
    void pruningKeepsWhatIsNeededOrRecent() throws Exception {
        JarStore store = store(A);
        put(store, jar);
        Instant later = Instant.now().plus(JarStore.GRACE).plusSeconds(5);

        store.prune(Set.of(), Instant.now());
        store.prune(Set.of(sha256), later);
        assertThat(store.path(sha256)).exists();

        store.prune(Set.of(), later);
        assertThat(store.path(sha256)).doesNotExist();
    }
}
