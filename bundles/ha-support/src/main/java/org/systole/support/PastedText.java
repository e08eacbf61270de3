package org.systole.support;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds characters of web pages and word processors that only look like a separator or a quotation mark. They are
 * refused where they would be syntax, and are never converted. Within prose they are text.
 */
public final class PastedText {
    /** No-break and zero-width spaces. */
    private static final String SPACES = "\u00A0\u2007\u202F\u200B\u2060\uFEFF";

    private static final String QUOTES = "“”„‟‘’‚‛«»";

    private static final Pattern SPACE = Pattern.compile("[" + SPACES + "]");
    private static final Pattern ENCLOSED = Pattern.compile("[" + QUOTES + "][^" + QUOTES + "]*+[" + QUOTES + "]");
    private static final Pattern NEXT_ARGUMENT = Pattern.compile("\\w=|[" + SPACES + "]--\\w");

    private PastedText() {}

    static boolean isSpace(char character) {
        return SPACES.indexOf(character) >= 0;
    }

    static boolean isQuote(char character) {
        return QUOTES.indexOf(character) >= 0;
    }

    /** Names the character that an unquoted value has in place of its quotes, or as an invisible first or last one. */
    public static Optional<String> inValue(String value) {
        if (value.isEmpty()) {
            return Optional.empty();
        }
        if (isSpace(value.charAt(0)) || ENCLOSED.matcher(value).matches()) {
            return Optional.of(name(value.charAt(0)));
        }
        return Optional.of(value.charAt(value.length() - 1))
                .filter(PastedText::isSpace)
                .map(PastedText::name);
    }

    /** As {@link #inValue}, but also names a space at which a shell has failed to separate the next argument. */
    public static Optional<String> inArgument(String value) {
        Matcher space = SPACE.matcher(value);
        return space.find() && NEXT_ARGUMENT.matcher(value).find(space.start())
                ? Optional.of(name(value.charAt(space.start())))
                : inValue(value);
    }

    static String name(char character) {
        return (isQuote(character) ? "a typographic quotation mark" : "a no-break or zero-width space")
                + " (U+%04X)".formatted((int) character);
    }
}
