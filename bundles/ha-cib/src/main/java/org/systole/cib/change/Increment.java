package org.systole.cib.change;

import java.util.Optional;
import org.systole.cib.view.rule.Score;

/**
 * A relative update of an attribute, written {@code value++} or {@code value+=N}. It uses the arithmetic of scores.
 *
 * @param amount what is added; may be negative
 */
public record Increment(int amount) {
    private static final String PREFIX = "value+=";

    /** The increment that the text asks for; empty for an ordinary value. An amount that is no number counts as 0. */
    public static Optional<Increment> parse(String text) {
        if (text.equals("value++")) {
            return Optional.of(new Increment(1));
        }
        return text.startsWith(PREFIX) && text.length() > PREFIX.length()
                ? Optional.of(new Increment(Score.of(text.substring(PREFIX.length()), 0)))
                : Optional.empty();
    }

    /** The value that results from the text, which may be an increment or an ordinary value. */
    public static String resolve(String text, Optional<String> before) {
        return parse(text).map(increment -> increment.applyTo(before)).orElse(text);
    }

    /** Whether a configuration change can add to this value; it refuses to add to any other. */
    public static boolean isNumber(String value) {
        return value.matches("[+-]?(\\d+|INFINITY)");
    }

    /** The new value. A value that is missing or no number counts as 0. */
    public String applyTo(Optional<String> before) {
        return Score.text(Score.add(Score.of(before.orElse("0"), 0), amount));
    }

    /** The form that a configuration change evaluates. */
    public String text() {
        return PREFIX + amount;
    }
}
