package org.systole.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Warnings and errors of a node have codes, and {@code docs/reference/messages.md} explains each code there is. */
class MessagesTest {
    private static final String PAGE = "docs/reference/messages.md";
    private static final Pattern CODE = Pattern.compile("\"SY-(\\d{4}) ");
    private static final Pattern ROW = Pattern.compile("^\\| SY-\\d{4}(, SY-\\d{4})* \\|", Pattern.MULTILINE);

    /** A statement that warns; what the controller says has its code where it is said first. */
    private static final Pattern WARNS = Pattern.compile(
            "\\b(log|LOG|known|Say)\\.(warn|error)\\((?!\\s*\"SY-\\d{4} |\"\\{}\", effect\\.text\\(\\)|text\\))");

    private static final TreeMap<String, TreeSet<String>> said = new TreeMap<>();
    private static final List<String> without = new ArrayList<>();
    private static final TreeSet<String> explained = new TreeSet<>();

    @BeforeAll
    static void read() throws IOException {
        for (Path file : Source.files()) {
            String path = Source.root().relativize(file).toString();
            if (path.matches("(bundles/(?!ha-cli/)[^/]+|launcher)/src/main/java/.*\\.java")) {
                look(path, Files.readString(file));
            }
        }
        Path page = Source.root().resolve(PAGE);
        ROW.matcher(Files.readString(page))
                .results()
                .flatMap(row -> Stream.of(row.group().replaceAll("[^\\d,]", "").split(",")))
                .forEach(code -> assertThat(explained.add(code))
                        .as("SY-%s has one row in %s", code, PAGE)
                        .isTrue());
    }

    private static void look(String path, String text) {
        CODE.matcher(text)
                .results()
                .forEach(found -> said.computeIfAbsent(found.group(1), code -> new TreeSet<>())
                        .add(path));
        Matcher warns = WARNS.matcher(text);
        while (warns.find()) {
            long line = text.substring(0, warns.start()).lines().count();
            without.add(path + ":" + line + " a warning without a code; begin it with \"SY-nnnn \"");
        }
    }

    @Test
    void everyWarningHasACode() {
        int next = Integer.parseInt(said.lastKey()) + 1;
        assertThat(without)
                .as("free codes are those that %s does not have, such as SY-%d; add a row there", PAGE, next)
                .isEmpty();
    }

    @Test
    void everyCodeIsExplained() {
        assertThat(explained).as("codes in %s, and those in the sources", PAGE).isEqualTo(said.keySet());
    }

    @Test
    void aCodeMeansOneThing() {
        said.forEach((code, places) ->
                assertThat(places).as("classes that say SY-%s", code).hasSize(1));
    }
}
