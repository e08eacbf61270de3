package org.systole.cli.device;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import org.systole.core.command.words.DidYouMean;
import org.systole.core.command.words.LocalSubcommands;
import org.systole.core.command.words.Parsed;
import org.systole.core.command.words.Subcommand;
import org.systole.core.command.words.UsageError;

/**
 * What the command line asks for.
 *
 * @param type the driver's type
 * @param plugs the outlets; empty where the parameters name them, or none is needed
 * @param given the words of {@code --param}, in their order
 * @param files the files of {@code --param-file}, in their order
 * @param json whether the answer is JSON
 * @param timeout the limit of one call of the driver; empty to let the parameters decide
 * @param kind the value of {@code fencing-kind}; empty if it is not declared
 */
record Order(
        String type,
        Action action,
        List<String> plugs,
        List<String> given,
        List<String> files,
        boolean json,
        Optional<Duration> timeout,
        String kind) {
    Order {
        plugs = List.copyOf(plugs);
        given = List.copyOf(given);
        files = List.copyOf(files);
    }

    /** What can be done to a device. */
    enum Action {
        STATUS,
        ON,
        OFF,
        REBOOT,
        LIST,
        MONITOR,
        METADATA;

        static Action of(String word) throws UsageError {
            List<String> words = Arrays.stream(values()).map(Action::word).toList();
            if (!words.contains(word)) {
                throw new UsageError("unknown action '" + word + "'." + DidYouMean.hint(word, words));
            }
            return valueOf(word.toUpperCase(Locale.ROOT));
        }

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        boolean takesPlugs() {
            return ordinal() <= REBOOT.ordinal();
        }
    }

    /**
     * Reads the words.
     *
     * @return empty when help was asked for
     */
    static Optional<Order> of(List<String> words) throws UsageError {
        if (Subcommand.asksForHelp(words)) {
            return Optional.empty();
        }
        Parsed parsed = LocalSubcommands.FENCE_DEVICE.parse(words);
        String type = parsed.operand(0, "the type of the device, such as apc or fence_ipmilan,")
                .replaceFirst("^stonith:", "");
        Action action = Action.of(parsed.operand(1, "the action, one of " + actions() + ","));
        List<String> rest = parsed.operands().subList(2, parsed.operands().size());
        if (rest.size() > 1 || !rest.isEmpty() && !action.takesPlugs()) {
            throw new UsageError("'" + rest.get(rest.size() - 1) + "' is an unexpected argument: " + action.word()
                    + " takes " + (action.takesPlugs() ? "one PLUG; separate several outlets with commas" : "no PLUG"));
        }
        List<String> plugs =
                rest.isEmpty() ? List.of() : List.of(rest.get(0).strip().split("\\s*,\\s*"));
        return Optional.of(new Order(
                type,
                action,
                plugs,
                parsed.values("param"),
                parsed.values("param-file"),
                json(parsed),
                limit(parsed),
                kind(parsed)));
    }

    private static String actions() {
        return Arrays.stream(Action.values()).map(Action::word).collect(Collectors.joining(", "));
    }

    private static String kind(Parsed parsed) throws UsageError {
        String kind = parsed.value("kind").orElse("");
        if (!kind.matches("|power|fabric")) {
            throw new UsageError("unknown kind '" + kind + "'; use power or fabric");
        }
        return kind;
    }

    private static boolean json(Parsed parsed) throws UsageError {
        String format = parsed.value("output-as").orElse("text");
        if (!format.equals("text") && !format.equals("json")) {
            throw new UsageError("unknown output format '" + format + "'; use text or json");
        }
        return format.equals("json");
    }

    private static Optional<Duration> limit(Parsed parsed) throws UsageError {
        Optional<String> text = parsed.value("timeout").map(t -> t.replaceFirst("s$", ""));
        if (text.isPresent() && !text.get().matches("[1-9]\\d{0,4}")) {
            throw new UsageError("--timeout " + text.get() + " is not a number of seconds from 1 to 99999");
        }
        return text.map(t -> Duration.ofSeconds(Long.parseLong(t)));
    }
}
