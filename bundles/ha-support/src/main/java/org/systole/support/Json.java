package org.systole.support;

import java.nio.file.Path;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Writes JSON on one line, without spaces. The constants differ only in how they escape strings. All of them escape
 * quotation marks, backslashes, ASCII control characters and the Unicode line and paragraph separators.
 */
public enum Json {
    /** Uses the short escapes for line feed, carriage return and tab. For the output of commands. */
    PLAIN,
    /** Also escapes {@code <} and the C1 control characters, so that a string cannot open or close an HTML tag. */
    HTML_SAFE,
    /** Also escapes surrogates, so that an unpaired one survives the conversion to UTF-8. */
    SURROGATE_SAFE;

    private static final char DELETE = 0x7f;
    private static final char LAST_C1_CONTROL = 0x9f;
    private static final char LINE_SEPARATOR = 0x2028;
    private static final char PARAGRAPH_SEPARATOR = 0x2029;

    /** Text that is already JSON and is written unchanged. */
    public record Raw(String json) {}

    /** An object in which a name may occur more than once. */
    public record Members(List<Map.Entry<String, Object>> entries) {}

    /** Returns a mutable map that keeps the order of the given names and values, which alternate. */
    public static Map<String, Object> object(Object... namesAndValues) {
        Map<String, Object> map = new LinkedHashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            map.put((String) namesAndValues[i], namesAndValues[i + 1]);
        }
        return map;
    }

    /**
     * Returns the value as JSON. A map becomes an object and an iterable an array, both in iteration order. Numbers
     * and booleans are not quoted. Any other value becomes the string that its {@code toString} returns.
     *
     * @throws NullPointerException if the value is or contains null
     */
    public String write(Object value) {
        StringBuilder out = new StringBuilder();
        append(value, out);
        return out.toString();
    }

    private void append(Object value, StringBuilder out) {
        switch (value) {
            case Map<?, ?> map -> appendObject(map.entrySet(), out);
            case Members members -> appendObject(members.entries(), out);
            case Iterable<?> items when !(value instanceof Path) -> appendArray(items, out);
            case Raw raw -> out.append(raw.json());
            case Number _, Boolean _ -> out.append(value);
            default -> appendString(value.toString(), out);
        }
    }

    private void appendObject(Iterable<? extends Map.Entry<?, ?>> members, StringBuilder out) {
        out.append('{');
        String separator = "";
        for (Map.Entry<?, ?> member : members) {
            appendString(member.getKey().toString(), out.append(separator));
            append(member.getValue(), out.append(':'));
            separator = ",";
        }
        out.append('}');
    }

    private void appendArray(Iterable<?> items, StringBuilder out) {
        out.append('[');
        String separator = "";
        for (Object item : items) {
            append(item, out.append(separator));
            separator = ",";
        }
        out.append(']');
    }

    private void appendString(String text, StringBuilder out) {
        out.append('"');
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '"' || c == '\\') {
                out.append('\\').append(c);
            } else if (needsEscape(c)) {
                out.append(escape(c));
            } else {
                out.append(c);
            }
        }
        out.append('"');
    }

    private boolean needsEscape(char c) {
        if (c < ' ' || c == DELETE || c == LINE_SEPARATOR || c == PARAGRAPH_SEPARATOR) {
            return true;
        }
        return switch (this) {
            case PLAIN -> false;
            case HTML_SAFE -> c == '<' || (c > DELETE && c <= LAST_C1_CONTROL);
            case SURROGATE_SAFE -> Character.isSurrogate(c);
        };
    }

    private String escape(char c) {
        int shortForm = this == PLAIN ? "\n\r\t".indexOf(c) : -1;
        return shortForm < 0 ? "\\u" + HexFormat.of().toHexDigits(c) : "\\" + "nrt".charAt(shortForm);
    }
}
