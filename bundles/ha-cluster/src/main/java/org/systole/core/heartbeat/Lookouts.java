package org.systole.core.heartbeat;

import java.util.Collection;
import java.util.List;

/**
 * The members of a large view that speak to all and hear all, so that the others need not hear each other as long as
 * all is well: docs/internals/membership.md#large-views.
 */
public final class Lookouts {
    private static final int LARGE = 8;
    private static final int LOOKOUTS = 3;

    private Lookouts() {}

    /** Whether so many nodes save messages by leaving to a few what all do in a small cluster. */
    public static boolean isLarge(int nodes) {
        return nodes >= LARGE;
    }

    /** The first three of a large view; none of a small one. */
    public static <T> List<T> of(Collection<T> view) {
        return isLarge(view.size()) ? view.stream().limit(LOOKOUTS).toList() : List.of();
    }
}
