package org.systole.core.command.edit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.command.session.FakeTerminal;
import org.systole.core.command.session.Terminal;
import org.yaml.snakeyaml.Yaml;

/** {@code data.confirm} and {@code data.invalid}, from which a form builds its questions and errors. */
class TypedRefusalsTest {
    private final EditedCluster cluster = new EditedCluster(FakeCluster.document("/commands/healthy.xml"));
    private ExitCode code;

    private Map<String, Object> data(String line, String input) {
        FakeTerminal terminal = new FakeTerminal().file("-", input).file(Terminal.PASSWORD, input);
        code = cluster.execute(line + " --output-as=json", terminal);
        return new Yaml().<Map<String, Map<String, Object>>>load(terminal.out()).get("data");
    }

    private List<String> invalid(String line, String input) {
        List<?> all = (List<?>) data(line, input).get("invalid");
        assertThat(code).isNotEqualTo(ExitCode.OK);
        assertThat(all).as(line).isNotNull();
        return all.stream()
                .map(item -> (Map<?, ?>) item)
                .filter(item -> !item.get("message").toString().isBlank())
                .map(item -> item.get("object") + "." + item.get("parameter"))
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            resource create new ocf:a:Address nic=eth1 | new.ip
            resource create new ocf:a:Address ip=192.0.2.1 nik=eth1 | new.nik
            resource create server0 unit | server0.id
            resource create 9th unit | 9th.id
            resource meta server0 priority=high | server0.priority
            resource create new unit op monitor interval=often | new.interval
            property set batch-limit=many | .batch-limit
            property set batch-limt=3 | .batch-limt
            constraint location server0 prefers node1=high | .score
            constraint colocation server0 with server1 high | .score
            constraint update home0 score=high | home0.score
            """)
    void anInvalidValueIsNamedInEveryWay(String line, String expected) {
        assertThat(invalid(line, "")).containsExactly(expected);
        assertThat(invalid(line + " --dry-run", "")).containsExactly(expected);
        assertThat(invalid("batch", line)).containsExactly(expected);
        assertThat(invalid("batch --dry-run", line)).containsExactly(expected);
    }

    @Test
    void soIsOneOfAFileOrOfAUser() {
        assertThat(invalid("apply -f -", "properties: {batch-limit: many}")).containsExactly(".batch-limit");
        assertThat(invalid("user add vera viewer", "short")).containsExactly("vera.password");
        assertThat(invalid("user add root viewer", "long enough")).containsExactly("root.id");
    }

    @Test
    void theReasonsForYesAreTheSameInTheDryRunTheRefusalAndTheChange() {
        String stop = "properties: {stop-all-resources: true}";
        for (String options : List.of("--dry-run", "--dry-run --yes", "--quiet", "--yes")) {
            assertThat(data("apply -f - " + options, stop)).containsEntry("confirm", List.of("stops"));
            assertThat(code).isEqualTo(options.equals("--quiet") ? ExitCode.UNSAFE : ExitCode.OK);
        }
    }

    @Test
    void aHarmlessChangeHasNeither() {
        assertThat(data("apply -f - --dry-run --yes", "properties: {batch-limit: 3}"))
                .doesNotContainKeys("confirm", "invalid");
    }
}
