package org.systole.itests.reference;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.systole.core.command.program.Commands;
import org.systole.core.command.words.Option;
import org.systole.core.command.words.Subcommand;

/** The subcommands of {@code systole}, in one table for each topic of its help. */
final class SubcommandTables {
    /** The grammars of this topic are too long for a table, so only the names are listed. */
    private static final String NAMES_ONLY = "Configure";

    /** The page explains these once. */
    private static final Set<String> COMMON_OPTIONS = Set.of(
            "base",
            "dry-run",
            "safe",
            "yes",
            "wait",
            "timeout",
            "reason",
            "quiet",
            "output-as",
            "output-to",
            "text-fancy");

    private static final int MOST_OPTIONS = 2;

    private SubcommandTables() {}

    static Map<String, String> all() {
        Map<String, String> tables = new LinkedHashMap<>();
        Commands.subcommandsByTopic()
                .forEach((topic, subcommands) -> tables.put(
                        "subcommands of the topic " + topic,
                        topic.equals(NAMES_ONLY) ? names(subcommands) : descriptions(subcommands)));
        return tables;
    }

    private static String names(List<Subcommand> subcommands) {
        StringBuilder table = new StringBuilder(Markdown.header("Subcommand", "Followed by"));
        subcommands.stream()
                .collect(Collectors.groupingBy(s -> s.path().get(0), LinkedHashMap::new, Collectors.toList()))
                .forEach((first, family) -> table.append(Markdown.row(
                        Markdown.code(first),
                        Markdown.codes(family.stream().map(s -> s.name().substring(first.length() + 1))))));
        return table.toString();
    }

    private static String descriptions(List<Subcommand> subcommands) {
        StringBuilder table = new StringBuilder(Markdown.header("Subcommand", "Purpose"));
        for (Subcommand subcommand : subcommands) {
            table.append(Markdown.row(
                    Markdown.code(subcommand.usage() + options(subcommand)), Markdown.sentence(subcommand.purpose())));
        }
        return table.toString();
    }

    private static String options(Subcommand subcommand) {
        List<String> options = subcommand.options().stream()
                .filter(SubcommandTables::isSpecific)
                .map(option -> " [--" + (option.name() + " " + option.argument()).strip() + "]")
                .toList();
        return options.size() > MOST_OPTIONS ? " [OPTION...]" : String.join("", options);
    }

    private static boolean isSpecific(Option option) {
        return !COMMON_OPTIONS.contains(option.name()) && !option.help().startsWith("ignored");
    }
}
