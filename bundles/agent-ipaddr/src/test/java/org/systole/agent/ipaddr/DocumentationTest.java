package org.systole.agent.ipaddr;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class DocumentationTest {
    /** crm_verify reads files without any agent at hand, so it has a list of its own. */
    @Test
    void crmVerifyKnowsEveryParameter() throws Exception {
        Path rule = Path.of("../ha-cib/src/main/java/org/systole/cib/verify/BuiltInAgentRule.java");
        String list = Files.readString(rule).split("ADDRESS =")[1].split(";")[0];

        assertThat(Pattern.compile("\"(\\w+)\"").matcher(list).results().map(match -> match.group(1)))
                .containsExactlyInAnyOrderElementsOf(Settings.PARAMETERS.stream()
                        .map(parameter -> parameter.name())
                        .toList());
    }
}
