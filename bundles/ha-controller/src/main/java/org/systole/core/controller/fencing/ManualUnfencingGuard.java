package org.systole.core.controller.fencing;

import java.util.Optional;
import org.systole.api.model.NodeId;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.model.Incarnation;
import org.systole.core.request.Verb;
import org.systole.core.state.FencingEffect;
import org.systole.core.state.FencingOrder;
import org.systole.core.state.NodeRecord;

/** Refuses an operator's request to unfence a node that may still run what other nodes have taken over. */
public final class ManualUnfencingGuard {
    private final Knowledge known;
    private final FabricFencedNodes fenced;

    public ManualUnfencingGuard(Knowledge known) {
        this.known = known;
        this.fenced = new FabricFencedNodes(known);
    }

    /** The reason why the request is refused, or empty if it may be executed. */
    public Optional<String> refusal(Verb.Fence request) {
        NodeRecord node = known.state.nodes().get(request.node());
        if (node == null || !request.how().equals(FencingOrder.ON)) {
            return Optional.empty();
        }
        NodeId name = node.node();
        Optional<Incarnation> present = Optional.ofNullable(known.view.members().get(name));
        if (present.map(Incarnation::boot).filter(node.barredBoot()::equals).isPresent()) {
            return Optional.of(name + " was fenced and has not rebooted since, so it may still use what other nodes"
                    + " have taken over; reboot it before it is unfenced");
        }
        boolean fabric = node.fencingEffect() == FencingEffect.ACCESS_CUT
                || node.fencingEffect() == FencingEffect.UNDECLARED
                || fenced.hasFabricDevice(name);
        if (request.rebooted() || !fabric) {
            return Optional.empty();
        }
        if (node.online()) {
            boolean unsafe = !node.attributes().containsKey(NodeRecord.UNFENCED)
                    && Unfencing.mayStillUseStorage(known.state, node);
            return unsafe
                    ? Optional.of(name + " may still run a resource that another node has taken over; retry when its"
                            + " probes have finished and no resource is active on two nodes")
                    : Optional.empty();
        }
        boolean seenInNewBoot =
                present.filter(now -> fenced.isSameMachine(node, now)).isPresent();
        return seenInNewBoot || !fenced.mayStillRun(node)
                ? Optional.empty()
                : Optional.of(name + " may still use what other nodes have taken over: its fencing may have left"
                        + " it running, and the cluster has not seen it reboot. Reboot it or power it off, then run:"
                        + " systole fence on " + name + " --rebooted");
    }
}
