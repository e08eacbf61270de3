package org.systole.core.node.health;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.core.controller.event.Event;
import org.systole.core.model.Leadership;
import org.systole.core.model.ProblemCode;
import org.systole.core.node.service.NodeServices;
import org.systole.core.replication.ReplicatedLog.Listener;
import org.systole.core.settings.NodeSettings;

/** What the log tells besides entries: who leads, and that this node cannot keep it any more. */
public final class LogTrouble implements NodeServices.Service, Listener {
    private static final Logger log = LoggerFactory.getLogger(LogTrouble.class);

    /** How long a node whose log failed stops what it runs before it leaves anyway. */
    private static final Duration STOP_LIMIT = Duration.ofMinutes(5);

    private final NodeSettings settings;
    private final Consumer<Event> controller;
    private final ScheduledExecutorService later;
    private final Consumer<String> fail;
    private volatile boolean failed;
    private volatile boolean blocked;
    private volatile Optional<String> problem = Optional.empty();

    /** @param fail ends the node */
    public LogTrouble(
            NodeSettings settings, Consumer<Event> controller, ScheduledExecutorService later, Consumer<String> fail) {
        this.settings = settings;
        this.controller = controller;
        this.later = later;
        this.fail = fail;
    }

    @Override
    public void leadershipChanged(Leadership leadership) {
        controller.accept(new Event.LeadershipChanged(leadership));
    }

    /** What runs here is stopped, because the others will start it once they have fenced this node. */
    @Override
    public void failed(String reason) {
        log.error(
                "SY-1201 The Raft log of this node failed; the node will stop its resources and leave the"
                        + " cluster: {}",
                reason);
        problem = Optional.of("the Raft log of this node failed: " + reason);
        failed = true;
        controller.accept(new Event.LogUsable(false));
        controller.accept(new Event.DrainSelf());
        later.schedule(
                () -> fail.accept("not all resources could be stopped within " + STOP_LIMIT.toSeconds() + " s"),
                STOP_LIMIT.toSeconds(),
                TimeUnit.SECONDS);
    }

    @Override
    public void outOfSpace(boolean full) {
        problem = full ? Optional.of(noSpace()) : Optional.empty();
        if (full) {
            log.error("SY-1202 {}", noSpace());
        } else {
            log.info("Disk space is available for the Raft log again.");
        }
        controller.accept(new Event.LogUsable(!full));
    }

    @Override
    public void blocked(boolean now) {
        blocked = now;
        if (now) {
            log.error(
                    "SY-1218 A write to the Raft log hangs. This node has left the cluster, so that the others"
                            + " can recover its resources; check the disk of {}.",
                    settings.base());
        } else {
            log.warn("SY-1219 The write to the Raft log has finished. This node rejoins the cluster.");
            controller.accept(new Event.WasAway());
        }
    }

    /** Whether the node has left because its log hangs. */
    public boolean isBlocked() {
        return blocked;
    }

    private String noSpace() {
        return settings.self() + " has no quorum because no space is left for the Raft log in "
                + settings.base().resolve("var") + "; free some space, and the node will rejoin automatically";
    }

    /** What an operator should know now. */
    public Optional<String> problem() {
        return problem;
    }

    /** Why the node has to end, if it does for this. */
    public Optional<String> failure() {
        return failed ? problem : Optional.empty();
    }

    @Override
    public void register(NodeServices services) {
        services.reportProblems(
                ProblemCode.NODE_STALLED, () -> problem().stream().toList());
    }
}
