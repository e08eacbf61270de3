package org.systole.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.core.host.Packed;

/** Files in another encoding, compressed files and pasted text, as the commands read them. */
class TextInputTest {
    private static final String CIB = """
            <cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0">
              <configuration><crm_config/><nodes/><resources/><constraints/></configuration>
              <status/>
            </cib>
            """;

    @TempDir
    private Path directory;

    private Path cib;
    private String printed = "";
    private String errors = "";

    @BeforeEach
    void writeCib() throws IOException {
        cib = Files.writeString(directory.resolve("my cib.xml"), CIB);
    }

    private int run(String... words) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        LocalTerminal terminal = new LocalTerminal(new ByteArrayInputStream(new byte[0]), out, err);
        int code = new Main(Map.of("CIB_file", cib.toString()), terminal, false).run(List.of(words));
        printed = out.toString(UTF_8);
        errors = err.toString(UTF_8);
        return code;
    }

    private int load(String format, byte[] content) throws IOException {
        String file = Files.write(directory.resolve("input"), content).toString();
        return format.equals("batch")
                ? run("systole", "batch", "--file", file)
                : run("systole", "apply", "-f", file, "--yes");
    }

    /** Lines that set the property {@code cluster-name}; the value is in the second. */
    private static List<String> lines(String format, String value) {
        return switch (format) {
            case "batch" -> List.of("", "property set cluster-name=" + value);
            case "yaml" -> List.of("properties:", "  cluster-name: " + value);
            default ->
                List.of(
                        "<crm_config><cluster_property_set id='cib-bootstrap-options'>",
                        "<nvpair id='name' name='cluster-name' value='" + value + "'/>",
                        "</cluster_property_set></crm_config>");
        };
    }

    private static String text(String format, String value) {
        return String.join("\n", lines(format, value));
    }

    @ParameterizedTest
    @ValueSource(strings = {"batch", "yaml", "xml"})
    void anyBytesInCommentsAreHarmlessButAnUndecodableValueIsRefusedWithItsLine(String format) throws IOException {
        Random random = new Random(1);
        for (int round = 0; round < 12; round++) {
            boolean damaged = round % 2 == 1;
            // One character stands for one byte here.
            String name = "Zürich😀" + round;
            String value = new String(name.getBytes(UTF_8), ISO_8859_1) + (damaged ? "ü" : "");
            List<String> lines = new ArrayList<>();
            int before = random.nextInt(4);
            for (int i = 0; i < before; i++) {
                lines.add(comment(format, random));
            }
            lines(format, value).forEach(line -> lines.add(line + " " + comment(format, random)));
            String mark = random.nextBoolean() ? new String("\uFEFF".getBytes(UTF_8), ISO_8859_1) : "";
            String file = mark + String.join(random.nextBoolean() ? "\n" : "\r\n", lines);
            String stored = Files.readString(cib);

            int code = load(format, file.getBytes(ISO_8859_1));

            assertThat(code == 0).as("round %d: %s", round, errors).isEqualTo(!damaged);
            if (damaged) {
                assertThat(errors).containsPattern("input(:|: line )" + (before + 2) + "\\b.*is not UTF-8 text");
            }
            assertThat(Files.readString(cib)).contains(damaged ? stored : name);
        }
    }

    private static String comment(String format, Random random) {
        StringBuilder bytes = new StringBuilder("ü");
        random.ints(random.nextInt(8), 0xC0, 0x100).forEach(bytes::appendCodePoint);
        return format.equals("xml") ? "<!--" + bytes + "-->" : "#" + bytes + " it's";
    }

    @ParameterizedTest
    @ValueSource(strings = {"batch", "yaml", "xml"})
    void aRealReplacementCharacterIsText(String format) throws IOException {
        assertThat(load(format, text(format, "a\uFFFDb").getBytes(UTF_8)))
                .as(errors)
                .isZero();
        assertThat(Files.readString(cib)).contains("a\uFFFDb");
    }

    @Test
    void aCompressedBatchIsRefusedAtTheLimitOfABatch() throws IOException {
        assertThat(load("batch", Packed.pack(new byte[2 << 20]))).isEqualTo(66);
        assertThat(errors).contains("exceeds the limit of 1 MiB");
    }

    @ParameterizedTest
    @ValueSource(strings = {"“blue”", "‘blue’", "„blue“", "blue\u00A0", "\u200Bblue"})
    void pastedCharactersAreRefusedByNameUnlessTheyAreQuoted(String value) throws IOException {
        for (String format : List.of("batch", "yaml")) {
            assertThat(load(format, text(format, value).getBytes(UTF_8))).isNotZero();
            assertThat(errors).contains("input:2:", "U+");
        }
        assertThat(run("systole", "property", "set", "cluster-name=" + value)).isNotZero();
        assertThat(errors).contains("cluster-name", "U+");
        assertThat(cib).hasContent(CIB);

        assertThat(run("systole", "property", "set", "cluster-name=" + value, "--force"))
                .as(errors)
                .isZero();
        assertThat(run("systole", "config", "export")).isZero();
        for (String format : List.of("yaml", "batch")) {
            String file = format.equals("yaml") ? printed : text(format, "'" + value + "'");
            writeCib();
            assertThat(load(format, file.getBytes(UTF_8))).as(errors).isZero();
            assertThat(Files.readString(cib)).contains('"' + value + '"');
        }
    }

    @Test
    void aNoBreakSpaceDoesNotJoinTwoAssignments() throws IOException {
        String both = "one\u00A0batch-limit=3";
        assertThat(load("batch", text("batch", both).getBytes(UTF_8))).isNotZero();
        assertThat(errors).contains("U+00A0");
        assertThat(run("systole", "property", "set", "cluster-name=" + both)).isNotZero();
        assertThat(errors).contains("U+00A0");
        assertThat(cib).hasContent(CIB);
    }

    @ParameterizedTest
    @ValueSource(strings = {"l’été", "10\u00A0km", "the “blue” one", "“blue” or “red”"})
    void proseStaysText(String value) throws IOException {
        assertThat(run("systole", "property", "set", "cluster-name=" + value)).isZero();
        assertThat(load("yaml", text("yaml", value).getBytes(UTF_8))).as(errors).isZero();
        assertThat(Files.readString(cib)).contains('"' + value + '"');
    }

    @Test
    void aPrintedCommandQuotesItsPath() throws IOException {
        Files.writeString(cib, "<cib>");
        assertThat(run("cibadmin", "-Q")).isEqualTo(65);
        assertThat(errors).contains("systole verify -f '" + cib + "'");
    }
}
