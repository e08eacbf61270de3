package org.systole.core.node.sync;

import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.cib.change.NodesChange.Pace;
import org.systole.core.settings.NodeSettings;
import org.systole.core.state.Capabilities;

/**
 * How this node watches the others: as its settings say until the cluster says otherwise. What it says of that in the
 * log it does already, so that nobody counts on less than is waited for.
 */
public final class Tempo {
    private static final Logger log = LoggerFactory.getLogger(Tempo.class);

    private final Use use;
    private volatile Pace now;
    private Duration beat;

    /** What goes by these times. */
    public interface Use {
        void take(Duration keepalive, Duration deadtime);
    }

    public Tempo(NodeSettings settings, Use use) {
        this.use = use;
        this.now = new Pace(settings.keepalive().toMillis(), settings.deadtime().toMillis());
        this.beat = settings.keepalive();
    }

    public Duration deadtime() {
        return Duration.ofMillis(now.deadtimeMillis());
    }

    /** What the node says of it beside what it offers. */
    public String word() {
        return Capabilities.word(now);
    }

    /**
     * Goes by other times.
     *
     * @param agreed whether all nodes do already; before that some may take a longer silence for an end, so this node
     *     speaks at least as often as it did
     * @return whether there is anything new to be said of it
     */
    public synchronized boolean take(Pace next, boolean agreed) {
        Duration wanted = Duration.ofMillis(next.keepaliveMillis());
        Duration keepalive = agreed || wanted.compareTo(beat) < 0 ? wanted : beat;
        boolean other = !next.equals(now);
        if (other || !keepalive.equals(beat)) {
            use.take(keepalive, Duration.ofMillis(next.deadtimeMillis()));
            beat = keepalive;
            now = next;
        }
        if (other) {
            log.info("The heartbeat timeout (deadtime) is now {} ms", next.deadtimeMillis());
        }
        return other;
    }
}
