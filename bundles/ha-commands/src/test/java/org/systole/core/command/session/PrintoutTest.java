package org.systole.core.command.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.systole.core.command.program.Commands;

class PrintoutTest {
    private static final Path SCHEMA = Path.of("/usr/share/pacemaker/api/api-result.rng");

    private final FakeTerminal terminal = new FakeTerminal();
    private final Commands commands = new Commands(
            new Session.Surroundings(
                    FakeCluster.of(FakeCluster.document("/commands/healthy.xml")),
                    entry -> {},
                    new FakeForecast(),
                    FakeCluster.CLOCK),
            (program, bug) -> {
                throw bug;
            });

    private int run(String line) {
        return commands.run(List.of(line.split(" ")), terminal).number();
    }

    @Test
    void wordsStandInTheDocumentAsOutput() {
        assertThat(run("crm_node -n --output-as=xml")).isZero();
        assertThat(terminal.out()).isEqualTo("""
                        <pacemaker-result api-version="2.25" request="crm_node -n --output-as=xml">
                          <command code="0">
                            <output source="stdout">node1
                        </output>
                          </command>
                          <status code="0" message="OK"/>
                        </pacemaker-result>
                        """);
    }

    @Test
    void whatWentWrongStandsInTheDocumentToo() {
        assertThat(run("crm_node -N <9> --output-as=xml")).isEqualTo(105);
        assertThat(terminal.out())
                .contains("<status code=\"105\" message=\"No such object\">\n    <errors>\n      <error>crm_node: ")
                .contains("&lt;9&gt;");
        assertThat(terminal.err()).contains("<9>");
    }

    @Test
    void theSameCanBeHadAsJsonAndInAFile() {
        assertThat(run("crm_node -n --output-as json --output-to answer")).isZero();
        assertThat(terminal.out()).isEmpty();
        assertThat(terminal.files().get("answer"))
                .isEqualTo("{\"api-version\":\"2.25\",\"request\":\"crm_node -n --output-as json --output-to answer\","
                        + "\"output\":\"node1\\n\",\"status\":{\"code\":0,\"message\":\"OK\"}}\n");
    }

    @Test
    void textGoesIntoAFileAsItIs() {
        assertThat(run("crm_node -n --output-to=answer")).isZero();
        assertThat(terminal.files()).containsEntry("answer", "node1\n");
    }

    @Test
    void refusesAFormThatThereIsNot() {
        assertThat(run("crm_node -n --output-as=yaml")).isEqualTo(64);
        assertThat(terminal.err()).isEqualTo("crm_node: unknown output format 'yaml'; use text, xml or json\n");
    }

    @Test
    void everyCommandKnowsTheCommonOptions() {
        Commands.all().forEach(command -> {
            String program = command.syntax().program();
            assertThat(run(program + " --help-all")).as(program).isZero();
            assertThat(terminal.out()).contains(program + ": ", "--help-all", "--output-as", "--output-to");
        });
    }

    /** Programs read the documents by Pacemaker's own schema. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "cibadmin",
                "cibadmin -Q",
                "cibadmin -Q -o x",
                "crm_attribute -n stonith-enabled -G",
                "crm_attribute -n nothing -G",
                "crm_error -l -n",
                "crm_node -N 9",
                "crm_node -n",
                "crm_node --version",
                "crm_resource -l",
                "crm_resource -L",
                "crm_resource -o",
                "crm_rule -c -r nothing",
                "crm_ticket -l",
                "crm_verify -L",
                "iso8601 -n",
                "stonith_admin -L",
            })
    void documentsAreValidForPacemaker(String line, @TempDir Path directory) throws Exception {
        Assumptions.assumeTrue(Files.exists(SCHEMA), "pacemaker-cli-utils is not installed: no schema to check with");
        Assumptions.assumeTrue(Files.exists(Path.of("/usr/bin/xmllint")), "libxml2-utils is not installed: no xmllint");
        run(line + " --output-as=xml");
        Path document = Files.writeString(directory.resolve("document.xml"), terminal.out());
        Process check = new ProcessBuilder("xmllint", "--noout", "--relaxng", SCHEMA.toString(), document.toString())
                .redirectErrorStream(true)
                .start();
        String said = new String(check.getInputStream().readAllBytes());

        assertThat(check.waitFor()).as(said + terminal.out()).isZero();
    }
}
