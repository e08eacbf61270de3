package org.systole.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.systole.cli.shadow.CrmShadow;
import org.systole.core.command.program.Commands;
import org.systole.core.command.words.Option;
import org.systole.core.command.words.Syntax;

/** Every option that Pacemaker's programs list in their help is one of ours, with the same letter and argument. */
class KnownOptionsTest {
    private static final Path THEIRS = Path.of("/usr/sbin");

    /** As {@code -x, --xml-file=FILE   what it does}; text that begins like that has no gap. */
    private static final Pattern LISTED =
            Pattern.compile("(?m)^ +(?:-(\\S)(?:, )?)?(?:--([a-zA-Z0-9_-]+)(\\[?=\\S+)?)?( [A-Z]+)?(?:  +|\\t| ?$)");

    /** Options that make no sense here, and why. */
    private static final Map<String, String> LEFT_OUT = Map.of(
            "stonith_admin --html-(cgi|stylesheet=URI|title=TITLE)", "it answers in a line or two, and makes no pages");

    @Test
    void includeAllOfPacemakers() throws IOException, InterruptedException {
        Map<String, Syntax> ours = new TreeMap<>();
        Commands.all().forEach(c -> ours.put(c.syntax().program(), c.syntax().withOutput()));
        ours.put("crm_shadow", CrmShadow.syntax());
        ours.keySet().removeIf(name -> name.startsWith("corosync-")); // not Pacemaker's, and read-only here
        List<String> missing = new ArrayList<>();
        int seen = 0;
        for (Map.Entry<String, Syntax> program : ours.entrySet()) {
            if (!Files.isExecutable(THEIRS.resolve(program.getKey()))) {
                continue;
            }
            Matcher option = LISTED.matcher(help(program.getKey()));
            while (option.find()) {
                seen++;
                String listed = option.group().strip();
                lack(program.getValue(), option)
                        .filter(lack ->
                                LEFT_OUT.keySet().stream().noneMatch((program.getKey() + " " + listed)::matches))
                        .ifPresent(lack -> missing.add(program.getKey() + " " + listed + ": " + lack));
            }
        }
        assumeTrue(seen > 0, "skipped: pacemaker-cli-utils is not installed, so there is nothing to compare with");
        assertThat(missing).isEmpty();
        assertThat(seen).isGreaterThan(300);
    }

    /** What ours lacks of a listed option. */
    private static Optional<String> lack(Syntax ours, Matcher listed) {
        String letter = listed.group(1);
        String name = listed.group(2);
        if (letter == null && name == null || name != null && name.startsWith("help-")) {
            return Optional.empty(); // help on one part of the options: SyntaxTest has it
        }
        List<Option> same = ours.options().stream()
                .filter(o ->
                        name == null ? o.letter() == letter.charAt(0) : o.name().equals(name))
                .toList();
        if (same.isEmpty()) {
            return Optional.of("unknown");
        }
        boolean help = "help".equals(name) && "?".equals(letter); // the same as --help-all
        if (letter != null && !help && same.stream().noneMatch(o -> o.letter() == letter.charAt(0))) {
            return Optional.of("has not that letter");
        }
        boolean argument = listed.group(3) != null || listed.group(4) != null;
        return argument && same.stream().allMatch(o -> o.argument().isEmpty())
                ? Optional.of("takes no argument")
                : Optional.empty();
    }

    private static String help(String program) throws IOException, InterruptedException {
        for (String word : List.of("--help-all", "--help")) {
            Process process = new ProcessBuilder(THEIRS.resolve(program).toString(), word)
                    .redirectErrorStream(true)
                    .start();
            String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (process.waitFor() == 0) {
                return said;
            }
        }
        throw new IOException(program + " has no help");
    }
}
