package org.systole.core.alert;

import java.util.regex.Pattern;
import org.systole.api.notify.ClusterEvent;

/** Agents and devices may say anything, at any length; messages are read on terminals, and servers limit their size. */
final class PlainText {
    private static final int LONGEST_TITLE = 500;
    private static final int LONGEST_TEXT = 4000;
    private static final Pattern CODES = Pattern.compile("\\e\\[[0-?]*[ -/]*[@-~]|[\\p{Cc}&&[^\\n\\t]]");

    private PlainText() {}

    static ClusterEvent of(ClusterEvent event) {
        return new ClusterEvent(
                event.id(),
                event.time(),
                event.kind(),
                event.node(),
                event.resource(),
                of(event.title(), LONGEST_TITLE),
                of(event.text(), LONGEST_TEXT),
                event.details());
    }

    private static String of(String text, int longest) {
        String plain = CODES.matcher(text).replaceAll("");
        return plain.codePointCount(0, plain.length()) <= longest
                ? plain
                : plain.substring(0, plain.offsetByCodePoints(0, longest)) + "...";
    }
}
