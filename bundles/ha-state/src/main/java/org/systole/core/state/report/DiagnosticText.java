package org.systole.core.state.report;

import java.util.regex.Pattern;
import org.systole.cib.XmlCharacters;

/** Makes the messages of agents, drivers and devices safe to store in the log and to show on a terminal. */
public final class DiagnosticText {
    /** The usual limit, in code points. */
    public static final int MAX_LENGTH = 4000;

    /** Input beyond this many chars is dropped before it is scanned. */
    private static final int MAX_INPUT = 100_000;

    private static final Pattern CONTROLS = Pattern.compile("\\e\\[[0-?]*[ -/]*[@-~]|[\\p{Cc}&&[^\\n\\t]]");

    private DiagnosticText() {}

    /** Sanitizes the text with the usual limit. */
    public static String sanitize(String text) {
        return sanitize(text, MAX_LENGTH);
    }

    /** Removes terminal escape sequences and control characters, except line feed and tab, and truncates the rest. */
    public static String sanitize(String text, int maxLength) {
        String head = text.substring(0, Math.min(text.length(), MAX_INPUT));
        String plain = XmlCharacters.replaceIllegal(CONTROLS.matcher(head).replaceAll(""));
        return plain.codePointCount(0, plain.length()) <= maxLength
                ? plain
                : plain.substring(0, plain.offsetByCodePoints(0, maxLength)) + "...";
    }
}
