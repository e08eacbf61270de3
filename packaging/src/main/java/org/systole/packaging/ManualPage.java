package org.systole.packaging;

import java.util.Locale;
import org.systole.core.command.words.Option;
import org.systole.core.command.words.Syntax;

/** A command's help text as a page for {@code man}, in roff. */
final class ManualPage {
    /** What stands between a way to call the command and what that does. */
    private static final String GAP = " {2,}";

    private final StringBuilder page = new StringBuilder();

    private ManualPage() {}

    /**
     * The page of section 8.
     *
     * @param date as in {@code 2026-11-01}
     */
    static String of(Syntax syntax, String version, String date) {
        ManualPage made = new ManualPage();
        made.line(".TH \"" + syntax.program().toUpperCase(Locale.ROOT) + "\" \"8\" \"" + date + "\" \"Systole "
                + version + "\" \"Systole\"");
        made.section("NAME").line(text(syntax.program()) + " \\- " + text(syntax.purpose()));
        made.usage(syntax);
        made.section("OPTIONS");
        syntax.options().forEach(made::option);
        if (!syntax.examples().isEmpty()) {
            made.section("EXAMPLES").line(".nf");
            syntax.examples().forEach(e -> made.line(text(e)));
            made.line(".fi");
        }
        made.section("ENVIRONMENT")
                .line(".TP")
                .line(".B SYSTOLE_BASE")
                .line(text("the node's directory, unless --base is given (default: /var/lib/systole)"));
        made.section("EXIT STATUS")
                .line(text("0 success, 64 invalid arguments, 77 permission denied, 102 no node is running, 105 no such"
                        + " object, 106 no quorum, 124 timeout; see docs/reference/commands.md for the full list."));
        if (!syntax.program().equals("systole")) {
            made.section("SEE ALSO").line(".BR systole (8)");
        }
        return made.page.toString();
    }

    private ManualPage line(String line) {
        page.append(line).append('\n');
        return this;
    }

    private ManualPage section(String title) {
        return line(".SH " + title);
    }

    private void usage(Syntax syntax) {
        section("SYNOPSIS");
        for (String usage : syntax.usage()) {
            String[] parts = usage.split(GAP, 2);
            line(parts.length > 1 ? ".TP" : ".PP");
            line("\\fB" + text(syntax.program()) + "\\fR" + (parts[0].isEmpty() ? "" : " " + text(parts[0])));
            if (parts.length > 1) {
                line(text(parts[1]));
            }
        }
    }

    private void option(Option option) {
        String argument = option.argument();
        String letter = option.letter() == ' ' ? "" : "\\fB" + text("-" + option.letter()) + "\\fR, ";
        String blank = argument.isEmpty() || argument.startsWith("[=") ? "" : " ";
        line(".TP");
        line(letter + "\\fB" + text("--" + option.name()) + "\\fR"
                + (argument.isEmpty() ? "" : blank + "\\fI" + text(argument) + "\\fR"));
        line(text(option.help()));
    }

    /** Plain text: no letter of it means anything to roff. */
    static String text(String plain) {
        String escaped = plain.replace("\\", "\\e")
                .replace("-", "\\-")
                .replace("'", "\\(aq")
                .replace("`", "\\(ga");
        return escaped.startsWith(".") ? "\\&" + escaped : escaped;
    }
}
