package org.systole.simulator.search;

import java.util.List;
import org.systole.simulator.cluster.Violation;

/**
 * The kinds of failure that a planned redesign removes. The search reports them apart. The list must be empty at a
 * release; docs/internals/search.md describes each entry.
 */
final class KnownKinds {
    private static final List<String> PREFIXES = List.of("unfit-target/timed-out");

    private KnownKinds() {}

    static boolean contains(Violation violation) {
        return PREFIXES.stream().anyMatch(violation.kind()::startsWith);
    }
}
