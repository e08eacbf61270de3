package org.systole.itests.reference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.systole.api.agent.ResourceAgent.Parameter;

class GeneratedTablesTest {
    private static final Map<String, String> TABLES = Map.of("a", "| $1 |\n");

    @Test
    void onlyTheTableBelowAMarkerIsReplaced() {
        assertThat(Markdown.withTables("<!-- generated: a -->\n| old |\n| older |\n\n| written |\n", TABLES))
                .isEqualTo("<!-- generated: a -->\n| $1 |\n\n| written |\n");
    }

    @Test
    void aMarkerWithoutATableGetsOne() {
        assertThat(Markdown.withTables("<!-- generated: a -->\n\nText.\n", TABLES))
                .isEqualTo("<!-- generated: a -->\n| $1 |\n\nText.\n");
    }

    @Test
    void anUnknownMarkerIsRefusedWithTheKnownNames() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Markdown.withTables("<!-- generated: b -->\n", TABLES))
                .withMessageContaining("[a]");
    }

    @Test
    void aliasesDefaultsAndIgnoredParametersAreTakenFromTheDescriptions() {
        assertThat(ParameterTable.of(List.of(
                        Parameter.required("ip", "the address (alias: ipaddr)"),
                        Parameter.optional("ipaddr", "", "older name of ip"),
                        Parameter.optional("mac", "", "has no effect; obsolete"),
                        Parameter.optional("pid_file", "", "a|b; by default below /run"),
                        Parameter.optional("quick", "no", "yes: skip pid_file, as --force does"))))
                .endsWith("""
                        | `ip`, `ipaddr` | required | The address. |
                        | `pid_file` | below `/run` | a\\|b. |
                        | `quick` | `no` | `yes`: skip `pid_file`, as `--force` does. |
                        | Others |  | Accepted without effect: `mac`. |
                        """);
    }
}
