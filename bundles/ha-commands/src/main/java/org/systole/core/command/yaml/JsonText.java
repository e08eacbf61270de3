package org.systole.core.command.yaml;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Rewrites the forms that JSON allows and the YAML 1.1 parser does not. Each value stays on its line. */
final class JsonText {
    private static final Pattern TOKEN = Pattern.compile("(?<string>\"(?:[^\"\\\\\\n]++|\\\\.)*+\")(?:(?<gap>\\s*+):)?"
            + "|[\\s{}\\[\\],]++|true|false|null|-?\\d[-+.eE\\d]*+");

    /** An escape sequence, or a character that YAML forbids or reads as a line break. */
    private static final Pattern SPECIAL = Pattern.compile("\\\\.|[\\x7f-\\x9f\\x{2028}\\x{2029}\\x{feff}]");

    private JsonText() {}

    /** The same content as YAML. A text that has other tokens than JSON's is returned as it is. */
    static String toYaml(String text) {
        if (!text.stripLeading().startsWith("{")) {
            return text;
        }
        StringBuilder yaml = new StringBuilder();
        Matcher token = TOKEN.matcher(text);
        for (int position = 0; position < text.length(); position = token.end()) {
            if (!token.region(position, text.length()).lookingAt()) {
                return text;
            }
            if (token.group("string") == null) {
                yaml.append(token.group().replace('\t', ' '));
                continue;
            }
            yaml.append(SPECIAL.matcher(token.group("string"))
                    .replaceAll(match -> Matcher.quoteReplacement(escape(match.group()))));
            if (token.group("gap") != null) {
                yaml.append(':').append(token.group("gap").replace('\t', ' '));
            }
        }
        return yaml.toString();
    }

    private static String escape(String special) {
        if (special.length() == 1) {
            return "\\u%04x".formatted((int) special.charAt(0));
        }
        return special.equals("\\/") ? "/" : special;
    }
}
