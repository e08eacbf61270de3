package org.systole.core.command.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.core.command.ClusterAccess.FencingRecord;
import org.systole.core.command.ExitCode;
import org.systole.core.command.NodeReports;
import org.systole.core.command.PlanRecords;
import org.systole.core.command.program.Typed;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.command.session.FakeTerminal;
import org.systole.core.host.Packed;
import org.systole.core.report.NodeFolder;
import org.systole.core.request.Caller;

/** The archive tells the story, names who is missing, and holds none of the secrets planted on a node. */
class SupportReportTest {
    private static final String TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSS")
            .format(FakeCluster.NOW.minusSeconds(60).atZone(ZoneId.systemDefault()));
    private static final List<String> PLANTED = List.of(
            "k3yBetweenNodes",
            "configured&pw",
            "configured&amp;pw",
            "keptAside",
            "adm1nWord",
            "inAFile77",
            "agentSaid1t",
            "0ptionWord");

    @TempDir
    private Path directory;

    private Path base;
    private final FakeTerminal terminal = new FakeTerminal();

    @BeforeEach
    void plant() throws IOException {
        base = directory.resolve("base");
        Files.createDirectories(base.resolve("var/log"));
        Files.createDirectories(base.resolve("var/plans"));
        Files.writeString(base.resolve("ha.cf"), "node node1 # k3yBetweenNodes\n");
        Files.writeString(base.resolve("authkeys"), "auth 1\n1 sha1 k3yBetweenNodes\n");
        Files.writeString(base.resolve("management.conf"), "some.password=agentSaid1t\n");
        Files.writeString(base.resolve("var/admin.password"), "adm1nWord\n");
        Files.writeString(base.resolve("token"), "inAFile77\n");
        Files.writeString(
                base.resolve("var/log/systole.log"),
                "1999-01-01 00:00:00.000  INFO Old: SY-1001 of another time\n" + TIME
                        + "  WARN Agent: login as x with configured&pw and keptAside failed\n  adm1nWord inAFile77\n"
                        + TIME + "  INFO Agent: url?token=agentSaid1t --password 0ptionWord\n" + TIME
                        + "  INFO ClusterStory: SY-1001 node3 is \u001b[31mlost\n");
        Path plan = Files.write(
                base.resolve("var/plans/pe-input-7.bz2"),
                Packed.pack("<cib><nvpair id='a' name='passwd' value='configured&amp;pw'/><x y='keptAside'/></cib>"
                        .getBytes(StandardCharsets.UTF_8)));
        Files.setLastModifiedTime(plan, FileTime.from(FakeCluster.NOW.minusSeconds(30)));
    }

    private NodeReports answers() {
        Element configuration = Element.of("cib")
                .and(Element.of("nvpair", "id", "a", "name", "passwd", "value", "configured&pw"))
                .and(Element.of("nvpair", "id", "b", "name", "token_file", "value", base.resolve("token") + ""));
        NodeFolder folder = NodeFolder.running(
                base,
                () -> new NodeFolder.Live(
                        List.of("keptAside"), configuration, new TreeMap<>(Map.of("state.txt", "keptAside here"))));
        return new NodeReports() {
            @Override
            public SortedMap<NodeId, CompletableFuture<Part>> ask(Set<NodeId> nodes, Wanted wanted) {
                SortedMap<NodeId, CompletableFuture<Part>> all = new TreeMap<>();
                nodes.forEach(node -> all.put(
                        node,
                        CompletableFuture.completedFuture(
                                switch (node.value()) {
                                    case "node1" -> new Part(folder.files(wanted), "");
                                    case "node3" ->
                                        new Part(folder.files(wanted).subList(0, 2), "it is slow");
                                    default -> new Part(List.of(), "it did not answer within 30 s");
                                })));
                return all;
            }

            @Override
            public UnaryOperator<String> masking() {
                return folder.masking();
            }
        };
    }

    private static PlanRecords decided(long now) {
        return new PlanRecords() {
            @Override
            public List<Made> all() {
                return List.of(new Made(
                        new NodeId("node1"),
                        "pe-warn-1",
                        now - 21,
                        now - 15,
                        "node3 is unclean",
                        List.of("fence node3 (off)", "start server2_fs on node4")));
            }

            @Override
            public Optional<byte[]> file(NodeId node, String name) {
                return Optional.empty();
            }
        };
    }

    private Path extract(String file) throws IOException, InterruptedException {
        Path archive = Files.write(directory.resolve("a.tar.gz"), terminal.written(file));
        Path to = Files.createDirectory(directory.resolve("extracted"));
        Process tar = new ProcessBuilder("tar", "xzf", archive.toString(), "-C", to.toString())
                .inheritIO()
                .start();
        assertThat(tar.waitFor()).isZero();
        return to;
    }

    private static String content(Path file) {
        try {
            return new String(Packed.plain(file.toString(), Files.readAllBytes(file)), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void tellsTheStoryWithoutASecret() throws IOException, InterruptedException {
        long now = FakeCluster.NOW.getEpochSecond();
        FakeCluster cluster = FakeCluster.of(FakeCluster.document("/commands/healthy.xml"))
                .planning()
                .withFencing(List.of(new FencingRecord(
                        new NodeId("node3"),
                        "off",
                        "strip",
                        "node1",
                        "confirmed",
                        "lost; keptAside",
                        "",
                        now - 20,
                        now - 18)))
                .remembering(decided(now))
                .reporting(answers());
        assertThat(Typed.on(cluster, terminal, "systole", "report", "--output", "night.tar.gz"))
                .as(terminal.err())
                .isEqualTo(ExitCode.ERROR);
        assertThat(terminal.err())
                .contains("No data from node2: it did not answer within 30 s")
                .contains("Incomplete data from node3: it is slow");

        Path report = extract("night.tar.gz").resolve("night");
        assertThat(report.resolve("report.txt"))
                .content()
                .contains(
                        "node2: it did not answer",
                        "coordinator node1",
                        "node3 off confirmed",
                        "node1  INFO ClusterStory: SY-1001 node3 is ?[31mlost")
                .doesNotContain("another time");
        Map<String, String> all;
        try (Stream<Path> files = Files.walk(report)) {
            all = files.filter(Files::isRegularFile)
                    .collect(Collectors.toMap(f -> report.relativize(f).toString(), SupportReportTest::content));
        }
        assertThat(all)
                .containsKeys(
                        "cluster/cib.xml",
                        "cluster/plans.txt",
                        "node1/ha.cf",
                        "node1/machine.txt",
                        "node1/systole.log",
                        "node1/plans/pe-input-7.bz2",
                        "node3/systole.log")
                .doesNotContainKeys("node1/authkeys");
        assertThat(all.get("node1/systole.log")).contains("login as x with *** and ***", "token=***", "--password ***");
        all.forEach((name, text) -> assertThat(text).as(name).doesNotContain(PLANTED));
    }

    @Test
    void onlyACompleteReportExitsWithZero() {
        FakeCluster cluster =
                FakeCluster.of(FakeCluster.document("/commands/healthy.xml")).reporting(answers());

        assertThat(Typed.on(cluster, terminal, "systole", "report", "--nodes", "node1"))
                .isEqualTo(ExitCode.OK);
        assertThat(Typed.on(cluster, terminal, "systole", "report", "--nodes", "node3", "--output", "-"))
                .isEqualTo(ExitCode.ERROR);
        assertThat(terminal.err()).isEqualTo("Incomplete data from node3: it is slow\n");
    }

    @Test
    void badWordsAreRefusedBeforeAnybodyIsAsked() {
        FakeCluster cluster = FakeCluster.of(FakeCluster.document("/commands/healthy.xml"));
        assertThat(Typed.on(cluster, terminal, "systole", "report", "--nodes", "nod2"))
                .isEqualTo(ExitCode.NO_SUCH_OBJECT);
        assertThat(terminal.err()).contains("There is no node 'nod2'. Did you mean 'node2'?");
        assertThat(Typed.on(cluster, terminal, "systole", "report", "--from", "11:00", "--to", "10:00"))
                .isEqualTo(ExitCode.USAGE);
        assertThat(terminal.err()).contains("--from 2026-11-23T11:00 is not before --to 2026-11-23T10:00");
        assertThat(Typed.on(cluster, terminal, "systole", "report", "now")).isEqualTo(ExitCode.USAGE);
    }

    @Test
    void isForAdministrators() {
        FakeCluster cluster =
                FakeCluster.of(FakeCluster.document("/commands/healthy.xml")).reporting(answers());
        terminal.by(Caller.user("ben", List.of(Caller.MEMBERS)));
        assertThat(Typed.on(cluster, terminal, "systole", "report")).isEqualTo(ExitCode.NOT_ALLOWED);
        assertThat(terminal.files()).isEmpty();
    }
}
