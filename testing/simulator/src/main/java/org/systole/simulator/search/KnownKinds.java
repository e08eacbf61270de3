package org.systole.simulator.search;

import java.util.List;
import org.systole.simulator.cluster.Violation;

/**
 * The kinds of failure that a planned redesign removes. The search reports them apart. The list must be empty at a
 * release; docs/internals/search.md describes each entry.
 */
final class KnownKinds {
    private static final String PREVIEW = "preview/";
    private static final List<String> PREFIXES = List.of("preview/other-node", "unfit-target/timed-out");

    private KnownKinds() {}

    static boolean contains(Violation violation) {
        return PREFIXES.stream().anyMatch(violation.kind()::startsWith);
    }

    /** Whether the story can go on, because only a prediction was wrong. */
    static boolean leavesNoDamage(Violation violation) {
        return contains(violation) && violation.kind().startsWith(PREVIEW);
    }
}
