package org.systole.core.command.words;

import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The words of a command, sorted into options and operands.
 *
 * @param options by long name, in the order given for one name; an empty string where it takes no argument
 * @param operands the words that are no options
 */
public record Parsed(Map<String, List<String>> options, List<String> operands) {
    public Parsed {
        options = Collections.unmodifiableMap(new LinkedHashMap<>(options));
        operands = List.copyOf(operands);
    }

    public boolean has(String name) {
        return options.containsKey(name);
    }

    /** The argument given last for an option. */
    public Optional<String> value(String name) {
        List<String> all = values(name);
        return all.isEmpty() ? Optional.empty() : Optional.of(all.get(all.size() - 1));
    }

    /** Every argument given for an option. */
    public List<String> values(String name) {
        return options.getOrDefault(name, List.of());
    }

    /** The argument of an option that cannot be left out. */
    public String need(String name) throws UsageError {
        return value(name).filter(v -> !v.isEmpty()).orElseThrow(() -> new UsageError("--" + name + " is required"));
    }

    /** The argument of an option that can be left out, but cannot be empty. */
    public Optional<String> nonEmpty(String name) throws UsageError {
        return has(name) ? Optional.of(need(name)) : Optional.empty();
    }

    /** The operand at a place, for people called that. */
    public String operand(int index, String called) throws UsageError {
        if (operands.size() <= index) {
            throw new UsageError(called + " is missing");
        }
        return operands.get(index);
    }

    /** For a command that takes only options; the hint names the one to use. */
    public void refuseOperands(String hint) throws UsageError {
        if (!operands.isEmpty()) {
            throw new UsageError("unexpected argument '" + operands.get(0) + "'; " + hint);
        }
    }

    /** Those of these options that were given. */
    public List<String> given(Collection<String> names) {
        return names.stream().filter(this::has).toList();
    }

    /** Which of these options was given last. */
    public Optional<String> lastOf(List<String> names) {
        return options.keySet().stream().filter(names::contains).reduce((earlier, later) -> later);
    }

    /** The same with one more option. */
    public Parsed with(String name, String value) {
        Map<String, List<String>> all = new LinkedHashMap<>(options);
        all.put(name, List.of(value));
        return new Parsed(all, operands);
    }

    /** The argument of an option as a time. */
    public Duration seconds(String name, Duration otherwise) throws UsageError {
        String given = value(name).orElse(otherwise.toSeconds() + "s");
        if (!given.matches("[1-9][0-9]{0,4}s?")) {
            throw new UsageError("--" + name + " " + given + " is not a number of seconds from 1 to 99999");
        }
        return Duration.ofSeconds(Long.parseLong(given.replace("s", "")));
    }
}
