package org.systole.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The running node takes its settings from the typed view, and never looks for them in the XML. */
class SettingReadersTest {
    private static final Pattern NODE_CODE = Pattern.compile(
            "bundles/(ha-(core|controller|state)/src/main/.*/core/(alert|controller|executor|fencing|node|replay|state|transition)"
                    + "|(metrics|ha-management|web-console)/src/main)/.*\\.java");

    private static final Pattern RAW_LOOKUP = Pattern.compile(
            "children\\(\"(nvpair|cluster_property_set|meta_attributes)\"\\)|childOrEmpty\\(\"crm_config\"\\)");

    /** Decision 0032 has the reasons. */
    private static final List<String> EXCEPTIONS = List.of("LegacyFacts.java", "FactReader.java");

    @Test
    void onlyTheViewResolvesSettings() throws IOException {
        List<String> readers = new ArrayList<>();
        for (Path file : Source.files()) {
            if (NODE_CODE.matcher(Source.root().relativize(file).toString()).matches()
                    && RAW_LOOKUP.matcher(Files.readString(file)).find()) {
                readers.add(file.getFileName().toString());
            }
        }
        assertThat(readers)
                .as("use state.options() or state.view(), and extend org.systole.cib.view if they lack something")
                .containsExactlyInAnyOrderElementsOf(EXCEPTIONS);
    }
}
