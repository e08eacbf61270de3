package org.systole.web.action;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.systole.core.console.Console.Reply;
import org.systole.core.console.Order;
import org.systole.support.CommandLines;
import org.systole.support.Json;
import org.systole.support.SecretRule;

/**
 * A {@code systole} command as the page sends it. The command itself checks the user's rights, as in a shell.
 *
 * <p>The form names an {@link Order} by {@code kind}, {@code object}, {@code verb} and {@code node}, or has arguments
 * in the fields {@code LINE.POSITION}. With {@code batch=yes}, its lines are the input of {@code systole batch}.
 *
 * @param arguments the program first
 * @param shown the command as it can be typed, with its secrets masked
 */
public record CommandForm(List<String> arguments, String input, String shown) {
    /** Runs a command with the rights of the user who asks. */
    public interface Runner {
        Reply run(List<String> arguments, String input);
    }

    /**
     * Reads the form.
     *
     * @throws IllegalArgumentException if it names no command
     */
    public static CommandForm of(Map<String, String> form) {
        List<List<String>> lines = form.containsKey("kind") ? List.of(order(form)) : lines(form);
        if (lines.isEmpty()) {
            throw new IllegalArgumentException("The request names no command.");
        }
        boolean batch = isSet(form, "batch");
        List<String> options = new ArrayList<>();
        if (isSet(form, "yes")) {
            options.add("--yes");
        }
        Set<String> secrets = form.getOrDefault("secrets", "").lines().collect(Collectors.toSet());
        List<String> masked = lines.stream().map(line -> masked(line, secrets)).toList();
        String suffix = options.stream().map(" "::concat).collect(Collectors.joining());
        String shown = masked.size() == 1
                ? "systole " + masked.getFirst() + suffix
                : String.join(" ", "systole batch", (suffix + " <<'END'").strip()) + "\n" + String.join("\n", masked)
                        + "\nEND";

        for (String name : List.of("reason", "expect")) {
            if (!form.getOrDefault(name, "").isBlank()) {
                options.add("--" + name + "=" + form.get(name).strip());
            }
        }
        if (isSet(form, "preview")) {
            options.add("--dry-run");
        }
        List<String> arguments = Stream.of(List.of("systole"), batch ? List.of("batch") : lines.getFirst(), options)
                .flatMap(List::stream)
                .toList();
        String input = batch
                ? lines.stream().map(line -> CommandLines.join(line) + "\n").collect(Collectors.joining())
                : form.getOrDefault("input", "");
        return new CommandForm(arguments, input, shown);
    }

    /** A command without input or secrets. */
    public static CommandForm of(String... arguments) {
        List<String> all =
                Stream.concat(Stream.of("systole"), Stream.of(arguments)).toList();
        return new CommandForm(all, "", CommandLines.join(all));
    }

    /** Runs it to its end. */
    public CommandResult run(Runner runner) {
        Reply reply = runner.run(
                Stream.concat(arguments.stream(), Stream.of("--output-as=json")).toList(), input);
        // A command with invalid arguments prints no document.
        String document = reply.output().startsWith("{")
                ? reply.output().strip()
                : Json.HTML_SAFE.write(Json.object(
                        "status",
                        Json.object(
                                "code",
                                reply.exitCode(),
                                "errors",
                                List.of(reply.errors().strip())),
                        "output",
                        reply.output()));
        return new CommandResult(shown, reply.exitCode(), document);
    }

    private static boolean isSet(Map<String, String> form, String name) {
        return form.getOrDefault(name, "").equals("yes");
    }

    private static List<String> order(Map<String, String> form) {
        String kind = form.get("kind");
        List<String> words = new Order(
                        Stream.of(Order.Kind.values())
                                .filter(known -> known.name().equals(kind))
                                .findFirst()
                                .orElseThrow(() -> new IllegalArgumentException("Unknown object kind '" + kind + "'.")),
                        form.getOrDefault("object", ""),
                        form.getOrDefault("verb", ""),
                        form.getOrDefault("node", ""))
                .words();
        return words.subList(1, words.size());
    }

    private static List<List<String>> lines(Map<String, String> form) {
        return IntStream.iterate(0, line -> form.containsKey(line + ".0"), line -> line + 1)
                .mapToObj(line -> IntStream.iterate(0, i -> form.containsKey(line + "." + i), i -> i + 1)
                        .mapToObj(i -> form.get(line + "." + i))
                        .toList())
                .toList();
    }

    private static String masked(List<String> line, Set<String> secrets) {
        return CommandLines.join(IntStream.range(0, line.size())
                .mapToObj(i -> {
                    String[] pair = line.get(i).split("=", 2);
                    return pair.length == 2 && !pair[1].isEmpty() && secrets.contains(pair[0])
                            ? pair[0] + "=" + SecretRule.STARS
                            : SecretRule.shownArgument(i == 0 ? "" : line.get(i - 1), line.get(i));
                })
                .toList());
    }
}
