package org.systole.core.command.pacemaker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.systole.core.command.program.Commands;
import org.systole.core.command.words.Syntax;
import org.systole.core.command.words.UsageError;

/** The options with which Debian's packaged agents call the cluster's commands. */
class AgentCallFormsTest {
    private static final Path AGENTS = Path.of("/usr/lib/ocf");

    /** A command, or a variable that is named after it, up to the end of its arguments. */
    private static final Pattern CALL = Pattern.compile(
            "(?i)\\b(crm_\\w+|attrd\\w+|cibadmin|crmadmin|stonith_admin|ocf_promotion_score|corosync-\\w+)[}\"]* +(-[^|;`)>&]*)");

    private static final Pattern OPTION = Pattern.compile("(?<!\\S)--?[A-Za-z][\\w-]*");

    @Test
    void areAllKnown() throws IOException {
        assumeTrue(
                Files.exists(AGENTS.resolve("resource.d/heartbeat/pgsqlms")), "resource-agents-paf is not installed");
        Set<String> unknown = new TreeSet<>();
        List<Syntax> commands = Commands.all().stream()
                .map(command -> command.syntax().withOutput())
                .toList();
        int calls = 0;
        try (Stream<Path> files = Files.walk(AGENTS)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                for (MatchResult call : Files.readString(file, StandardCharsets.ISO_8859_1)
                        .replace("\\\n", " ")
                        .lines()
                        .filter(line -> !line.strip().startsWith("#"))
                        .flatMap(line -> CALL.matcher(line.replaceAll("\\$\\((uname|hostname|date)[^)]*\\)", "x"))
                                .results())
                        .toList()) {
                    String name = call.group(1)
                            .toLowerCase(Locale.ROOT)
                            .replaceFirst("ocf_promotion_score", "crm_master")
                            .replaceFirst("crm_attr.*", "crm_attribute")
                            .replaceFirst("attrd.*", "attrd_updater");
                    Optional<Syntax> syntax = commands.stream()
                            .filter(command -> name.startsWith(command.program()))
                            .findFirst();
                    calls++;
                    OPTION.matcher(call.group(2).replaceFirst("\\$\\(.*", ""))
                            .results()
                            .map(MatchResult::group)
                            .filter(option -> syntax.isEmpty() || !accepts(syntax.get(), option))
                            .forEach(option -> unknown.add(file.getFileName() + ": " + name + " " + option));
                }
            }
        }
        assertThat(unknown).isEmpty();
        assertThat(calls).isGreaterThan(150);
    }

    private static boolean accepts(Syntax syntax, String option) {
        try {
            return !syntax.parse(List.of(option, "value")).options().isEmpty();
        } catch (UsageError e) {
            return false;
        }
    }
}
