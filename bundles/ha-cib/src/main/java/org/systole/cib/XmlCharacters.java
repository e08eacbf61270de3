package org.systole.cib;

/** The characters that XML 1.0 can hold (section 2.2). No escape sequence exists for the others. */
public final class XmlCharacters {
    private static final int REPLACEMENT = 0xFFFD;

    private XmlCharacters() {}

    /** Whether XML can hold the text. */
    public static boolean areLegal(String text) {
        for (int i = 0; i < text.length(); ) {
            int codePoint = text.codePointAt(i);
            if (!isLegal(codePoint)) {
                return false;
            }
            i += Character.charCount(codePoint);
        }
        return true;
    }

    /** The text with U+FFFD in place of each character that XML cannot hold. */
    public static String replaceIllegal(String text) {
        if (areLegal(text)) {
            return text;
        }
        StringBuilder legal = new StringBuilder(text.length());
        text.codePoints().forEach(codePoint -> legal.appendCodePoint(isLegal(codePoint) ? codePoint : REPLACEMENT));
        return legal.toString();
    }

    private static boolean isLegal(int codePoint) {
        if (codePoint < ' ') {
            return codePoint == '\t' || codePoint == '\n' || codePoint == '\r';
        }
        boolean surrogate = codePoint >= Character.MIN_SURROGATE && codePoint <= Character.MAX_SURROGATE;
        return !surrogate && codePoint != 0xFFFE && codePoint != 0xFFFF;
    }
}
