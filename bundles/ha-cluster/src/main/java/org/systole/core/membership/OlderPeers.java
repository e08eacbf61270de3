package org.systole.core.membership;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import org.systole.core.model.NodeRanges;

/**
 * The running voters and workers that this version cannot work with. An upgraded node stays out of every view while it
 * hears one. It would otherwise take them for lost, and could fence them once it has quorum. Thread-safe.
 */
public final class OlderPeers {
    /** Follows the names of such nodes. */
    public static final String REFUSAL = "runs a version before 0.3.0 or uses wire format 1, which this version does"
            + " not support; upgrade the cluster to 0.3.0 first, or restart all nodes with this version in maintenance"
            + " mode";

    private final Set<String> heard = new ConcurrentSkipListSet<>();
    private volatile Optional<String> refusal = Optional.empty();

    /** The name must come from an authenticated message. */
    public void heard(String node) {
        heard.add(node);
    }

    /** Why this node stays out. */
    public Optional<String> refusal() {
        return refusal;
    }

    /** Listens for this long. Returns the refusal if such a node was heard since the last call. */
    Optional<String> listen(Duration time) throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(time.toNanos());
        List<String> nodes = List.copyOf(heard);
        heard.clear();
        refusal = nodes.isEmpty()
                ? Optional.empty()
                : Optional.of((nodes.size() > 1 ? "each of " : "") + NodeRanges.list(nodes, ", ") + " " + REFUSAL);
        return refusal;
    }
}
