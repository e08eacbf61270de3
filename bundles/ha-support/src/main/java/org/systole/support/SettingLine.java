package org.systole.support;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A {@code NAME = VALUE} line of a settings file. Text that is pasted from a web page often has no-break spaces. */
public final class SettingLine {
    private static final Pattern NAME_AND_SEPARATOR =
            Pattern.compile("\\h*+((?:\\\\.|[^=:\\h\\\\])*+)(\\h*+[=:]?\\h*+)", Pattern.DOTALL);

    private SettingLine() {}

    /**
     * Removes spaces of any kind from both ends of the line and from the start of its continuation lines, and turns
     * those around the separator into ordinary spaces. A space inside the value or after a backslash stays.
     */
    public static String normalizeSpaces(String line) {
        Matcher start = NAME_AND_SEPARATOR.matcher(line);
        if (!start.lookingAt()) {
            throw new IllegalStateException("the pattern matches the start of any text");
        }
        String text = start.group(1)
                + start.group(2).replaceAll("\\h", " ")
                + line.substring(start.end()).replaceAll("\n\\h+", "\n");
        int end = text.length();
        while (end > 0 && isSpace(text.charAt(end - 1)) && !isEscaped(text, end - 1)) {
            end--;
        }
        return text.substring(0, end);
    }

    private static boolean isSpace(char character) {
        return character == '\t' || Character.isSpaceChar(character);
    }

    /** Whether an odd number of backslashes precedes the position. */
    public static boolean isEscaped(CharSequence text, int position) {
        int start = position;
        while (start > 0 && text.charAt(start - 1) == '\\') {
            start--;
        }
        return (position - start) % 2 == 1;
    }
}
