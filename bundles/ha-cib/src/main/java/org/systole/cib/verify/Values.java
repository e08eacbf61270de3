package org.systole.cib.verify;

import java.util.Set;
import java.util.regex.Pattern;

/** The spellings of scores, ids and XML booleans that configurations use. */
public final class Values {
    private static final Pattern SCORE = Pattern.compile("[+-]?(\\d+|INFINITY)");
    private static final Pattern NCNAME = Pattern.compile("[\\p{L}_][\\p{L}\\p{N}\\p{M}._\\u00B7-]*");

    private Values() {}

    /** An integer, INFINITY, +INFINITY or -INFINITY; capitals only. */
    public static boolean isScore(String text) {
        return SCORE.matcher(text).matches();
    }

    /** true, false, 1 or 0: what XML attributes of elements allow. */
    public static boolean isXmlBoolean(String text) {
        return Set.of("true", "false", "1", "0").contains(text);
    }

    /** A name that may stand as an XML id: begins with a letter or underscore, no blank, colon or other sign. */
    public static boolean isId(String text) {
        return NCNAME.matcher(text).matches();
    }

    /** Replaces each character that cannot be part of an XML id. */
    public static String toId(String text) {
        return text.replaceAll("[^A-Za-z0-9_.-]", ".");
    }
}
