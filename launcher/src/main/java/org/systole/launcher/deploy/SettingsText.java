package org.systole.launcher.deploy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.systole.support.SettingLine.isEscaped;

import java.io.IOException;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.charset.CodingErrorAction;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.systole.support.SettingLine;

/**
 * The content of a {@code .cfg} file: Java properties without unescaped white space at the end of a value. Messages
 * quote neither keys nor values, which may be secret.
 *
 * @param ambiguity the first line whose value probably contains more than was intended
 */
record SettingsText(SortedMap<String, String> values, Optional<String> ambiguity) {
    static final int MAX_BYTES = 1 << 20;

    private static final char UNDECODABLE = 0xDC80;

    private static final Pattern PID = Pattern.compile("[\\w.$-]+(~[\\w.-]+)?");

    /** New settings would restart these components, and with them the node. */
    private static final Pattern RESERVED = Pattern.compile("org\\.systole\\..*|org\\.apache\\.felix\\.scr\\..*");

    /** Throws {@link IllegalArgumentException} with the reason if the file cannot be used. */
    static SettingsText parse(String pid, byte[] content) throws IOException {
        require(PID.matcher(pid).matches(), "its name is not PID.cfg or FACTORY-PID~NAME.cfg");
        require(!RESERVED.matcher(pid).matches(), "the node's own components do not take settings from .cfg files");
        require(content.length <= MAX_BYTES, "it exceeds the limit of 1 MiB");
        List<String> lines = decode(content).lines().toList();
        Properties all = new Properties();
        Optional<String> ambiguity = Optional.empty();
        int next = 0;
        while (next < lines.size()) {
            int number = ++next;
            StringBuilder entry = new StringBuilder(
                    lines.get(number - 1).replaceFirst("^[\\h\\s]+", "").stripLeading());
            if (entry.isEmpty() || "#!".indexOf(entry.charAt(0)) >= 0) {
                continue;
            }
            while (isEscaped(entry, entry.length()) && next < lines.size()) {
                entry.append('\n').append(lines.get(next++));
            }
            require(
                    entry.codePoints().noneMatch(c -> c == UNDECODABLE),
                    "line " + number + " is not UTF-8 text; convert the file, for example with iconv -t utf-8");
            String line = SettingLine.normalizeSpaces(entry.toString());
            int end = line.stripTrailing().length();
            String text = line.substring(0, isEscaped(line, end) ? Math.min(end + 1, line.length()) : end);
            Properties one = new Properties();
            one.load(new StringReader(text));
            all.putAll(one);
            ambiguity = ambiguity.or(() -> one.values().stream()
                    .findFirst()
                    .flatMap(value -> ambiguity(text, value.toString()))
                    .map(cause -> "line " + number + " " + cause));
        }
        SortedMap<String, String> values = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        all.stringPropertyNames().forEach(key -> values.put(key, all.getProperty(key)));
        require(values.size() == all.size(), "two of its keys differ only in case");
        return new SettingsText(values, ambiguity);
    }

    private static Optional<String> ambiguity(String text, String value) {
        if (value.matches("([\"']).*\\1") && !isEscaped(text, text.length() - 1)) {
            return Optional.of("has quotes, which are part of the value; remove them, or put a backslash before each");
        }
        return Stream.of(" #", "\t#").anyMatch(mark -> value.contains(mark) && text.contains(mark))
                ? Optional.of("has a comment, which is part of the value; give it a line of its own, or write \\#")
                : Optional.empty();
    }

    /** As {@code FileText} of the plug-in API, which the launcher cannot load. */
    private static String decode(byte[] content) throws IOException {
        return UTF_8.newDecoder()
                .onMalformedInput(CodingErrorAction.REPLACE)
                .replaceWith(String.valueOf(UNDECODABLE))
                .decode(ByteBuffer.wrap(content))
                .toString()
                .replaceFirst("^\\uFEFF", "");
    }

    private static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new IllegalArgumentException(otherwise);
        }
    }
}
