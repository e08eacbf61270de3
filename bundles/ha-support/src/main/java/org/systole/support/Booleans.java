package org.systole.support;

import java.util.Locale;
import java.util.Optional;

/** The only parser of the booleans that users write: in the CIB, in parameters, in settings files and in arguments. */
public final class Booleans {
    private Booleans() {}

    /** Parses true, yes, on, y, 1 and their opposites. Case and surrounding white space are ignored. */
    public static Optional<Boolean> parse(String text) {
        return switch (text.strip().toLowerCase(Locale.ROOT)) {
            case "true", "yes", "on", "y", "1" -> Optional.of(true);
            case "false", "no", "off", "n", "0" -> Optional.of(false);
            default -> Optional.empty();
        };
    }

    /** Returns {@code otherwise} for a text that is empty or invalid. */
    public static boolean parse(String text, boolean otherwise) {
        return parse(text).orElse(otherwise);
    }

    public static boolean isTrue(String text) {
        return parse(text, false);
    }

    /** Whether the text is neither empty nor a boolean. */
    public static boolean isInvalid(String text) {
        return !text.isBlank() && parse(text).isEmpty();
    }
}
