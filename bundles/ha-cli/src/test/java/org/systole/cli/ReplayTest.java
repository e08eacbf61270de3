package org.systole.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.systole.cli.SavedCluster.DOWN;
import static org.systole.cli.SavedCluster.LOST;
import static org.systole.cli.SavedCluster.SECRET;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.api.process.Command;
import org.systole.core.host.Packed;

/** {@code systole migrate replay} with the installed Pacemaker. */
class ReplayTest {
    private static final String PACEMAKER = "/usr/sbin/crm_simulate";

    @TempDir
    private Path inputs;

    @TempDir
    private Path other;

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

    @BeforeEach
    void needsPacemaker() {
        assumeTrue(Files.isExecutable(Path.of(PACEMAKER)), "needs pacemaker-cli-utils");
    }

    @AfterEach
    void noSecretIsPrinted() {
        assertThat(output()).doesNotContain(SECRET.substring(0, 5));
    }

    private int replay(String... options) {
        noSecretIsPrinted();
        printed.reset();
        LocalTerminal terminal = new LocalTerminal(InputStream.nullInputStream(), printed, printed);
        return new Main(Map.of("SYSTOLE_BASE", other.resolve("no-node").toString()), terminal, false)
                .run(Stream.concat(Stream.of("systole", "migrate", "replay", inputs.toString()), Stream.of(options))
                        .toList());
    }

    private String output() {
        return printed.toString(UTF_8);
    }

    private Path save(String name, SavedCluster cluster) throws IOException {
        byte[] xml = cluster.xml().getBytes(UTF_8);
        Files.createDirectories(inputs.resolve(name).getParent());
        return Files.write(inputs.resolve(name), name.endsWith(".bz2") ? Packed.pack(xml) : xml);
    }

    private void corosync(int nodes, String quorum) throws IOException {
        Files.writeString(
                inputs.resolve("corosync.conf"),
                "nodelist {\n" + "node {\n}\n".repeat(nodes) + "}\nquorum {\n" + quorum + "\n}\n");
    }

    /** An option that names a program which reports Pacemaker's version, and otherwise runs the script. */
    private String program(String script) throws IOException {
        Path file = Files.writeString(
                other.resolve("crm_simulate"),
                "#!/bin/sh\n[ \"$1\" != --version ] || exec " + PACEMAKER + " --version\n" + script + "\n");
        return "--crm-simulate=" + Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    private static SavedCluster failover() {
        return new SavedCluster(2).node("n2", LOST).running("web", "n2");
    }

    private static SavedCluster unbalanced() {
        return new SavedCluster(2).running("db", "n1").running("web", "n1");
    }

    @Test
    void groupsEqualDifferencesAndExplainsThem() throws IOException {
        assertGroupsDifferences(PACEMAKER);
    }

    @Test
    @Tag("slow")
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void doesTheSameWithPacemaker3() throws Exception {
        assumeTrue(System.getProperty("user.name").equals("root"), "needs root, for debootstrap");
        Command.Completed unpacked =
                Command.of("../../benchmarks/pacemaker-reference").run(Duration.ofMinutes(10));
        assertThat(unpacked.ok()).as(unpacked.summary()).isTrue();
        assertGroupsDifferences(unpacked.out().strip());
    }

    private void assertGroupsDifferences(String program) throws IOException {
        save("pe-warn-0.bz2", failover());
        save("pe-input-0.bz2", unbalanced().at(1_700_000_060, 0));
        save("n2/pe-error-7.raw", unbalanced());

        assertThat(replay("--crm-simulate", program)).as(output()).isZero();
        assertThat(output())
                .containsOnlyOnce("INTENTIONAL")
                .contains("2 inputs: n2/pe-error-7.raw (2023-11-14T22:13:20Z) to pe-input-0.bz2 (2023-11-14T22:14:20Z)")
                .containsPattern("only Pacemaker: +Move web \\( n1 -> n2 \\)")
                .containsOnlyOnce("rule:")
                .contains("[no-rebalancing]")
                .contains("3 inputs: 1 with the same actions, 2 with an intentional difference, 0 unexplained");
        assertThat(replay("--strict")).isEqualTo(1);
    }

    @Test
    void namesADocumentedDifferenceOfTheSchedulers() throws IOException {
        String order = "<rsc_order id='%1$s' first='pdu' then='web' kind='%1$s'/>";
        save(
                "pe-input-1",
                new SavedCluster(2)
                        .running("web", "n1")
                        .constraint(order.formatted("Optional") + order.formatted("Mandatory")));
        save(
                "pe-input-2",
                new SavedCluster(1)
                        .resource(
                                "<clone id='all'><primitive id='web' class='ocf' provider='pacemaker' type='Dummy'/></clone>")
                        .constraint("<rsc_location id='ban' rsc='web' node='n1' score='-INFINITY'/>"));
        assertThat(replay()).as(output()).isZero();
        assertThat(output())
                .containsSubsequence("pe-input-1 (", "[duplicate-order]", "pe-input-2 (", "[location-inside-clone]");
    }

    @Test
    void reportsAnyOtherDifferenceAsUnexplained() throws IOException {
        save("pe-warn-1", failover());
        String program = program(PACEMAKER + " \"$@\" | sed '/Fence (/d'");
        assertThat(replay(program)).isEqualTo(1);
        assertThat(output())
                .contains("UNEXPLAINED  1 input: pe-warn-1")
                .containsPattern("only Systole: +Fence \\(reboot\\) n2: peer is no longer part of the cluster");

        assertThat(replay(program, "--output-as=json")).isEqualTo(1);
        assertThat(output())
                .contains("\"counts\":{\"inputs\":1,\"same\":0,\"intentional\":0,\"unexplained\":1,\"skipped\":0}")
                .contains("{\"scheduler\":\"Systole\",\"action\":\"Fence (reboot) n2\",\"reason\":\"peer is no");
    }

    @Test
    void listsTheInputsInTheOrderOfTheirTimesAndVersions() throws IOException {
        save("pe-input-0", failover().at(1_700_000_009, 1));
        save("pe-input-3999", failover().at(1_700_000_005, 10));
        save("pe-warn-4", failover().at(1_700_000_005, 9));
        assertThat(replay("--output-as=json")).isZero();
        assertThat(output().substring(output().lastIndexOf("\"inputs\":[")))
                .containsSubsequence("pe-warn-4", "pe-input-3999", "pe-input-0");
    }

    /** The ban has long expired, so a plan for the present would have no action. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void bothSchedulersPlanAtTheTimeOfTheInput(boolean dated) throws IOException {
        String xml = new SavedCluster(2)
                .running("web", "n1")
                .constraint("<rsc_location id='ban' rsc='web'><rule id='r' score='-INFINITY'>"
                        + "<date_expression id='d' operation='in_range' start='2023-01-01' end='2024-01-01'/>"
                        + "</rule></rsc_location>")
                .xml();
        Path file = Files.writeString(
                inputs.resolve("pe-input-1"), dated ? xml : xml.replaceFirst("execution-date='\\d+'", ""));
        Files.setLastModifiedTime(file, FileTime.from(Instant.ofEpochSecond(dated ? 1_000_000_000 : 1_700_000_000)));
        Path plan = other.resolve("plan");
        assertThat(replay("--strict", program(PACEMAKER + " \"$@\" | tee " + plan)))
                .as(output())
                .isZero();
        assertThat(plan).content().containsPattern("Stop +web");
    }

    @Test
    void aPairWithoutTwoNodeWouldTakeOver() throws IOException {
        save("pe-input-1", failover().withoutQuorum());
        corosync(2, "");
        assertThat(replay()).isZero();
        assertThat(output()).contains("[two-node-mode]").containsPattern("only Systole: +Fence \\(reboot\\) n2");

        save("pe-input-1", failover().node("n2", DOWN).withoutQuorum());
        corosync(2, "two_node: 1");
        assertThat(replay("--strict")).as(output()).isZero();
    }

    @Test
    void aPairWithoutFencingTakesOverOnlyWithAWitness() throws IOException {
        save("pe-input-1", failover().option("stonith-enabled", "false"));
        corosync(2, "two_node: 1");
        assertThat(replay()).isZero();
        assertThat(output()).contains("[two-nodes-without-fencing]").containsPattern("only Pacemaker: +Start web");

        corosync(2, "device {\n}");
        assertThat(replay("--strict")).as(output()).isZero();
        assertThat(output()).contains("add its machine as a witness");
    }

    @Test
    void aMinorityHasQuorumOnlyByImportedSettings() throws IOException {
        save("pe-input-1", new SavedCluster(3).node("n2", DOWN).node("n3", DOWN).running("web", "n1"));
        corosync(3, "expected_votes: 1");
        assertThat(replay()).isZero();
        assertThat(output()).contains("[no-majority]").containsPattern("only Systole: +Stop web \\( n1 \\): no quorum");
        assertThat(output()).contains("Systole's reason: web: there is no quorum");

        corosync(3, "last_man_standing: 1");
        assertThat(replay("--strict")).as(output()).isZero();

        corosync(5, "");
        assertThat(replay("--strict")).as(output()).isZero();
        assertThat(output()).contains("name the file with --corosync-conf");
    }

    @Test
    void aMinorityFencesNoNodeButMayResetItself() throws IOException {
        SavedCluster minority =
                new SavedCluster(3).node("n2", DOWN).node("n3", DOWN).withoutQuorum();
        save(
                "pe-warn-1",
                minority.lastOperation("web", "n1", "operation='stop' call-id='5' rc-code='1' op-status='0'"));
        assertThat(replay()).as(output()).isZero();
        assertThat(output()).contains("[no-fencing-without-quorum]").containsPattern("only Pacemaker: +Fence");

        String xml = new SavedCluster(3)
                .node("n2", DOWN)
                .node("n3", DOWN)
                .withoutQuorum()
                .option("no-quorum-policy", "suicide")
                .running("web", "n1")
                .xml();
        Files.writeString(inputs.resolve("pe-warn-1"), xml.replace("<cib ", "<cib no-quorum-panic='1' "));
        Path plan = other.resolve("plan");
        assertThat(replay("--strict", program(PACEMAKER + " \"$@\" | tee " + plan)))
                .as(output())
                .isZero();
        assertThat(plan).content().contains("Fence (reboot) n1");
    }

    @Test
    void ignoringQuorumStartsNothing() throws IOException {
        save(
                "pe-input-1",
                new SavedCluster(3)
                        .node("n2", DOWN)
                        .node("n3", DOWN)
                        .withoutQuorum()
                        .option("no-quorum-policy", "ignore")
                        .resource("<primitive id='web' class='ocf' provider='pacemaker' type='Dummy'/>"));
        assertThat(replay()).isZero();
        assertThat(output()).contains("[ignore-is-not-quorum]");
    }

    @Test
    void namesUnsupportedFeatures() throws IOException {
        save("pe-input-1", failover().resource("<bundle id='box'><podman image='web'/></bundle>"));
        assertThat(replay()).as(output()).isEqualTo(3);
        assertThat(output()).contains("UNSUPPORTED  pe-input-1: box is a container bundle");
    }

    @Test
    void skipsBadFilesAndComparesTheOthers() throws IOException {
        String xml = failover().xml();
        byte[] packed = Files.readAllBytes(save("pe-input-0.bz2", failover()));
        Files.write(inputs.resolve("pe-input-1.bz2"), Arrays.copyOf(packed, packed.length / 2));
        Files.writeString(inputs.resolve("pe-input-2"), xml.replace(SECRET, "&" + SECRET + ";"));
        Files.createFile(inputs.resolve("pe-input-3.bz2"));
        Files.writeString(inputs.resolve("pe-input-4"), "<html/>");
        try (RandomAccessFile large =
                new RandomAccessFile(inputs.resolve("pe-input-5").toFile(), "rw")) {
            large.setLength(3L << 30);
        }
        // Concatenated streams are one file to bzip2. This one unpacks to 4 GiB.
        byte[] stream = Packed.pack(new byte[1 << 20]);
        ByteArrayOutputStream bomb = new ByteArrayOutputStream();
        Stream.generate(() -> stream).limit(4096).forEach(bomb::writeBytes);
        Files.write(inputs.resolve("pe-input-6.bz2"), bomb.toByteArray());
        Files.createSymbolicLink(inputs.resolve("pe-input-7"), other.resolve("missing"));
        Files.createSymbolicLink(inputs.resolve("pe-input-8"), other);
        Files.writeString(inputs.resolve("pe-input-9"), xml.replace("<nodes>", "<nodes><" + SECRET + "/>"));
        Files.writeString(inputs.resolve("pe-input.last"), "10");

        assertThat(replay()).isEqualTo(65);
        assertThat(output())
                .contains(
                        "pe-input-1.bz2: the file cannot be unpacked: bzip2 reports corrupt data",
                        "pe-input-2 and 1 more: the file is empty, truncated or not well-formed XML",
                        "pe-input-4: the file is not a CIB",
                        "pe-input-5: the file exceeds the limit of 16 MiB",
                        "pe-input-6.bz2: the file cannot be unpacked: its content exceeds the limit of 16 MiB",
                        "pe-input-7: it does not exist",
                        "pe-input-8: it is not a regular file",
                        "pe-input-9: Pacemaker rejects it",
                        "10 inputs: 1 with the same actions, 0 with an intentional difference, 0 unexplained, 9 skipped");
    }

    @Test
    void aLinkToANodesDirectoryIsFollowedOnce(@TempDir Path node) throws IOException {
        Files.writeString(inputs.resolve("pe-input-0"), failover().xml());
        Files.writeString(node.resolve("pe-input-0"), failover().xml());
        Files.createSymbolicLink(inputs.resolve("node2"), node);
        Files.createSymbolicLink(inputs.resolve("node2-again"), node);
        Files.createSymbolicLink(inputs.resolve("self"), inputs);
        Files.createSymbolicLink(inputs.resolve("up"), inputs.getParent());

        assertThat(replay()).isZero();
        assertThat(output()).contains("2 inputs: 2 with the same actions");
    }

    @Test
    void randomDamageEndsInAReport() throws IOException {
        String xml = failover().xml();
        Random random = new Random(1);
        for (int number = 0; number < 40; number++) {
            int from = random.nextInt(xml.length() - 12);
            Files.writeString(
                    inputs.resolve("pe-input-" + number),
                    xml.substring(0, from) + xml.substring(from + 1 + random.nextInt(10)));
        }
        assertThat(replay()).isIn(1, 65);
        assertThat(output()).contains("40 inputs: ").doesNotContain("Crash");
    }

    @Test
    void changesNothingAndKeepsSecretsInAPrivateDirectory() throws IOException {
        Path input = save("pe-input-1.bz2", failover());
        List<Object> before = List.of(Files.getLastModifiedTime(inputs), Files.getLastModifiedTime(input));
        Path seen = other.resolve("seen");
        String script = "{ echo $CIB_shadow_dir; stat -c %a $CIB_shadow_dir; echo \"$@\"; env; } > " + seen;
        assertThat(replay(program(script + "; exec " + PACEMAKER + " \"$@\""))).isZero();

        List<String> lines = Files.readAllLines(seen);
        assertThat(Path.of(lines.get(0))).isAbsolute().doesNotExist();
        assertThat(lines.get(1)).isEqualTo("700");
        assertThat(seen).content().doesNotContain(SECRET);
        assertThat(List.of(Files.getLastModifiedTime(inputs), Files.getLastModifiedTime(input)))
                .isEqualTo(before);
        assertThat(other.resolve("no-node")).doesNotExist();
    }

    @Test
    void pacemakerDoesNotExecuteItsPlans() throws IOException {
        save("pe-input-1", unbalanced());
        Path plans = other.resolve("plans");

        assertThat(replay(program(PACEMAKER + " \"$@\" | tee -a " + plans))).isZero();
        assertThat(plans).content().contains("Transition Summary").doesNotContain("Executing Cluster Transition");
    }

    @Test
    void aMissingPlanIsNotAnEmptyOne() throws IOException {
        save("pe-input-1", new SavedCluster(2));
        assertThat(replay(program("true"))).isEqualTo(65);
        assertThat(output()).contains("Pacemaker printed no plan");
        assertThat(replay(program("exec sleep 600"), "--timeout=2")).isEqualTo(65);
        assertThat(output()).contains("Pacemaker did not finish within 2 s");
    }

    @Test
    void refusesAnyProgramButPacemakers() throws IOException {
        save("pe-input-1", failover());
        String option = program("");
        new Main(Map.of(), new LocalTerminal(InputStream.nullInputStream(), printed, printed), false)
                .run(List.of("crm_simulate", "--version"));
        Files.writeString(other.resolve("crm_simulate"), "#!/bin/sh\necho '" + output() + "'\n");
        assertThat(replay(option)).isEqualTo(5);
        assertThat(replay("--crm-simulate", other.resolve("missing").toString()))
                .isEqualTo(5);
        assertThat(output()).contains("is not Pacemaker's crm_simulate", "install the package");

        Files.writeString(other.resolve("crm_simulate"), "#!/bin/sh\necho Pacemaker 2.0.5\n");
        assertThat(replay(option)).isEqualTo(5);
        assertThat(output()).contains("2.1 or later");
    }

    @Test
    void refusesADirectoryWithoutInputsAndABadCorosyncConf() throws IOException {
        assertThat(replay()).isEqualTo(66);
        assertThat(output()).contains("has no file named pe-input-N");

        save("pe-input-1", failover());
        assertThat(replay("--corosync-conf", other.resolve("missing").toString()))
                .isEqualTo(66);
        Files.writeString(inputs.resolve("corosync.conf"), SECRET + "\n");
        assertThat(replay()).isEqualTo(78);

        inputs = inputs.resolve("missing");
        assertThat(replay()).isEqualTo(66);
        assertThat(output()).contains("it does not exist");
    }
}
