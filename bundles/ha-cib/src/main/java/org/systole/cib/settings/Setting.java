package org.systole.cib.settings;

import java.util.List;
import java.util.regex.Pattern;

/**
 * One row of the table of settings.
 *
 * @param names the current name, then older ones
 * @param defaultValue empty where there is none, or where the description explains it
 * @param description what it does or, if it has no effect, why not
 * @param test the test that shows the effect, as {@code Class#method} or {@code scenarios/NAME.txt}; empty
 *     unless it is {@link Effect#APPLIED}
 */
public record Setting(
        Scope scope,
        List<String> names,
        ValueType type,
        String defaultValue,
        Effect effect,
        String description,
        String test) {
    private static final Pattern TEST = Pattern.compile("[A-Z]\\w+#\\w+|scenarios/[\\w-]+\\.txt");
    private static final Pattern COLUMNS = Pattern.compile("\\s*\\|\\s*");

    /** What configuring a setting does. */
    public enum Effect {
        /** The cluster acts on it. */
        APPLIED,
        /** Other programs write it for their own use; it is kept and not reported. */
        INFORMATIONAL,
        /** The cluster does not act on it, and warns when it is configured. */
        NONE
    }

    public Setting {
        names = List.copyOf(names);
        if (description.isBlank()
                || (effect == Effect.APPLIED) != TEST.matcher(test).matches()) {
            throw new IllegalArgumentException(
                    names + " needs a description, and either a test as Class#method or \"no effect\"");
        }
        if (!defaultValue.isEmpty() && !type.accepts(defaultValue)) {
            throw new IllegalArgumentException(
                    names + " has the default " + defaultValue + ", which is invalid for its type");
        }
    }

    /** Parses {@code names | type | default | evidence | description}. */
    static Setting parse(Scope scope, String row) {
        String[] columns = COLUMNS.split(row.strip(), -1);
        if (columns.length != 5) {
            throw new IllegalArgumentException("a row of the table of settings needs five columns: " + row);
        }
        Effect effect = switch (columns[3]) {
            case "no effect" -> Effect.NONE;
            case "informational" -> Effect.INFORMATIONAL;
            default -> Effect.APPLIED;
        };
        return new Setting(
                scope,
                List.of(columns[0].split(" ", -1)),
                ValueType.parse(columns[1]),
                columns[2],
                effect,
                columns[4],
                effect == Effect.APPLIED ? columns[3] : "");
    }

    /** The current name. */
    public String name() {
        return names.get(0);
    }
}
