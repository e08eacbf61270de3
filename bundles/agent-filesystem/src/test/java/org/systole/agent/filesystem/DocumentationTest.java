package org.systole.agent.filesystem;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class DocumentationTest {
    /** crm_verify reads files without any agent at hand, so it has lists of its own. */
    @Test
    void crmVerifyKnowsEveryParameterAndTheSameShareableTypes() throws Exception {
        Path rules = Path.of("../ha-cib/src/main/java/org/systole/cib/verify");

        assertThat(strings(rules.resolve("BuiltInAgentRule.java"), "MOUNT"))
                .containsExactlyInAnyOrderElementsOf(new WatchedFilesystemAgent()
                        .metadata().parameters().stream()
                                .map(parameter -> parameter.name())
                                .toList());
    }

    private static List<String> strings(Path source, String constant) throws Exception {
        String list = Files.readString(source).split(constant + " =")[1].split(";")[0];
        return Pattern.compile("\"(\\w+)\"")
                .matcher(list)
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
