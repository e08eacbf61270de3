package org.systole.core.command.words;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.systole.support.Nearest;

/**
 * What a command understands. Words are read as GNU programs do: {@code -1r}, {@code -N node1}, {@code -Nnode1},
 * {@code --node node1}, {@code --node=node1}; {@code --} ends the options; options and operands may be mixed.
 *
 * @param program its name
 * @param purpose what it is for, in one sentence
 * @param usage ways to call it, without the name
 * @param options what it takes, in the order of the help text
 * @param examples lines of shell
 */
public record Syntax(String program, String purpose, List<String> usage, List<Option> options, List<String> examples) {
    /** Understood by every command. */
    public static final Option HELP = Option.flag(' ', "help", "print this help");

    private static final Option SHORT_HELP = Option.flag('h', HELP.name(), HELP.help());

    /** Understood by every command that can change something, and so has {@code --dry-run}. */
    public static final Option SAFE =
            Option.flag(' ', "safe", "refuse if a resource that the command does not name would stop");

    public static final Option WAIT = Option.perhaps(' ', "wait", "SECONDS", "then wait until no actions are pending");

    private static final Option HELP_ALL = Option.flag('?', "help-all", "same as --help");
    private static final Option VERSION = Option.flag('$', "version", "print the version");
    public static final List<Option> OUTPUT = List.of(
            Option.value(' ', "output-as", "FORMAT", "text (default), xml or json"),
            Option.value(' ', "output-to", "FILE", "write the output to a file"),
            Option.flag(' ', "text-fancy", "ignored (for compatibility)"));

    /** Help on a part of the options: all of it is shown. */
    private static final Pattern PARTIAL_HELP = Pattern.compile("help-[a-z]+");

    public Syntax {
        usage = List.copyOf(usage);
        List<Option> all = new ArrayList<>(options);
        int change = all.stream().map(Option::name).toList().indexOf("dry-run");
        if (change >= 0 && !all.contains(SAFE)) {
            all.add(change + 1, SAFE);
        }
        if (change >= 0 && all.stream().noneMatch(o -> o.name().equals(WAIT.name()))) {
            all.add(change + 2, WAIT);
        }
        boolean free = all.stream().noneMatch(o -> o.letter() == 'h');
        for (Option option : List.of(free ? SHORT_HELP : HELP, HELP_ALL, VERSION)) {
            if (all.stream().noneMatch(o -> o.name().equals(option.name()))) {
                all.add(option);
            }
        }
        options = List.copyOf(all);
        examples = List.copyOf(examples);
    }

    /** The same with the options by which any answer can be had as a document, and in a file, where they lack. */
    public Syntax withOutput() {
        List<Option> all = new ArrayList<>(options);
        OUTPUT.stream().filter(o -> !knows(o.name())).forEach(o -> all.add(all.size() - 3, o));
        return new Syntax(program, purpose, usage, all, examples);
    }

    /** Whether there is an option of that long name. */
    public boolean knows(String name) {
        return options.stream().anyMatch(o -> o.name().equals(name));
    }

    /**
     * Sorts the words.
     *
     * @throws UsageError for an unknown option, with the nearest known one; for an argument missing or too many
     */
    public Parsed parse(List<String> words) throws UsageError {
        Map<String, List<String>> found = new LinkedHashMap<>(16, 0.75f, true); // in the order of their last use
        List<String> operands = new ArrayList<>();
        Deque<String> rest = new ArrayDeque<>(words);
        while (!rest.isEmpty()) {
            String word = rest.remove();
            if (word.equals("--")) {
                operands.addAll(rest);
                rest.clear();
            } else if (word.equals("--json") && program.startsWith("systole") && knows("output-as")) {
                longOption("output-as=json", rest, found);
            } else if (word.startsWith("--")) {
                longOption(word.substring(2), rest, found);
            } else if (word.startsWith("-") && word.length() > 1 && !isOperand(word)) {
                letters(word.substring(1), rest, found);
            } else {
                operands.add(word);
            }
        }
        return new Parsed(found, operands);
    }

    /** A negative score, or a cluster key that begins with a dash. */
    private boolean isOperand(String word) {
        return program.equals("systole") ? word.matches("-(INFINITY|\\d+)") : program.equals("systole configure");
    }

    private void longOption(String word, Deque<String> rest, Map<String, List<String>> found) throws UsageError {
        int equals = word.indexOf('=');
        String name = equals < 0 ? word : word.substring(0, equals);
        Option option = named(name);
        if (!option.takesArgument()) {
            if (equals >= 0 && !option.mayTakeArgument()) {
                throw new UsageError("--" + name + " takes no argument");
            }
            add(found, option, equals < 0 ? "" : word.substring(equals + 1));
        } else {
            add(found, option, equals >= 0 ? word.substring(equals + 1) : argument("--" + name, option, rest));
        }
    }

    private Option named(String name) throws UsageError {
        Optional<Option> exact = options.stream()
                .filter(o -> o.name().equals(name) || o.aliases().contains(name))
                .findFirst();
        if (exact.isPresent() || PARTIAL_HELP.matcher(name).matches()) {
            return exact.orElse(HELP_ALL);
        }
        List<String> names = options.stream().map(Option::name).toList();
        String hint = Nearest.to(name, names)
                .map(n -> ". Did you mean --" + n + "?")
                .orElse(". " + program + " --help lists the options.");
        throw new UsageError("unknown option --" + name + hint);
    }

    private void letters(String letters, Deque<String> rest, Map<String, List<String>> found) throws UsageError {
        for (int i = 0; i < letters.length(); i++) {
            char letter = letters.charAt(i);
            Option option = options.stream()
                    .filter(o -> o.letter() == letter && letter != ' ')
                    .findFirst()
                    .orElseThrow(() -> new UsageError(
                            "unknown option -" + letter + ". " + program + " --help lists the options."));
            if (option.takesArgument()) {
                String attached = letters.substring(i + 1);
                add(found, option, attached.isEmpty() ? argument("-" + letter, option, rest) : attached);
                return;
            }
            if (option.mayTakeArgument() && letters.substring(i + 1).matches("[02-9]")) { // -1 is an option
                add(found, option, letters.substring(i + 1));
                return;
            }
            add(found, option, "");
        }
    }

    private static String argument(String word, Option option, Deque<String> rest) throws UsageError {
        if (option.mayLackArgument() && (rest.isEmpty() || rest.element().startsWith("-"))) {
            return "";
        }
        if (rest.isEmpty()) {
            throw new UsageError(word + " needs an argument: " + option.argument());
        }
        // Otherwise a missing value, such as an empty shell variable, would turn a dry run into a change.
        if (rest.element().equals("--dry-run")) {
            throw new UsageError(word + " needs an argument: " + option.argument()
                    + "; if --dry-run is the value, write --" + option.name() + "=--dry-run");
        }
        return rest.remove();
    }

    private static void add(Map<String, List<String>> found, Option option, String value) {
        found.computeIfAbsent(option.name(), n -> new ArrayList<>()).add(value);
    }

    /** The help text. */
    public String help() {
        StringBuilder out =
                new StringBuilder(program).append(": ").append(purpose).append("\n\nUsage:\n");
        usage.forEach(u -> out.append("  ")
                .append(program)
                .append(u.isEmpty() ? "" : " " + u)
                .append('\n'));
        out.append("\nOptions:\n");
        options.forEach(o -> describe(o, out));
        if (!examples.isEmpty()) {
            out.append("\nExamples:\n");
            examples.forEach(e -> out.append("  ").append(e).append('\n'));
        }
        out.append("\nThe node's directory is --base DIR, $SYSTOLE_BASE or /var/lib/systole, in that order.\n");
        out.append("Exit codes: 0 success, 64 invalid arguments, 4 or 77 not permitted, 102 no local node, 105 no such"
                + " object,\n");
        out.append("106 no quorum, 124 timed out; see docs/reference/commands.md for all codes.\n");
        return out.toString();
    }

    static void describe(Option option, StringBuilder out) {
        String shape = option.shape();
        out.append("  ").append(shape);
        out.append(shape.length() < 28 ? " ".repeat(28 - shape.length()) : "\n" + " ".repeat(30));
        out.append(option.help()).append('\n');
    }
}
