package org.systole.core.controller;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.state.NodesChanges;

/**
 * Nodes whose own watchdog resets them when they are alone: where no device confirms, waiting long enough does. The
 * time is counted anew by each coordinator, so it is never too short.
 */
final class Watchdogs {
    private final Knowledge known;

    Watchdogs(Knowledge known) {
        this.known = known;
    }

    /**
     * How long to wait for the target's watchdog; empty if it has none, nobody is to count on it, the times are wrong,
     * the target can still be talked to and so goes on feeding it, or something may run in a boot where none does.
     */
    Optional<Duration> wait(NodeId target) {
        OptionalLong needed = NodesChanges.certainlyOffMillis(known.state, target);
        boolean gone = !known.view.members().containsKey(target);
        if (needed.isEmpty() || !gone || !covers(target)) {
            return Optional.empty();
        }
        return Optional.of(SelfFencing.waited(known.state, Duration.ofMillis(needed.getAsLong())));
    }

    /** Whether the target's watchdog can fence it once it has left the view. */
    boolean covers(NodeId target) {
        return known.layout().reliesOnWatchdogs() && trouble(target).isEmpty();
    }

    /** Why it proves nothing here, such as a broken inequality, as the end of a sentence; empty if it does. */
    String trouble(NodeId target) {
        OptionalLong needed = NodesChanges.certainlyOffMillis(known.state, target);
        if (!known.layout().reliesOnWatchdogs()) {
            return "";
        }
        if (!known.layout().reliesOnWatchdogOf(target)) {
            return ". Watchdog fencing does not apply to workers";
        }
        if (needed.isEmpty()) {
            return ". No watchdog was running on " + target
                    + " when it was last seen, so watchdog fencing is not possible";
        }
        if (known.state.node(target).capabilities().feedsAlone()) {
            return ". Watchdog fencing cannot be used: " + target
                    + " was lost before it received stonith-watchdog-timeout, and may still be feeding its"
                    + " watchdog. Bring the node back, or make sure that it is off and run: systole fence confirm "
                    + target;
        }
        Optional<ResourceId> brought = known.state.node(target).resources().entrySet().stream()
                .filter(r -> r.getValue().known().brought())
                .map(Map.Entry::getKey)
                .findFirst();
        if (brought.isPresent()) {
            return ". Watchdog fencing cannot be used: " + brought.get() + " was being migrated to " + target
                    + " and may have arrived after the reset, when no watchdog runs yet. Start the node, or make sure"
                    + " that it is off and run: systole fence confirm " + target;
        }
        Duration enough = Duration.ofMillis(needed.getAsLong());
        Duration waited = SelfFencing.waited(known.state, enough);
        return waited.compareTo(enough) >= 0
                ? ""
                : ". Watchdog fencing cannot be used: stonith-watchdog-timeout " + waited.toSeconds() + " s < "
                        + enough.toSeconds() + " s, which is the watchdog's own timeout + 2 deadtime + 5 s of "
                        + target;
    }
}
