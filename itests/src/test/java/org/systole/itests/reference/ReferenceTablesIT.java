package org.systole.itests.reference;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.systole.testbed.story.Workspace;

/** The generated tables of the manual match their declarations. {@code -Dpage.rewrite=true} updates them. */
class ReferenceTablesIT {
    private static final String REWRITE = "./test ReferenceTablesIT -Dpage.rewrite=true";

    /** The manual describes these types by their differences from another type. */
    private static final Set<String> VARIANTS = Set.of(
            "parameters of ocf:external:Filesystem-qla-monitor",
            "parameters of ocf:external:PVFS2-notify",
            "parameters of fence_apc");

    private static final Map<String, String> TABLES = new LinkedHashMap<>();
    private static final Map<Path, String> PAGES = new TreeMap<>();

    @BeforeAll
    static void read() throws Exception {
        Workspace workspace = Workspace.find();
        TABLES.putAll(OptionTables.all());
        TABLES.putAll(SubcommandTables.all());
        ShippedParameters.read(workspace.distribution().orElseThrow().resolve("plugins"))
                .forEach((type, parameters) -> TABLES.put("parameters of " + type, ParameterTable.of(parameters)));
        try (Stream<Path> files = Files.walk(workspace.root().resolve("docs"))) {
            for (Path page : files.filter(f -> f.toString().endsWith(".md")).toList()) {
                PAGES.put(page, Files.readString(page));
            }
        }
    }

    @Test
    void everyTableIsCurrent() throws IOException {
        for (Map.Entry<Path, String> page : PAGES.entrySet()) {
            String expected = Markdown.withTables(page.getValue(), TABLES);
            if (Boolean.getBoolean("page.rewrite") && !expected.equals(page.getValue())) {
                Files.writeString(page.getKey(), expected);
            }
            assertThat(page.getKey())
                    .content(UTF_8)
                    .withFailMessage(
                            "%s is out of date. Edit the declaration, not the table, and run %s",
                            page.getKey(), REWRITE)
                    .isEqualTo(expected);
        }
    }

    @Test
    void theManualHasEveryTable() {
        List<String> shown =
                PAGES.values().stream().flatMap(Markdown::tableNames).toList();

        assertThat(TABLES.keySet().stream()
                        .filter(name -> !shown.contains(name) && !VARIANTS.contains(name))
                        .map(Markdown::marker))
                .as("Put each of these lines where its table belongs in docs/, and run %s", REWRITE)
                .isEmpty();
    }
}
