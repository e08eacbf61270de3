package org.systole.cib.settings;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.systole.support.Booleans;
import org.systole.support.Nearest;

/** The values that a setting accepts. */
public final class ValueType {
    private static final String DURATION_REMEDY = "use a number with a unit, such as 20s, 500ms or 2min";
    private static final Pattern SEPARATORS = Pattern.compile("[;\\s]+");

    /** An ISO 8601 date. The verifier checks it, with the parser that rules use. */
    public static final ValueType DATE =
            new ValueType("date", "bad-date", "use a time such as 02:00 or 2030-01-31 02:00:00", text -> true);

    private static final Map<String, ValueType> NAMED = Map.ofEntries(
            Map.entry("date", DATE),
            named("text", "", "", text -> true),
            named("boolean", "bad-boolean", "use true or false", ValueType::isBoolean),
            named("duration", "bad-time", DURATION_REMEDY, ValueType::isDuration),
            named(
                    "signed duration",
                    "bad-time",
                    DURATION_REMEDY + ", or -1",
                    text -> isDuration(text.strip().replaceFirst("^-", ""))),
            named(
                    "duration by node",
                    "bad-time",
                    DURATION_REMEDY + ", or one for each node: node1:5s;node2:0s",
                    ValueType::isDurationByNode),
            named(
                    "score",
                    "bad-score",
                    "use an integer, INFINITY or -INFINITY",
                    matching("[+-]?(\\d+|INFINITY)|red|yellow|green")),
            named("integer", "bad-number", "use an integer", matching("-?\\d{1,9}")),
            named("count", "bad-number", "use an integer, 0 or more", matching("\\d{1,9}")),
            named("limit", "bad-number", "use an integer or INFINITY", matching("\\+?(\\d{1,9}|INFINITY)")),
            named("percentage", "bad-number", "use a percentage", matching("\\d{1,9}(\\.\\d*)?%?")));

    private final String name;
    private final String code;
    private final String remedy;
    private final Predicate<String> accepted;
    private final List<String> choices;

    private ValueType(String name, String code, String remedy, Predicate<String> accepted) {
        this(name, code, remedy, accepted, List.of());
    }

    private ValueType(String name, String code, String remedy, Predicate<String> accepted, List<String> choices) {
        this.name = name;
        this.code = code;
        this.remedy = remedy;
        this.accepted = accepted;
        this.choices = choices;
    }

    /** The type as the table writes it: its name, or the allowed words in braces, such as {@code {stop panic}}. */
    static ValueType parse(String text) {
        if (text.startsWith("{") && text.endsWith("}")) {
            List<String> words = List.of(text.substring(1, text.length() - 1).split(" ", -1));
            List<String> lower = words.stream().map(ValueType::lower).toList();
            String list = String.join(", ", words);
            return new ValueType(list, "bad-value", "use one of " + list, v -> lower.contains(lower(v)), lower);
        }
        ValueType type = NAMED.get(text);
        if (type == null) {
            throw new IllegalArgumentException("unknown type of setting: " + text);
        }
        return type;
    }

    private static Map.Entry<String, ValueType> named(String name, String code, String remedy, Predicate<String> test) {
        return Map.entry(name, new ValueType(name, code, remedy, test));
    }

    private static Predicate<String> matching(String regex) {
        return Pattern.compile(regex).asMatchPredicate();
    }

    private static String lower(String text) {
        return text.toLowerCase(Locale.ROOT);
    }

    private static boolean isBoolean(String text) {
        return Booleans.parse(text).isPresent();
    }

    private static boolean isDuration(String text) {
        return Literals.duration(text).isPresent();
    }

    private static boolean isDurationByNode(String text) {
        if (!text.contains(":")) {
            return isDuration(text);
        }
        return SEPARATORS
                .splitAsStream(text.strip())
                .allMatch(pair -> pair.indexOf(':') > 0 && isDuration(pair.substring(pair.lastIndexOf(':') + 1)));
    }

    /** The name of the type, or the allowed words separated by commas. */
    public String name() {
        return name;
    }

    public boolean accepts(String value) {
        return accepted.test(value);
    }

    /** The code of the verifier's finding for a value that is not accepted. */
    public String code() {
        return code;
    }

    /** What to write instead of a value that is not accepted. */
    public String remedy(String value) {
        return choices.isEmpty() ? remedy : Nearest.hint(value, choices, remedy);
    }

    /** Whether two values mean the same, such as {@code yes} and {@code true}, or {@code 60} and {@code 1min}. */
    public boolean equivalent(String one, String other) {
        return meaning(one).equals(meaning(other));
    }

    private String meaning(String value) {
        return switch (name) {
            case "boolean" -> Booleans.parse(value).map(String::valueOf).orElse(value);
            case "duration", "signed duration" ->
                Literals.duration(value)
                        .map(String::valueOf)
                        .orElse(value.strip().startsWith("-") ? "-1" : value);
            default -> choices.isEmpty() ? value : lower(value);
        };
    }
}
