package org.systole.core.controller;

import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.core.fencing.config.FencingTimes;
import org.systole.core.state.FencingEffect;
import org.systole.core.state.Life;
import org.systole.core.state.NodeRecord;

/**
 * An isolated node judges its {@link QuorumGrace} by the last configuration that reached it. If a later one lets the
 * majority declare it down without a power cut, starts wait until that grace period is over. Every node tracks this,
 * because any may become the coordinator. One that has not seen the earlier configuration uses the replicated deadline.
 */
final class OutstandingGrace {
    private final Knowledge known;
    private final Knowledge previous;
    private final QuorumGrace previousGrace;
    private final SortedMap<NodeId, Long> endsMillis = new TreeMap<>();

    OutstandingGrace(Knowledge known) {
        this.known = known;
        this.previous = new Knowledge(known.settings, known.brain, known.incarnation);
        this.previousGrace = new QuorumGrace(previous);
    }

    /** Runs after each event. Returns whether a wait has just ended. */
    boolean update() {
        if (previous.state.seeded() && !known.state.resolvesLike(previous.state)) {
            previous.state.nodes().values().forEach(this::configurationChanged);
        }
        if (known.state.graceEnds() > known.state.time() && hasMissedAConfiguration()) {
            Duration left = FencingTimes.limited(Duration.ofSeconds(known.state.graceEnds() - known.state.time()));
            known.state
                    .nodes()
                    .keySet()
                    .forEach(node -> endsMillis.merge(node, known.nowMillis + left.toMillis(), Math::max));
        }
        previous.state = known.state;
        boolean waited = holdsStarts();
        endsMillis.values().removeIf(end -> known.nowMillis >= end);
        return waited && !holdsStarts();
    }

    private boolean hasMissedAConfiguration() {
        return !previous.state.seeded()
                || previous.state.version().adminEpoch()
                        != known.state.version().adminEpoch()
                || known.state.version().epoch() > previous.state.version().epoch() + 1;
    }

    private void configurationChanged(NodeRecord node) {
        Duration grace = FencingTimes.limited(previous.layout().quorumGrace());
        if (!grace.isZero() && !node.idle() && previousGrace.needsPowerCut(node.node())) {
            long untilNoticed = 2 * node.deadtime().toMillis();
            endsMillis.merge(node.node(), known.nowMillis + untilNoticed + grace.toMillis(), Math::max);
        }
    }

    boolean holdsStarts() {
        return !endsMillis.isEmpty() && awaited().findAny().isPresent();
    }

    List<String> problems() {
        return awaited()
                .map(node -> "starts wait until the no-quorum-grace of " + node
                        + " is over: it may have been cut off before the fencing configuration changed")
                .toList();
    }

    private Stream<NodeId> awaited() {
        return endsMillis.keySet().stream().filter(node -> isDownWithoutPowerCut(known.state.node(node)));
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
