package org.systole.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manual and every text that users see are in standard technical English. */
class VocabularyTest {
    /** Files that users read whole. */
    private static final String DOCUMENTS =
            ".*\\.md|distribution/(examples|src/etc|src/package)/.*|bundles/[^/]+/src/main/resources/.*\\.(txt|mib)";

    private static final String CONSOLE = "bundles/web-console/src/main/resources/.*\\.(html|js)";

    @Test
    void documentsAndTheConsoleUseStandardTerms() throws IOException {
        List<String> findings = new ArrayList<>();
        for (Path file : Source.files()) {
            String path = Source.root().relativize(file).toString();
            if (path.matches(DOCUMENTS)) {
                findings.addAll(Vocabulary.check(path, 1, Files.readString(file)));
            } else if (path.matches(CONSOLE)) {
                findings.addAll(Vocabulary.check(path, 1, withoutComments(Files.readString(file))));
            }
        }
        assertThat(findings).isEmpty();
    }

    /** Keeps the line numbers. */
    private static String withoutComments(String script) {
        return script.replaceAll("(?m)(^|\\h)//.*$|^\\h*(/\\*|\\*|<!--).*$", "");
    }

    @Test
    void messagesUseStandardTerms() throws IOException {
        List<Source> product = Source.parse(
                Source.root(),
                Source.files().stream()
                        .filter(file -> Source.root()
                                .relativize(file)
                                .toString()
                                .matches("(bundles/[^/]+|launcher|packaging|testing/testbed)/src/main/java/.*\\.java"))
                        .toList());
        assertThat(product).hasSizeGreaterThan(100);
        assertThat(product.stream().flatMap(source -> Vocabulary.check(source).stream()))
                .isEmpty();
    }

    @Test
    void aFindingNamesTheLineAndTheReplacement() {
        assertThat(Vocabulary.check("a.md", 1, "Amend the command as the account `nobody`.\nIt is off for\ngood."))
                .containsExactly("a.md:2 \"for good\"; use: permanently");
    }

    @Test
    void theLinuxAccountAndFileNamesAreAllowed() {
        assertThat(List.of("nobody", "nobody:x:65534:65534::/:", "scenarios/migrate-under-way-nobody.txt"))
                .allSatisfy(
                        text -> assertThat(Vocabulary.check("A.java", 1, text)).isEmpty());
        assertThat(Vocabulary.check("A.java", 1, "nobody leads")).hasSize(1);
    }

    @Test
    void literalsAreCheckedButCommentsAreNot(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("A.java"), """
                /** Somebody wrote this. */
                class A {
                    String anew(int n) {
                        return n + " left in " + "peace" + String.valueOf("mend it");
                    }
                }
                """);
        assertThat(Vocabulary.check(Source.parse(directory, List.of(file)).get(0)))
                .containsExactlyInAnyOrder("A.java:4 \"in peace\"; use: cleanly", "A.java:4 \"mend\"; use: fix");
    }
}
