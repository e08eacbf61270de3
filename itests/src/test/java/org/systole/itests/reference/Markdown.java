package org.systole.itests.reference;

import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Writes tables, and puts them into pages. A generated table directly follows the line with its marker. */
final class Markdown {
    private static final Pattern MARKED_TABLE = Pattern.compile("(?m)^<!-- generated: (.*) -->\\n?(?:\\|.*\\n?)*");

    /** An option, a path, a name with an underscore, an assignment, or the value in "true: effect". */
    private static final Pattern CODE = Pattern.compile(
            "(?<![^\\s(])(?:(?:-[A-Z] [A-Z]|--?[a-zA-Z]|[\\w:-]*[/_=](?<!I/))(?:[^\\s,;()]*(?:[^\\s,;().:]|\\.{3}))?"
                    + "|(?:true|false|yes|no)(?=:))");

    private Markdown() {}

    static String marker(String name) {
        return "<!-- generated: " + name + " -->";
    }

    static Stream<String> tableNames(String page) {
        return MARKED_TABLE.matcher(page).results().map(table -> table.group(1));
    }

    static String withTables(String page, Map<String, String> tables) {
        return MARKED_TABLE.matcher(page).replaceAll(table -> {
            String name = table.group(1);
            if (!tables.containsKey(name)) {
                throw new IllegalArgumentException(
                        marker(name) + " names no table; remove it, or use one of " + tables.keySet());
            }
            return Matcher.quoteReplacement(marker(name) + "\n" + tables.get(name));
        });
    }

    static String header(String... titles) {
        return row(titles) + "|---".repeat(titles.length) + "|\n";
    }

    static String row(String... cells) {
        return "| "
                + String.join(
                        " | ",
                        Stream.of(cells).map(cell -> cell.replace("|", "\\|")).toList()) + " |\n";
    }

    static String code(String text) {
        return "`" + text + "`";
    }

    static String codes(Stream<String> texts) {
        return String.join(", ", texts.map(Markdown::code).toList());
    }

    /** Plain help text on one line, with its literal parts as code. */
    static String text(String help) {
        return CODE.matcher(help.strip().replaceAll("\\s+", " ")).replaceAll("`$0`");
    }

    /** The same as a sentence. A list of values, such as "des, aes or aes256", keeps its case. */
    static String sentence(String help) {
        String text = text(help);
        if (text.matches("[a-z'-]+( .*)?")) {
            text = text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1);
        }
        return text.endsWith(".") ? text : text + ".";
    }
}
