package org.systole.cib.change;

import java.util.List;
import java.util.stream.Collectors;

/** Keeps a line short when a change concerns many objects. */
public final class Abridged {
    private static final int NAMED = 6;

    private Abridged() {}

    /** The first few, and the number of the others. */
    public static String list(List<?> objects) {
        return objects.stream().limit(NAMED).map(String::valueOf).collect(Collectors.joining(", "))
                + (objects.size() > NAMED ? " and " + (objects.size() - NAMED) + " more" : "");
    }
}
