package org.systole.support;

import java.util.Collection;
import java.util.regex.Pattern;

/** Recognizes names that a site numbers or letters, such as app1 and app2, or web-a and web-b. */
public final class NameSeries {
    private static final Pattern INDEX = Pattern.compile("\\d+|(?<=[-_])\\p{Alpha}(?=\\.|$)");

    private NameSeries() {}

    /** Whether the name continues one of the known names, and so is more likely new than misspelled. */
    public static boolean continues(String name, Collection<String> known) {
        String stem = stem(name);
        return known.stream().anyMatch(other -> stem(other).equals(stem));
    }

    private static String stem(String name) {
        return INDEX.matcher(name).replaceAll("");
    }
}
