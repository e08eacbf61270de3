package org.systole.support;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Splits and writes command lines with the quoting rules of a shell. Nothing is expanded. */
public final class CommandLines {
    private static final Pattern PLAIN = Pattern.compile("[\\w@%+=:,./-]+");

    private CommandLines() {}

    /** The argument as it must be typed into a shell or a batch. Use it for each path or value in a printed command. */
    public static String quote(Object argument) {
        String text = argument.toString();
        return PLAIN.matcher(text).matches() ? text : "'" + text.replace("'", "'\\''") + "'";
    }

    /** The arguments as one line, each quoted if necessary. */
    public static String join(List<?> arguments) {
        return arguments.stream().map(CommandLines::quote).collect(Collectors.joining(" "));
    }

    /**
     * Returns no arguments for a blank line or a comment.
     *
     * @throws IllegalArgumentException if a quotation or an escape is incomplete, an argument was undecodable, or
     *     {@link PastedText} stands in place of a space or a quotation mark
     */
    public static List<String> split(String line) {
        List<String> arguments = new ArrayList<>();
        StringBuilder argument = new StringBuilder();
        boolean begun = false;
        boolean wasQuoted = false;
        char quote = 0;
        for (int i = 0; i < line.length(); i++) {
            char c = line.charAt(i);
            if (!begun && c == '#') {
                break;
            }
            if (quote == 0 && Character.isWhitespace(c)) {
                if (begun) {
                    arguments.add(argument.toString());
                }
                argument.setLength(0);
                begun = false;
                wasQuoted = false;
                continue;
            }
            boolean delimits = !begun || wasQuoted || line.charAt(i - 1) == '=';
            if (quote == 0 && (PastedText.isSpace(c) || (PastedText.isQuote(c) && delimits))) {
                throw new IllegalArgumentException("column " + (i + 1) + " has " + PastedText.name(c)
                        + "; type it again as ASCII, or put the value in ASCII quotes to keep it");
            }
            begun = true;
            if (c == '\\' && quote != '\'') {
                if (i + 1 == line.length()) {
                    throw new IllegalArgumentException(
                            "the line ends with a backslash; write each command on one line");
                }
                argument.append(quote == 0 || "\"\\$`".indexOf(line.charAt(i + 1)) >= 0 ? line.charAt(++i) : c);
            } else if (quote == 0 ? c == '\'' || c == '"' : c == quote) {
                quote = quote == 0 ? c : 0;
                wasQuoted = true;
            } else {
                argument.append(c);
            }
        }
        if (quote != 0) {
            throw new IllegalArgumentException("a quotation mark is not closed; write each command on one line");
        }
        if (begun) {
            arguments.add(argument.toString());
        }
        if (!arguments.stream().allMatch(StandardCharsets.UTF_8.newEncoder()::canEncode)) {
            throw new IllegalArgumentException(
                    "the line is not UTF-8 text; convert the file, for example with iconv -t utf-8");
        }
        return arguments;
    }
}
