package org.systole.core.command.words;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The declaration of a subcommand of {@code systole}. Parsing, help, manual page, completion and routing use it.
 *
 * @param usage the name and the operands; optional ones are in brackets, and repeated ones end in dots
 * @param changes whether it changes the cluster or this machine
 * @param details further lines of help
 */
public record Subcommand(
        String usage, String purpose, Access access, boolean changes, List<Option> options, String details) {
    private static final Pattern KEYWORD = Pattern.compile("[a-z][a-z0-9-]*");

    /** Who may run it where no ACLs are in force. */
    public enum Access {
        VIEWER,
        OPERATOR,
        ADMINISTRATOR,
        /** It runs outside the node, with the caller's own rights. */
        LOCAL
    }

    public static Subcommand query(String usage, String purpose, Access access, Option... options) {
        return new Subcommand(usage, purpose, access, false, List.of(options), "");
    }

    public static Subcommand change(String usage, String purpose, Access access, Option... options) {
        return new Subcommand(usage, purpose, access, true, List.of(options), "");
    }

    public Subcommand withDetails(String text) {
        return new Subcommand(usage, purpose, access, changes, options, text);
    }

    /** The same with those of the options that it lacks. */
    public Subcommand withOptions(List<Option> more) {
        return new Subcommand(
                usage,
                purpose,
                access,
                changes,
                Stream.concat(options.stream(), more.stream().filter(option -> !accepts(option.name())))
                        .toList(),
                details);
    }

    /** The keywords that select it. */
    public List<String> path() {
        return Stream.of(usage.split(" ")).takeWhile(KEYWORD.asMatchPredicate()).toList();
    }

    public String name() {
        return String.join(" ", path());
    }

    public boolean accepts(String option) {
        return options.stream().anyMatch(declared -> declared.name().equals(option));
    }

    public static boolean asksForHelp(List<String> arguments) {
        return !Collections.disjoint(arguments, List.of("--help", "--help-all", "-h", "-?"));
    }

    /** Reads the arguments that follow the name. */
    public Parsed parse(List<String> arguments) throws UsageError {
        Parsed parsed = new Syntax("systole " + name(), purpose, List.of(), options, List.of()).parse(arguments);
        for (String option : parsed.options().keySet()) {
            if (!accepts(option)) {
                throw new UsageError("--" + option + " does not apply to " + name());
            }
        }
        refuseExtra(parsed.operands());
        return parsed;
    }

    /** Takes the operands that follow the name. The message repeats nothing that may be a secret. */
    public void refuseExtra(List<String> operands) throws UsageError {
        int most = usage.split("\\s", -1).length - path().size();
        if (!usage.contains("...") && operands.size() > most) {
            String extra = usage.startsWith("user ") || usage.startsWith("secret set ")
                    ? "; passwords are prompted for, or read from standard input"
                    : usage.contains("TOKEN") ? "" : " '" + operands.get(most).replaceFirst("(?s)=.*", "=...") + "'";
            throw new UsageError("unexpected argument" + extra + "\nUsage: " + synopsis());
        }
    }

    public String synopsis() {
        return "systole " + usage.replace("\n", "\n      ");
    }

    public String help() {
        StringBuilder text =
                new StringBuilder("systole " + name() + ": " + purpose + "\n\nUsage:\n  " + synopsis() + "\n");
        text.append(options.isEmpty() ? "" : "\nOptions:\n");
        options.forEach(option -> Syntax.describe(option, text));
        text.append(details.isEmpty() ? "" : "\n" + details);
        return text
                + (access == Access.LOCAL
                        ? ""
                        : "\nRequired role: " + access.name().toLowerCase(Locale.ROOT) + "\n");
    }
}
