package org.systole.agent.ipaddr;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads the JSON of {@code ip -j}, all of RFC 8259 but for surrogate checks: objects become maps, arrays lists, numbers
 * {@link Double}, null the string "null", for which nobody asks.
 */
final class Json {
    private final String text;
    private int at;

    private Json(String text) {
        this.text = text;
    }

    /** @throws IllegalArgumentException where the text is not JSON, with the place */
    static Object parse(String text) {
        Json json = new Json(text);
        Object value = json.value();
        json.space();
        if (json.at < text.length()) {
            throw json.wrong("the end of the input");
        }
        return value;
    }

    /** Reads one value after the other. */
    static List<Object> parseAll(String text) {
        Json json = new Json(text);
        List<Object> values = new ArrayList<>();
        json.space();
        while (json.at < text.length()) {
            values.add(json.value());
            json.space();
        }
        return values;
    }

    private Object value() {
        space();
        char c = peek();
        if (c == '{') {
            return object();
        }
        if (c == '[') {
            return array();
        }
        return c == '"' ? string() : word();
    }

    private Map<String, Object> object() {
        Map<String, Object> map = new LinkedHashMap<>();
        take('{');
        for (boolean more = !taken('}'); more; more = comma('}')) {
            space();
            String name = string();
            space();
            take(':');
            map.put(name, value());
        }
        return map;
    }

    private List<Object> array() {
        List<Object> list = new ArrayList<>();
        take('[');
        for (boolean more = !taken(']'); more; more = comma(']')) {
            list.add(value());
        }
        return list;
    }

    /** Whether another element follows. */
    private boolean comma(char close) {
        space();
        if (taken(close)) {
            return false;
        }
        take(',');
        return true;
    }

    private String string() {
        StringBuilder string = new StringBuilder();
        take('"');
        while (peek() != '"') {
            char c = next();
            string.append(c == '\\' ? escaped() : c);
        }
        take('"');
        return string.toString();
    }

    private char escaped() {
        char c = next();
        return switch (c) {
            case 'n' -> '\n';
            case 't' -> '\t';
            case 'r' -> '\r';
            case 'b' -> '\b';
            case 'f' -> '\f';
            case 'u' -> {
                if (at + 4 > text.length()) {
                    throw wrong("four hexadecimal digits");
                }
                at += 4;
                yield (char) Integer.parseInt(text.substring(at - 4, at), 16);
            }
            default -> c;
        };
    }

    private Object word() {
        int start = at;
        while (at < text.length() && ",]} \n\t\r".indexOf(text.charAt(at)) < 0) {
            at++;
        }
        String word = text.substring(start, at);
        if (word.equals("true") || word.equals("false")) {
            return Boolean.valueOf(word);
        }
        if (word.matches("-?[0-9]+([.][0-9]+)?([eE][-+]?[0-9]+)?")) {
            return Double.valueOf(word);
        }
        if (word.equals("null")) {
            return word;
        }
        at = start;
        throw wrong("a value");
    }

    private void space() {
        while (at < text.length() && " \n\t\r".indexOf(text.charAt(at)) >= 0) {
            at++;
        }
    }

    private char peek() {
        if (at >= text.length()) {
            throw wrong("more");
        }
        return text.charAt(at);
    }

    private char next() {
        char c = peek();
        at++;
        return c;
    }

    private boolean taken(char c) {
        space();
        if (peek() != c) {
            return false;
        }
        at++;
        return true;
    }

    private void take(char c) {
        if (peek() != c) {
            throw wrong("'" + c + "'");
        }
        at++;
    }

    private IllegalArgumentException wrong(String expected) {
        return new IllegalArgumentException("expected " + expected + " at character " + at + " of JSON text of length "
                + text.length() + ": " + text.substring(0, Math.min(80, text.length())));
    }
}
