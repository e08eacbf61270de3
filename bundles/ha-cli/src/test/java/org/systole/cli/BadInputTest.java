package org.systole.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What people and programs get wrong is refused in one sentence, and the configuration stays as it was. */
class BadInputTest {
    private static final String CIB = """
            <cib validate-with="pacemaker-3.9" epoch="5" num_updates="0" admin_epoch="0">
              <configuration>
                <crm_config/>
                <nodes/>
                <resources>
                  <primitive id="web" class="ocf" provider="x" type="Y" description="the page"/>
                </resources>
                <constraints/>
              </configuration>
              <status/>
            </cib>
            """;

    @TempDir
    private Path directory;

    private Path cib;
    private String said = "";

    @BeforeEach
    void writeCib() throws IOException {
        cib = Files.writeString(directory.resolve("cib.xml"), CIB);
    }

    private int run(byte[] input, String... words) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        LocalTerminal terminal = new LocalTerminal(new ByteArrayInputStream(input), out, err);
        int code = new Main(Map.of("CIB_file", cib.toString()), terminal, false).run(List.of(words));
        said = err.toString(StandardCharsets.UTF_8);
        return code;
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                // a pipe that closed half-way
                "65 | must start and end within the same entity | <cib><configuration>",
                "65 | document types and their entities are not supported | <!DOCTYPE c [<!ENTITY a 'aa'><!ENTITY b '&a;&a;'>]><cib x='&b;'/>",
                "65 | document types and their entities are not supported | <!DOCTYPE c [<!ENTITY a SYSTEM 'file:///etc/hostname'>]><cib>&a;</cib>",
                "65 | <cib> has the attribute x twice | <cib x='1' x='2'/>",
                "78 | schema pacemaker-9.9, which is not supported | <cib validate-with='pacemaker-9.9'><configuration/></cib>",
                "78 | duplicate-id | <resources><primitive id='a' class='ocf' provider='x' type='Y'/><group id='a'/></resources>",
            })
    void theConfigurationStaysAsItWas(int code, String sentence, String xml) throws IOException {
        assertThat(run(xml.getBytes(StandardCharsets.UTF_8), "cibadmin", "--replace", "--xml-pipe"))
                .isEqualTo(code);
        assertThat(said).startsWith("cibadmin: ").contains(sentence);
        assertThat(cib).hasContent(CIB);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "65 | cannot be incremented | cibadmin -M -X <primitive#id='web'#description='description++'/>",
                "103 | created for version 0.4.0 | cibadmin -P -X "
                        + "<diff#format='2'><version><source#epoch='4'/><target#epoch='5'/></version><change#operation='delete'#path='/cib/configuration/resources/primitive[@id=\"web\"]'/></diff>",
                "66 | is a directory | cibadmin -R -x /",
                "66 | File not found: | cibadmin -R -x /nowhere/cib.xml",
            })
    void whatDoesNotFitIsRefused(int code, String sentence, String line) {
        String[] words = line.split(" ");
        for (int i = 0; i < words.length; i++) {
            words[i] = words[i].replace('#', ' ');
        }
        assertThat(run(new byte[0], words)).isEqualTo(code);
        assertThat(said).contains(sentence);
        assertThat(cib).hasContent(CIB);
    }

    @Test
    void aHugeDocumentIsNotRead() {
        assertThat(run(new byte[100 << 20], "cibadmin", "-R", "-p")).isEqualTo(66);
        assertThat(said).isEqualTo("cibadmin: the standard input exceeds the input limit of 16 MiB.\n");
        assertThat(cib).hasContent(CIB);
    }

    @ParameterizedTest
    @CsvSource({"UTF-16", "ISO-8859-1"})
    void otherEncodingsAreReadWhereTheyAreNamed(String encoding) throws IOException {
        String other = "<?xml version=\"1.0\" encoding=\"" + encoding + "\"?>\n" + CIB.replace("the page", "Zürich");

        assertThat(run(other.getBytes(Charset.forName(encoding)), "cibadmin", "-R", "-p"))
                .isZero();
        assertThat(Files.readString(cib)).contains("description=\"Zürich\"");
    }

    @Test
    void whatIsNotUtf8AndDoesNotSaySoIsRefused() {
        byte[] latin = CIB.replace("the page", "Zürich").getBytes(StandardCharsets.ISO_8859_1);

        assertThat(run(latin, "cibadmin", "-R", "-p")).isEqualTo(65);
        assertThat(said).contains("is not UTF-8 text");
        assertThat(cib).hasContent(CIB);
    }
}
