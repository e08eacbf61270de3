package org.systole.launcher.deploy;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;

/** Reduces an exception to one line that names its innermost cause. */
final class RootCause {
    private static final int MAX_LENGTH = 300;
    private static final String CAUSED_BY = "Caused by: ";

    private RootCause() {}

    static String of(Throwable failure) {
        Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        Throwable root = failure;
        while (root.getCause() != null && seen.add(root)) {
            root = root.getCause();
        }
        return oneLine(root.toString());
    }

    /** The same for a printed stack trace, which is how Declarative Services reports a failure. */
    static String ofStackTrace(String trace) {
        int last = trace.lastIndexOf("\n" + CAUSED_BY);
        String root = last < 0 ? trace : trace.substring(last + 1 + CAUSED_BY.length());
        return oneLine(root.split("\n\t", 2)[0]);
    }

    /** Also removes the framework's bundle numbers, which mean nothing to an operator. */
    static String oneLine(String text) {
        String line = text.replaceAll(" \\[\\d+](\\(R [\\d.]+\\))?", "")
                .replaceAll("[\\s\\p{Cntrl}]+", " ")
                .strip();
        return line.length() > MAX_LENGTH ? line.substring(0, MAX_LENGTH) + "..." : line;
    }
}
