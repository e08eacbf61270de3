package org.systole.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Links to the manual lead to a page and a heading that exist, and the index lists every page. */
class ManualLinksTest {
    private static final Pattern LINK = Pattern.compile("]\\((?!\\w+:)([^)#\\s]*)(?:#([^)\\s]+))?\\)");
    private static final Pattern REFERENCE = Pattern.compile("\\b(docs/[\\w/-]+\\.md)(?:#([\\w-]+))?");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");

    @Test
    void linksInPagesResolve() throws IOException {
        List<String> broken = new ArrayList<>();
        for (Path file : files(".*\\.md")) {
            for (MatchResult link : LINK.matcher(prose(file)).results().toList()) {
                Path target = link.group(1).isEmpty() ? file : file.resolveSibling(link.group(1));
                if (!exists(target, link.group(2))) {
                    broken.add(Source.root().relativize(file) + ": " + link.group());
                }
            }
        }
        assertThat(broken).isEmpty();
    }

    @Test
    void referencesInTheProductResolve() throws IOException {
        List<String> broken = new ArrayList<>();
        for (Path file : files(".*/src/main/.*\\.(java|js|html)|distribution/(examples|src)/.*")) {
            for (MatchResult link :
                    REFERENCE.matcher(Files.readString(file)).results().toList()) {
                if (!exists(Source.root().resolve(link.group(1)), link.group(2))) {
                    broken.add(Source.root().relativize(file) + ": " + link.group());
                }
            }
        }
        assertThat(broken).isEmpty();
    }

    @Test
    void theIndexListsEveryPage() throws IOException {
        Path docs = Source.root().resolve("docs");
        List<String> listed = LINK.matcher(prose(docs.resolve("README.md")))
                .results()
                .map(link -> link.group(1))
                .toList();
        assertThat(files("docs/(?!README|internals/decisions/).+\\.md"))
                .map(page -> docs.relativize(page).toString())
                .isNotEmpty()
                .isSubsetOf(listed);
    }

    private static List<Path> files(String pattern) throws IOException {
        return Source.files().stream()
                .filter(file -> Source.root().relativize(file).toString().matches(pattern))
                .toList();
    }

    private static String prose(Path page) throws IOException {
        return Files.readString(page).replaceAll("(?ms)^ *```.*?^ *```", "");
    }

    private static boolean exists(Path target, String anchor) throws IOException {
        return Files.exists(target)
                && (anchor == null
                        || HEADING.matcher(prose(target))
                                .results()
                                .map(heading -> anchor(heading.group(1)))
                                .anyMatch(anchor::equals));
    }

    /** As GitHub derives it. */
    private static String anchor(String heading) {
        return heading.toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").replace(' ', '-');
    }
}
