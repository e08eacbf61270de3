package org.systole.simulator;

import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.resource.Definition;
import org.systole.core.controller.event.Event.Execution;
import org.systole.core.controller.event.Event.MonitorKey;
import org.systole.simulator.Options.Bug;

/** How nodes carry out what was decided: as they should, or with a mistake planted. */
final class Mistakes {
    private final Options options;
    private final SortedMap<ResourceId, Execution> failures = new TreeMap<>();
    private final SortedMap<ResourceId, MonitorKey> failed = new TreeMap<>();

    Mistakes(Options options) {
        this.options = options;
    }

    /**
     * What an agent is called with.
     *
     * @param started what the resource was started with, where that is known
     * @param configured what is configured now
     */
    Optional<Definition> definition(Optional<Definition> started, Optional<Definition> configured) {
        boolean deletedIsLost = options.has(Bug.FORGET_DELETED) && configured.isEmpty();
        boolean newest = options.has(Bug.STOP_AS_CONFIGURED)
                || options.has(Bug.STOP_WITH_TYPO)
                || options.has(Bug.STOP_BY_NEW_AGENT);
        return deletedIsLost ? Optional.empty() : newest ? configured.or(() -> started) : started.or(() -> configured);
    }

    /** What a recurring monitor is said to have found. */
    Execution monitored(MonitorKey key, Execution found) {
        MonitorKey before = failed.get(key.resource());
        if (!options.has(Bug.RECOVER_TWICE) || before != null && before.equals(key)) {
            return found;
        }
        if (before != null) {
            failed.remove(key.resource());
            return failures.remove(key.resource());
        }
        if (found.rc() != 0) {
            failed.put(key.resource(), key);
            failures.put(key.resource(), found);
        }
        return found;
    }
}
