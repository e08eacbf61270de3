package org.systole.simulator.story;

import java.util.List;
import java.util.Optional;

/**
 * One command or fault.
 *
 * @param text a {@link CommandLine}, or one of the {@link Faults}
 */
public record Step(Timing timing, String text) {
    public Optional<CommandLine> command() {
        return CommandLine.parse(text);
    }

    /** The arguments of a command, or else the words of the fault. */
    public List<String> words() {
        return command().map(CommandLine::arguments).orElseGet(() -> List.of(text.split(" ")));
    }

    /** Whether the words, joined by spaces, begin with a match of the pattern. */
    public boolean startsWith(String pattern) {
        return String.join(" ", words()).matches("(?:" + pattern + ")(?: .*)?");
    }

    @Override
    public String toString() {
        return timing + ": " + text;
    }
}
