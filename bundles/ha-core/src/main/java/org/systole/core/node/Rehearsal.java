package org.systole.core.node;

import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.model.NodeId;
import org.systole.core.console.Patience;
import org.systole.core.controller.forecast.Forecaster;
import org.systole.core.controller.forecast.Scenario;
import org.systole.core.host.Processors;
import org.systole.core.node.service.BackgroundTask;
import org.systole.core.node.service.NodeServices;
import org.systole.core.node.snapshot.NodeSnapshot;
import org.systole.core.state.Life;
import org.systole.core.state.NodeRecord;

/**
 * Plans, while the cluster is calm, what would be done if another node were lost, and throws the plans away. A JVM runs
 * code many times slower the first times: whichever node has to decide when a node dies has done so before.
 *
 * <p>Runs in the background with a policy of its own, sees only snapshots, and changes nothing.
 */
final class Rehearsal implements NodeServices.Service {
    private static final Logger log = LoggerFactory.getLogger(Rehearsal.class);
    private static final Duration LOOK_EVERY = Duration.ofMillis(250);

    /** After so many losses the code is as quick as it gets. */
    private static final int ENOUGH = 8;

    /** The same as a sum of what was planned: each plan for many resources runs the code many times. */
    private static final int ENOUGH_RESOURCES = 400;

    private static final int PLANS_PER_LOOK = 2;

    /** Looks without news before the first plan: a cluster that starts needs its processors for that. */
    private static final int CALM_LOOKS = 3;

    private final Supplier<NodeSnapshot> now;
    private final Patience patience;
    private Map<NodeId, NodeRecord> before;
    private int calmLooks;
    private int plans;
    private int resources;

    Rehearsal(Supplier<NodeSnapshot> now) {
        this(now, Processors.local()::isBusy);
    }

    Rehearsal(Supplier<NodeSnapshot> now, BooleanSupplier machineBusy) {
        this.now = now;
        this.patience = new Patience(CALM_LOOKS, machineBusy);
    }

    /** Rehearses if nothing happened in the last looks. Returns false when done, or without a node to lose. */
    boolean look() {
        NodeSnapshot snapshot = now.get();
        boolean coming = snapshot.view().members().keySet().stream()
                .anyMatch(member -> snapshot.state().node(member).life() == Life.UNSEEN);
        boolean idle = snapshot.state().nodes().equals(before) && !snapshot.hasPendingOperations();
        calmLooks = snapshot.quorate() && !coming && idle ? calmLooks + 1 : 0;
        before = snapshot.state().nodes();
        // Before the first plan, a pause on a busy machine may be only a gap in the cluster's start.
        boolean due = plans == 0 ? patience.isOver(calmLooks) : calmLooks >= CALM_LOOKS;
        try {
            if (due && !isEnough()) {
                rehearse(snapshot);
            }
        } catch (RuntimeException e) {
            // What fails here fails in the controller too when it comes to it, and is better known before.
            log.warn("SY-1304 The warm-up simulation of a node loss failed.", e);
            plans = ENOUGH;
        }
        return !isEnough() && snapshot.view().members().size() > 1;
    }

    private boolean isEnough() {
        return plans >= ENOUGH || resources >= ENOUGH_RESOURCES;
    }

    private void rehearse(NodeSnapshot snapshot) {
        List<NodeId> others = snapshot.view().members().keySet().stream()
                .filter(n ->
                        !n.equals(snapshot.self()) && snapshot.state().node(n).online())
                .toList();
        if (others.isEmpty()) {
            return;
        }

        Iterator<NodeId> turn = others.iterator();
        for (int plan = 0; plan < PLANS_PER_LOOK && !isEnough(); plan++) {
            turn = turn.hasNext() ? turn : others.iterator();
            new Forecaster(snapshot.state(), snapshot.view(), snapshot.time()).of(Scenario.NOTHING.losing(turn.next()));
            plans++;
            resources += (int) snapshot.state().view().resources().stream()
                    .flatMap(resource -> resource.primitives())
                    .count();
        }
    }

    /** How many losses were planned for so far. */
    int plans() {
        return plans;
    }

    @Override
    public void register(NodeServices services) {
        BackgroundTask task = services.repeatWhile("systole-rehearsal", LOOK_EVERY, this::look);
        services.onReplaced(() -> now.get().view(), task::request);
    }
}
