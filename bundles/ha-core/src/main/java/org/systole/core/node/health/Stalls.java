package org.systole.core.node.health;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.core.controller.event.Event;
import org.systole.core.node.rpc.ClusterLink;

/**
 * What becomes of a node whose controller does not get on. Its heartbeats must not keep it in the view, so it leaves;
 * when it gets on, it joins again in a new life, because what it knew is old.
 */
public final class Stalls {
    private static final Logger log = LoggerFactory.getLogger(Stalls.class);

    /** How long it stays away from the others before its process ends. */
    private static final Duration LIMIT = Duration.ofMinutes(5);

    private final ClusterLink link;
    private final ScheduledExecutorService timer;
    private final Consumer<Event> tell;
    private final Consumer<String> fail;
    private volatile Future<?> end = CompletableFuture.completedFuture(null);

    /** @param fail ends the node, for this reason */
    public Stalls(ClusterLink link, ScheduledExecutorService timer, Consumer<Event> tell, Consumer<String> fail) {
        this.link = link;
        this.timer = timer;
        this.tell = tell;
        this.fail = fail;
    }

    public void begins(String what, Throwable stackTrace) {
        log.error(
                "SY-1107 {}; leaving the cluster so that other nodes can take over. This node will rejoin"
                        + " when it responds again.",
                what,
                stackTrace);
        link.stayAway();
        end = timer.schedule(
                () -> fail.accept(what + ", and did not recover within another " + LIMIT.toSeconds() + " s"),
                LIMIT.toSeconds(),
                TimeUnit.SECONDS);
    }

    public void ends(String who) {
        log.warn("SY-1108 {} is responding again; rejoining the cluster.", who);
        end.cancel(false);
        tell.accept(new Event.WasAway());
    }
}
