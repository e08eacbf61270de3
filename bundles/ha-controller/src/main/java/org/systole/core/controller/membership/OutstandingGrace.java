package org.systole.core.controller.membership;

import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.api.model.NodeId;
import org.systole.core.controller.event.FencingMethods;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.controller.event.WaitList;
import org.systole.core.fencing.config.FencingDeviceCache;
import org.systole.core.fencing.config.FencingTimes;
import org.systole.core.model.Wait;
import org.systole.core.state.ClusterState;
import org.systole.core.state.FencingEffect;
import org.systole.core.state.Life;
import org.systole.core.state.NodeRecord;

/**
 * An isolated node judges its grace period by the last configuration that reached it. If a later one lets the
 * majority declare it down without a power cut, starts wait until that grace period is over. Every node tracks this,
 * because any may become the coordinator. One that has not seen the earlier configuration uses the replicated deadline.
 */
public final class OutstandingGrace {
    private final Knowledge known;
    private final FencingDeviceCache devices = new FencingDeviceCache();
    private final SortedMap<NodeId, Long> endsMillis = new TreeMap<>();
    private ClusterState previous = ClusterState.empty();
    private boolean hasHadQuorum;

    public OutstandingGrace(Knowledge known) {
        this.known = known;
    }

    /** Runs after each event. */
    public void update() {
        if (previous.seeded() && !known.state.resolvesLike(previous)) {
            configurationChanged();
        }
        if (known.state.graceEnds() > known.state.time() && hasMissedAConfiguration()) {
            Duration left = FencingTimes.limited(Duration.ofSeconds(known.state.graceEnds() - known.state.time()));
            known.state
                    .nodes()
                    .keySet()
                    .forEach(node -> endsMillis.merge(node, known.nowMillis + left.toMillis(), Math::max));
        }
        previous = known.state;
        hasHadQuorum |= known.quorate();
        if (!hasHadQuorum && known.state.graceEnds() <= known.state.time()) {
            endsMillis.clear(); // the replayed log shows that it was over before this process began
        }
        endsMillis.values().removeIf(end -> known.nowMillis >= end);
    }

    private boolean hasMissedAConfiguration() {
        return !previous.seeded()
                || previous.version().adminEpoch() != known.state.version().adminEpoch()
                || known.state.version().epoch() > previous.version().epoch() + 1;
    }

    private void configurationChanged() {
        Duration grace = FencingTimes.limited(previous.layout().quorumGrace());
        if (grace.isZero()) {
            return;
        }
        FencingMethods methods = new FencingMethods(previous, devices.of(previous));
        for (NodeRecord node : previous.nodes().values()) {
            if (!node.idle() && methods.needsPowerCut(node.node())) {
                long untilNoticed = 2 * node.deadtime().toMillis();
                endsMillis.merge(node.node(), known.nowMillis + untilNoticed + grace.toMillis(), Math::max);
            }
        }
    }

    public void addStartWaits(WaitList waits) {
        endsMillis.forEach((node, end) -> {
            if (isDownWithoutPowerCut(known.state.node(node))) {
                waits.addUntil(
                        end,
                        Wait.Kind.QUORUM_GRACE,
                        List.of(node),
                        "starts wait until the no-quorum-grace of " + node
                                + " is over: it may have been cut off before the fencing configuration changed");
            }
        });
    }

    private static boolean isDownWithoutPowerCut(NodeRecord node) {
        if (node.fenced()) {
            return node.fencingEffect() != FencingEffect.POWER_CUT;
        }
        return node.life() == Life.DOWN
                && node.barredBoot().isEmpty()
                && node.incarnation().filter(node::drained).isEmpty();
    }
}
