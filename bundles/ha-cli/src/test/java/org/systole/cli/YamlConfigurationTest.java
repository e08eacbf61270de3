package org.systole.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.change.Authorship;
import org.systole.cib.legacy.LegacyImport;
import org.systole.cib.verify.Secrets;
import org.systole.cib.verify.Verifier;
import org.systole.core.command.yaml.YamlImport;

/** {@code systole config export} and {@code systole apply}, on a file. */
class YamlConfigurationTest {
    private static final String EMPTY =
            "<cib validate-with='pacemaker-3.9' admin_epoch='0' epoch='1' num_updates='0'><configuration><crm_config/>"
                    + "<nodes><node id='1' uname='node1'/></nodes><resources/><constraints/></configuration><status/></cib>";
    private static final String DUMMY = "resources:\n- primitive: a\n  agent: ocf:x:Y\n";

    @TempDir
    Path directory;

    private Path file;
    private int code;

    @BeforeEach
    void create() throws IOException {
        file = Files.writeString(directory.resolve("cib.xml"), EMPTY);
    }

    private String run(String arguments, byte[] input) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        code = new Main(
                        Map.of("CIB_file", file.toString()),
                        new LocalTerminal(new ByteArrayInputStream(input), output, errors),
                        false)
                .run(List.of(("systole " + arguments).split(" ")));
        return (code == 0 ? output : errors).toString(UTF_8);
    }

    private String export() {
        return run("config export", new byte[0]);
    }

    private String apply(String yaml) {
        return run("apply -f - --yes", yaml.getBytes(UTF_8));
    }

    private static String example() throws IOException {
        return Files.readString(Path.of("../../docs/how-to/automation.md"))
                .split("```yaml\n", 2)[1]
                .split("```", 2)[0];
    }

    /** Applying the export changes nothing, and in an empty cluster it gives the same configuration. */
    private void assertRoundTrip(String name, String xml) throws Exception {
        Element configuration = LegacyImport.saved(Xml.parse(name, xml)).childOrEmpty("configuration");
        Files.writeString(file, Xml.print(Xml.parse(name, EMPTY).replacing(configuration)));
        String yaml = export();

        assertThat(apply(yaml)).as(name).contains("Nothing to do");
        assertThat(run("apply -f - --prune", yaml.getBytes(UTF_8))).as(name).contains("Nothing to do");
        Element bare = Element.of("configuration")
                .and(configuration.childOrEmpty("nodes").mapChildren(node -> node.withChildren(List.of())));
        assertThat(content("", YamlImport.read(name, yaml.getBytes(UTF_8), bare)))
                .as(name)
                .isEqualTo(content("", Secrets.masked(Authorship.exported(configuration))));
    }

    /** Every element that says something, with its ancestors and without ids. */
    private static List<String> content(String path, Element parent) {
        return parent.children().stream()
                .flatMap(child -> {
                    String place = path + "/" + child.name()
                            + new TreeMap<>(child.without("id").attributes());
                    return Stream.concat(
                            Stream.of(place).filter(line -> !line.endsWith("{}")), content(place, child).stream());
                })
                .sorted()
                .toList();
    }

    @Test
    void generatedConfigurationsSurviveTheRoundTrip() throws Exception {
        for (int seed = 0; seed < 40; seed++) {
            assertRoundTrip("seed " + seed, new GeneratedCib(new Random(seed)).xml());
        }
    }

    /** {@code -Dconfigurations=DIRECTORY} tries others. */
    @Test
    @Timeout(600)
    void storedConfigurationsDoToo() throws Exception {
        int valid = 0;
        try (DirectoryStream<Path> files = Files.newDirectoryStream(
                Path.of(System.getProperty("configurations", "src/test/resources/same-answers")), "*.xml")) {
            for (Path path : files) {
                Element cib = LegacyImport.saved(Xml.parse(path.toString(), Files.readString(path)));
                if (cib.name().equals("cib") && Verifier.verify(cib).stream().noneMatch(finding -> finding.isError())) {
                    assertRoundTrip(path.toString(), Files.readString(path));
                    valid++;
                }
            }
        }
        System.out.println(valid + " valid configurations");
        assertThat(valid).isPositive();
    }

    @Test
    void anyTextSurvivesAsAValueAndInEmbeddedXml() throws Exception {
        List<String> pieces = List.of(
                "no",
                "010",
                "1:30",
                "~",
                "null",
                " ",
                "\n",
                "\r",
                "\t",
                "#",
                ": ",
                "- ",
                "'",
                "\"",
                "<",
                ">",
                "<<",
                "*",
                "&",
                "!",
                "\\",
                "é",
                Character.toString(0x85),
                Character.toString(0x2028),
                Character.toString(0x1f600));
        Random random = new Random(1);
        Element set = Element.of("instance_attributes", "id", "s");
        for (int number = 0; number < 3000; number++) {
            set = set.and(Element.of(
                    "nvpair",
                    "id",
                    "p" + number,
                    "name",
                    "n" + number,
                    "value",
                    random.ints(random.nextInt(4), 0, pieces.size())
                            .mapToObj(pieces::get)
                            .collect(Collectors.joining())));
        }
        for (Element variant : List.of(set, set.with("score", "1"))) {
            assertRoundTrip(
                    "values",
                    EMPTY.replace(
                            "<resources/>",
                            "<resources><primitive id='a' class='lsb' type='x'>" + Xml.print(variant)
                                    + "</primitive></resources>"));
        }
    }

    @Test
    void theExampleReadsTheSameAsWindowsEditorsSaveIt() throws IOException {
        assertThat(apply(example())).contains("added");
        assertThat(export()).contains("rack: '010'").doesNotContain("xml:");

        for (Charset charset : List.of(UTF_8, StandardCharsets.UTF_16LE)) {
            assertThat(run(
                            "apply -f -",
                            (Character.toString(0xfeff) + example().strip().replace("\n", " \r\n")).getBytes(charset)))
                    .startsWith("Nothing to do");
        }
    }

    @Test
    void anEditKeepsTheIdsAndTheSecrets() throws IOException {
        apply(DUMMY + "  parameters: {<<: {mode: no, time: x}, time: 1:30, password: hunter2}");
        String before = Files.readString(
                Files.writeString(file, Files.readString(file).replace("a-instance_attributes", "own")));
        assertThat(before).contains("\"no\"", "\"1:30\"");
        assertThat(export()).doesNotContain("hunter2");

        assertThat(apply(export().replace("1:30", "2:45"))).doesNotContain("hunter2");

        assertThat(Files.readString(file).lines().skip(1))
                .containsExactlyElementsOf(
                        before.replace("1:30", "2:45").lines().skip(1).toList());
    }

    @Test
    void nullIsNoValue() {
        apply(DUMMY + "  meta: ~\n  parameters: {<<: {a: b}, a: null, c: ~, d: NULL, e: 'null', f: =}");

        assertThat(export()).contains("parameters:\n      e: 'null'\n      f: '='\n");
    }

    @Test
    void anchorsAndSeveralDocumentsAreRead() {
        apply("""
                ---
                format: 1
                x-usual: &usual [{name: monitor, interval: 17s}]
                properties: {batch-limit: 7}
                resources: [{primitive: a, agent: 'ocf:x:Y', operations: *usual}]
                ---
                format: 1
                properties: {migration-limit: 8}
                resources: [{primitive: b, agent: 'ocf:x:Y'}]
                ---
                """);

        assertThat(export()).contains("17s", "batch-limit", "migration-limit", "primitive: a", "primitive: b");
    }

    @Test
    void anExportWithMaskedPartsIsAppliedWithTheStoredOnes() throws IOException {
        apply(DUMMY + "  parameters: {options: 'ro,password=first'}\nalerts:\n- alert: chat\n  path: webhook\n"
                + "  recipients: [{value: 'http://a/second'}, {value: 'http://a/third'}]\n");
        String exported = export();
        assertThat(exported).contains("ro,password=***").doesNotContain("first", "second", "third");
        assertThat(apply(exported)).startsWith("Nothing to do");

        String edited = exported.replace("ro,", "rw,").replaceFirst(".*id: chat-recipient,.*\n", "");
        assertThat(apply(edited)).contains("rw,password=***").doesNotContain("first", "second", "third");
        assertThat(Files.readString(file))
                .contains("rw,password=first", "a/third")
                .doesNotContain("second", "***");
    }

    static Stream<Arguments> mistakes() {
        return Stream.of(
                Arguments.of(DUMMY + "  paramters: {a: b}", ":4:.*Did you mean 'parameters'"),
                Arguments.of(DUMMY + "  colour: red", ":2:.*colour"),
                Arguments.of(DUMMY + "  meta:\n    target-role: Stoped", ":5:.*Stoped"),
                Arguments.of(DUMMY + "  agent: lsb:x", ":4:.*given twice"),
                Arguments.of(DUMMY + "- {primitive: a, agent: 'lsb:x'}", ":4:.*defined twice"),
                Arguments.of(DUMMY + "\tmeta: {}", ":4:.*indent with spaces"),
                Arguments.of(DUMMY + "  parameters: {password: *hunter2}", ":4:.*quote"),
                Arguments.of(DUMMY + "  parameters: {password: !hunter2 x}", ":4:.*quote"),
                Arguments.of(DUMMY + "  parameters: {password: '***'}", "password"),
                Arguments.of(DUMMY + "  parameters:\n    colour: #fff", ":5:.*quote"),
                Arguments.of(DUMMY + "---\n" + DUMMY, ":6:.*defined twice"),
                Arguments.of("properties: {batch-limit: 1}\n---\nproperties: {batch-limit: 2}", ":3:.*given twice"),
                Arguments.of(DUMMY + "---\nresources: {a: b}", ":5:.*earlier document"),
                Arguments.of(DUMMY + "  target-role: Stopped", ":4:.*put it under 'meta'"),
                Arguments.of("resources: [{clone: c, promotable: true}]", ":1:.*put it under 'meta'"),
                Arguments.of("stonith-enabled: false", ":1:.*put it under 'properties'"),
                Arguments.of("resource-stickiness: 1", ":1:.*put it under 'resource-defaults'"),
                Arguments.of("constraints: [{order: o, sets: [{resources: [~]}]}]", ":1:.*null stands for none"),
                Arguments.of("constraints:\n- {order: o, first: x, then: y}", ":2:"),
                Arguments.of("nodes: [{name: node9}]", ":1:.*no node 'node9'"),
                Arguments.of("format: 2", "only format 1"),
                Arguments.of("# nothing", "is empty"),
                Arguments.of("a: &a [*a, *a]", "exceeds a limit"),
                Arguments.of("[".repeat(100_000), "exceeds a limit"),
                Arguments.of("- a\n".repeat(300_000), "exceeds a limit"));
    }

    @ParameterizedTest(name = "{1}")
    @MethodSource("mistakes")
    void aMistakeIsReportedAndChangesNothing(String yaml, String expected) {
        assertThat(apply(yaml)).containsPattern(expected).doesNotContain("hunter2");
        assertThat(code).isIn(65, 78, 105, 108);
        assertThat(file).hasContent(EMPTY);
    }

    @Test
    void aDamagedFileIsNeverAnInternalError() throws IOException {
        Random random = new Random(1);
        for (int round = 0; round < 300; round++) {
            StringBuilder text = new StringBuilder(example());
            text.setCharAt(random.nextInt(text.length()), "-:#\n {[\"&*!|?\0".charAt(random.nextInt(14)));
            String output = run("apply -f - --dry-run", text.toString().getBytes(UTF_8));
            assertThat(code).as("%s%s", text, output).isIn(0, 65, 78, 105);
        }
    }
}
