package org.systole.core.command.words;

import java.util.List;
import java.util.Objects;

/**
 * One option of a command.
 *
 * @param letter the short form; a blank for none
 * @param name the long form without dashes
 * @param argument name of its argument for the help text, in brackets when it can be left out; empty when it takes
 *     none
 * @param help what it does, in a sentence without a full stop
 * @param aliases older long forms, which the help does not show
 */
public record Option(char letter, String name, String argument, String help, List<String> aliases) {
    public Option(char letter, String name, String argument, String help) {
        this(letter, name, argument, help, List.of());
    }

    public Option alias(String... names) {
        return new Option(letter, name, argument, help, List.of(names));
    }

    public Option {
        Objects.requireNonNull(name);
        Objects.requireNonNull(argument);
        Objects.requireNonNull(help);
    }

    /** An option without an argument. */
    public static Option flag(char letter, String name, String help) {
        return new Option(letter, name, "", help);
    }

    /** One of Pacemaker's options that has nothing to act on here. */
    public static Option ignored(char letter, String name, String argument) {
        return new Option(letter, name, argument, "ignored (for compatibility)");
    }

    /** An option with an argument. */
    public static Option value(char letter, String name, String argument, String help) {
        return new Option(letter, name, argument, help);
    }

    /** An option whose argument can be left out, and is otherwise given as {@code --name=ARGUMENT}. */
    public static Option perhaps(char letter, String name, String argument, String help) {
        return new Option(letter, name, "[=" + argument + "]", help);
    }

    boolean takesArgument() {
        return !argument.isEmpty() && !mayTakeArgument();
    }

    boolean mayTakeArgument() {
        return argument.startsWith("[=");
    }

    boolean mayLackArgument() {
        return argument.startsWith("[");
    }

    /** As the help text shows it, such as {@code -N, --node NODE}. */
    String shape() {
        String word = letter == ' ' ? "    --" + name : "-" + letter + ", --" + name;
        return takesArgument() ? word + " " + argument : word + argument;
    }
}
