package org.systole.cib.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every row of the table has its evidence. */
class SettingsTableTest {
    private static final Path ROOT = Path.of("../..");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a | boolean | true |  | It does something.",
                "a | boolean | true | soon | It does something.",
                "a | boolean | true | no effect | ",
                "a | boolean | maybe | SomeTest#shows | It does something."
            })
    void aRowNeedsATestOrAReasonAndAValidDefault(String row) {
        assertThatIllegalArgumentException().isThrownBy(() -> Setting.parse(Scope.CLUSTER, row));
    }

    @Test
    void theTestOfEveryRowExists() throws IOException {
        List<Path> sources = testSources();
        List<String> missing = new ArrayList<>();
        for (Setting setting : SettingsTable.all()) {
            if (setting.effect() == Setting.Effect.APPLIED && !exists(setting.test(), sources)) {
                missing.add(setting.name() + ": " + setting.test());
            }
        }
        assertThat(missing).isEmpty();
    }

    private static boolean exists(String test, List<Path> sources) throws IOException {
        if (test.startsWith("scenarios/")) {
            return sources.stream().anyMatch(source -> source.endsWith(test));
        }
        String[] parts = test.split("#", 2);
        for (Path source : sources) {
            if (source.endsWith(parts[0] + ".java") && Files.readString(source).contains("void " + parts[1] + "(")) {
                return true;
            }
        }
        return false;
    }

    private static List<Path> testSources() throws IOException {
        List<Path> found = new ArrayList<>();
        Files.walkFileTree(ROOT, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                boolean skipped =
                        directory.endsWith("target") || directory.endsWith(".git") || directory.endsWith("src/main");
                return skipped ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                found.add(file);
                return FileVisitResult.CONTINUE;
            }
        });
        return found;
    }
}
