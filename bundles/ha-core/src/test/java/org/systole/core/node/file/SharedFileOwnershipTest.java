package org.systole.core.node.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.api.agent.ResourceAgent;
import org.systole.api.agent.ResourceAgent.Operation;
import org.systole.api.agent.ResourceAgent.Request;
import org.systole.api.agent.ResourceAgent.Result;
import org.systole.api.agent.ResourceAgent.Status;
import org.systole.api.agent.SharedConfiguration;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.api.process.Ticker;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.core.command.SharedFiles;
import org.systole.core.executor.OperationGuard;
import org.systole.core.model.SharedFileReport;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.FileUpdate;
import org.systole.core.state.LogLevel;
import org.systole.core.state.StateBuilder;
import org.systole.core.state.StoredFiles;
import org.systole.core.state.machine.BackupState;
import org.systole.core.state.report.SharedFileProblems;
import org.systole.policy.state.RestartPhase;

/** What a resource reads at its start, whatever the node's file was. */
class SharedFileOwnershipTest {
    private static final NodeId SELF = new NodeId("n1");
    private static final ResourceId A = new ResourceId("a");
    private static final ResourceId B = new ResourceId("b");
    private static final String CIB = """
            <cib admin_epoch='0' epoch='1' num_updates='0'><configuration><crm_config/><nodes/><resources>
            <primitive id='a' class='ocf' provider='x' type='Y'/><primitive id='b' class='ocf' provider='x' type='Y'/>
            </resources><constraints/></configuration></cib>""";

    private final SharedFileInstaller installer = new SharedFileInstaller();
    private long nanos;
    private final OverdueRestarts overdue = new OverdueRestarts(new Ticker() {
        @Override
        public long nanos() {
            return nanos;
        }

        @Override
        public void pause(Duration duration) {
            nanos += duration.toNanos();
        }
    });
    private StateBuilder cluster;
    private Path file;

    private final class ReadingAgent implements ResourceAgent, SharedConfiguration {
        @Override
        public Metadata metadata() {
            return new Metadata("test", List.of(), Map.of());
        }

        @Override
        public Result run(Request request) {
            try {
                return new Result(Status.OK, Files.readString(file));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public Optional<Declaration> sharedFile(Request request) {
            return Optional.of(new Declaration(file, file.resolveSibling("loaded"), "restart it"));
        }
    }

    /** Each node's resources have read a file whose content is the node's name. */
    private record NamedCopies() implements SharedFiles {
        @Override
        public SortedMap<NodeId, Reply> inspect(Set<NodeId> nodes, String file) {
            return new TreeMap<>();
        }

        @Override
        public StoredFiles stored() {
            return StoredFiles.NONE;
        }

        @Override
        public List<ResourceId> readers(String file) {
            return List.of(A, B);
        }

        @Override
        public Optional<byte[]> loaded(NodeId node, String file, String version) {
            return Optional.of(node.value().getBytes(UTF_8)).filter(_ -> version.equals(digest(node.value())));
        }
    }

    @BeforeEach
    void start(@TempDir Path directory) throws Xml.Malformed {
        file = directory.resolve("etc/shared.conf");
        cluster = cluster(Xml.parse("test", CIB));
    }

    private static StateBuilder cluster(Element cib) {
        return StateBuilder.cluster(cib, "n1", "n2").joined("n1").joined("n2").knowing(LogLevel.NEWEST);
    }

    private static String digest(String content) {
        return SharedFileReport.version(content.getBytes(UTF_8));
    }

    private FileUpdate update(String content) {
        long revision = cluster.state().files().revision(file.toString());
        return FileUpdate.of(file.toString(), revision, content.getBytes(UTF_8), List.of(A, B));
    }

    private void store(FileUpdate update) {
        cluster.apply(new Entry.StoreFile(update, "ana", 100));
    }

    private Result call(Operation operation, ClusterState state)
            throws InterruptedException, OperationGuard.DeferredException {
        ReadingAgent agent = new ReadingAgent();
        Request request = new Request(operation, A, SELF, Map.of(), Duration.ofSeconds(9), 0, false);
        return new SharedFileGuard(installer, () -> state, OperationGuard.NONE)
                .run(agent, request, () -> agent.run(request));
    }

    private String readBy(Operation operation) throws InterruptedException, OperationGuard.DeferredException {
        return call(operation, cluster.state()).reason();
    }

    private String refresh() {
        return installer.refresh(file, "", () -> cluster.state().files(), SELF);
    }

    @Test
    void aNewNodeAndOneThatMissedAChangeGetTheCurrentVersion() throws Exception {
        store(update("first"));
        assertThat(readBy(Operation.VALIDATE)).isEqualTo("first");

        store(update("second"));
        store(update("third"));

        assertThat(readBy(Operation.START)).isEqualTo("third");
        assertThat(Path.of(file + ".previous")).hasContent("first");
    }

    @Test
    void anEditStaysUntilAStartAndIsNeverLost() throws Exception {
        store(update("stored"));
        refresh();
        Files.writeString(file, "edit");
        assertThat(refresh()).isEqualTo(digest("edit"));
        assertThat(readBy(Operation.VALIDATE)).isEqualTo("edit");

        assertThat(readBy(Operation.START)).isEqualTo("stored");
        Files.writeString(file, "later edit");
        assertThat(readBy(Operation.RELOAD)).isEqualTo("stored");

        assertThat(Path.of(file + ".edited")).hasContent("later edit");
        assertThat(Path.of(file + ".edited-" + digest("edit"))).hasContent("edit");
    }

    @Test
    void anOperatorMayPutAnEarlierVersionBackInOrderToApplyIt() throws IOException {
        store(update("first"));
        refresh();
        store(update("second"));
        assertThat(refresh()).isEqualTo(digest("second"));

        Files.writeString(file, "first");

        assertThat(refresh()).isEqualTo(digest("first"));
    }

    @Test
    void aStartFailsWhereTheFileCannotBeReplaced() throws Exception {
        store(update("stored"));
        Files.createDirectories(file);

        Result result = call(Operation.START, cluster.state());

        assertThat(result.status()).isEqualTo(Status.NOT_INSTALLED);
        assertThat(result.reason()).contains("not a regular file");
    }

    @Test
    void aWorkerWaitsForAContentThatItHasNotReceived() {
        store(update("stored"));
        ClusterState withheld =
                cluster.state().withFiles(cluster.state().files().revealedTo(_ -> false));

        assertThatThrownBy(() -> call(Operation.VALIDATE, withheld))
                .isInstanceOf(OperationGuard.DeferredException.class);
    }

    @Test
    void aRestoredClusterHasTheFile() throws Exception {
        store(update("stored"));

        cluster = cluster(Xml.parse("test", CIB).and(BackupState.of(cluster.state())));

        assertThat(readBy(Operation.START)).isEqualTo("stored");
    }

    @Test
    void storingAndRestartingAreOneEntry() {
        cluster.absent("a", "n1", "n2")
                .absent("b", "n1", "n2")
                .started("a", "n1")
                .started("b", "n2");

        store(update("stored").restartingAllExcept(List.of(B)));

        assertThat(RestartPhase.among(cluster.node("n1").attributes())).containsOnlyKeys(A);
        assertThat(RestartPhase.among(cluster.node("n2").attributes())).isEmpty();
    }

    private void report(String onFirst, String onSecond) {
        Map.of("n1", onFirst, "n2", onSecond)
                .forEach((node, loaded) -> cluster.apply(new Entry.SetAttribute(
                        new NodeId(node),
                        SharedFileProblems.ATTRIBUTE + file,
                        Optional.of("true|" + digest("edit") + "|" + loaded + "|"),
                        100)));
    }

    private Optional<FileUpdate> overdue(String onFirst, String onSecond) {
        report(onFirst, onSecond);
        assertThat(overdue.update(cluster.state(), file.toString(), List.of(A, B)))
                .as("the command may be alive")
                .isEmpty();
        nanos += OverdueRestarts.PATIENCE.plusSeconds(1).toNanos();
        return overdue.update(cluster.state(), file.toString(), List.of(A, B));
    }

    @Test
    void restartsTheOthersOnceIfTheCommandThatAddedAResourceIsLost() {
        store(update("old"));
        store(update("new"));
        String outdated = "a=" + digest("old");
        String added = "b=" + digest("new");

        assertThat(overdue(outdated, "")).isEmpty();
        assertThat(overdue(outdated, "b=" + digest("old"))).isEmpty();
        assertThat(overdue("a=" + digest("newer than a restored backup"), added))
                .isEmpty();
        assertThat(overdue(outdated, added).orElseThrow().restarted()).containsExactly(A);
        assertThat(overdue(outdated, added)).isEmpty();
    }

    @Test
    void requestsNoRestartOfAnUnmanagedResource() throws Xml.Malformed {
        cluster = cluster(Xml.parse("test", CIB.replace("<crm_config/>", """
                <crm_config><cluster_property_set id='options'>
                <nvpair id='hold' name='maintenance-mode' value='true'/></cluster_property_set></crm_config>""")));
        store(update("old"));
        store(update("new"));

        assertThat(overdue("a=" + digest("old"), "b=" + digest("new"))).isEmpty();
    }

    private Optional<FileUpdate> adoption(String onFirst, String onSecond) {
        report(onFirst, onSecond);
        return SharedFileAdoption.update(cluster.state(), file.toString(), List.of(A, B), new NamedCopies());
    }

    @Test
    void adoptsOnlyWhatAllRunningResourcesHaveRead() {
        assertThat(adoption("", "")).isEmpty();
        assertThat(adoption("a=" + digest("n1"), "b=" + digest("n2"))).isEmpty();

        FileUpdate adopted = adoption("", "b=" + digest("n2")).orElseThrow();

        assertThat(adopted.content()).asString(UTF_8).isEqualTo("n2");
        assertThat(adopted.restarted()).isEmpty();
        store(adopted);
        assertThat(adoption("", "b=" + digest("n2"))).isEmpty();
    }
}
