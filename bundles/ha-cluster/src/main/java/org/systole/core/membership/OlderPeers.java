package org.systole.core.membership;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import org.systole.core.model.NodeRanges;
import org.systole.core.state.ClusterState;
import org.systole.core.state.LogLevel;

/**
 * The running voters and workers that this version cannot work with. An upgraded node stays out of every view while it
 * hears one. It would otherwise take them for lost, and could fence them once it has quorum. Thread-safe.
 */
public final class OlderPeers {
    /** Follows the names of such nodes. */
    public static final String REFUSAL = "runs a version before 0.3.0 or uses wire format 1, which this version does"
            + " not support; upgrade the cluster to 0.3.0 first, or restart all nodes with this version in maintenance"
            + " mode";

    private static final String LEGACY_LOG = "runs 0.3.0, but this node's Raft log has a node that has never run 0.3.0;"
            + " start that node and this one once with 0.3.0, or restart all nodes with this version in maintenance mode";

    private final Set<String> previousRelease = new ConcurrentSkipListSet<>();
    private volatile boolean legacyLog;
    private final Set<String> heard = new ConcurrentSkipListSet<>();
    private volatile Optional<String> refusal = Optional.empty();

    /** The name must come from an authenticated message. */
    public void heard(String node) {
        heard.add(node);
    }

    /** A node has shown the highest feature level that it knows. */
    void shown(String node, int level) {
        if (level < LogLevel.OLDEST_PEER) {
            heard.add(node);
        } else if (level < LogLevel.NEWEST) {
            previousRelease.add(node);
        }
    }

    /** A log below the level of 0.3.0 can be raised to today's rules only without nodes of that release. */
    public void applied(ClusterState state) {
        legacyLog = LogLevel.isLegacy(state);
    }

    /** Why this node stays out. */
    public Optional<String> refusal() {
        return refusal;
    }

    /** Listens for this long. Returns the refusal if such a node was heard since the last call. */
    Optional<String> listen(Duration time) throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(time.toNanos());
        Optional<String> older = take(heard, REFUSAL);
        Optional<String> previous = take(previousRelease, LEGACY_LOG);
        refusal = older.or(() -> legacyLog ? previous : Optional.empty());
        return refusal;
    }

    private static Optional<String> take(Set<String> names, String why) {
        List<String> nodes = List.copyOf(names);
        names.clear();
        return nodes.isEmpty()
                ? Optional.empty()
                : Optional.of((nodes.size() > 1 ? "each of " : "") + NodeRanges.list(nodes, ", ") + " " + why);
    }
}
