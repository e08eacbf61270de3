package org.systole.core.command.program;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Columns;
import org.systole.core.command.session.Session;
import org.systole.core.command.syntax.PcsForms;
import org.systole.core.command.syntax.SubcommandTable;
import org.systole.core.command.words.Option;
import org.systole.core.command.words.Parsed;
import org.systole.core.command.words.Subcommand;
import org.systole.core.command.words.Syntax;
import org.systole.core.command.words.UsageError;

/** The help of {@code systole}, generated from {@link Subcommands}. */
final class SystoleHelp {
    private static final String PURPOSE = "run and administer a high-availability cluster";

    private SystoleHelp() {}

    static String overview() {
        Map<String, Set<String>> topics = new LinkedHashMap<>();
        Subcommands.ALL
                .below(List.of())
                .forEach(entry -> topics.computeIfAbsent(entry.topic(), topic -> new LinkedHashSet<>())
                        .add(entry.declaration().path().get(0)));
        return "systole: " + PURPOSE + "\n\nUsage: systole SUBCOMMAND [ARGUMENT...]\n\n"
                + Columns.of(topics.entrySet().stream()
                        .map(topic -> List.of("  " + topic.getKey(), String.join(" ", topic.getValue())))
                        .toList())
                + """

    Start with systole status. For the details of a subcommand, run
    systole help SUBCOMMAND; systole --help-all lists them all.

      --dry-run          show what a change would do
      --wait             wait until the cluster has acted on a change
      --json             print the result for programs
      --base DIR         the node's directory (default: /var/lib/systole)
    """;
    }

    /** {@code systole help [SUBCOMMAND...]}. */
    static ExitCode print(Session session) throws UsageError {
        List<String> operands = session.words().operands();
        session.print(of(PcsForms.translate(new Parsed(Map.of(), operands.subList(1, operands.size())))
                .operands()));
        return ExitCode.OK;
    }

    /** The help of the subcommand that the operands name, and a list of those below it. */
    static String of(List<String> operands) throws UsageError {
        if (operands.isEmpty()) {
            return overview();
        }
        String list = Subcommands.ALL.below(operands).stream()
                .map(SubcommandTable.Entry::declaration)
                .filter(declaration -> !declaration.path().equals(operands))
                .map(declaration -> "  " + declaration.synopsis() + "\n        " + declaration.purpose() + "\n")
                .collect(Collectors.joining());
        if (list.isEmpty()) {
            return Subcommands.ALL.require(operands).declaration().help();
        }
        return Subcommands.ALL
                        .find(operands)
                        .map(entry -> entry.declaration().help() + "\nSee also:\n")
                        .orElse("Usage:\n")
                + list + "\nAdd --help to one of these for its options.\n";
    }

    /** All subcommands, and the options of those that a node runs. An option may come before its subcommand. */
    static Syntax syntax() {
        List<Subcommand> all = Subcommands.ALL.below(List.of()).stream()
                .map(SubcommandTable.Entry::declaration)
                .toList();
        Map<Option, Set<String>> users = new LinkedHashMap<>();
        all.stream()
                .filter(declaration -> declaration.access() != Subcommand.Access.LOCAL)
                .forEach(declaration -> {
                    String name = declaration.name();
                    declaration
                            .options()
                            .forEach(option -> users.computeIfAbsent(option, key -> new LinkedHashSet<>())
                                    .add(name));
                });
        Syntax.OUTPUT.forEach(users::remove); // Commands adds these, and formats the output
        Map<String, Option> options = new LinkedHashMap<>();
        users.forEach((option, names) -> options.merge(
                option.name(),
                names.size() > 3 ? option : withHelp(option, String.join(", ", names) + ": " + option.help()),
                (one, other) -> withHelp(one, one.help() + "; " + other.help())));
        return new Syntax(
                "systole",
                PURPOSE,
                all.stream()
                        .map(declaration -> declaration.usage().replace('\n', ' ') + "   " + declaration.purpose())
                        .toList(),
                List.copyOf(options.values()),
                List.of("systole status", "systole why server1", "systole move server1 node5 --dry-run"));
    }

    private static Option withHelp(Option option, String help) {
        return new Option(option.letter(), option.name(), option.argument(), help, option.aliases());
    }
}
