package org.systole.policy.placement;

import java.util.Optional;
import org.systole.cib.view.resource.OnFail;
import org.systole.cib.view.resource.TargetRole;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.state.Instance;
import org.systole.policy.state.Instances;
import org.systole.policy.state.NodeStatus;
import org.systole.policy.state.NodeStatuses;
import org.systole.policy.state.ResourceState;

/** What should not run at all, wherever it could. */
final class Unassignable {
    private final ClusterSnapshot snapshot;
    private final Instances instances;
    private final NodeStatuses health;
    private final Causes causes;

    Unassignable(ClusterSnapshot snapshot, Instances instances, NodeStatuses health, Causes causes) {
        this.instances = instances;
        this.snapshot = snapshot;
        this.health = health;
        this.causes = causes;
    }

    /** Nowhere, if something says that it should not run at all; else null. */
    Assignment of(Instance instance) {
        if (instance.orphan()) {
            orphaned(instance);
            return Assignment.nowhere("node availability");
        }
        if (instance.primitive().targetRole() == TargetRole.STOPPED) {
            causes.note(
                    instance, null, "TARGET-ROLE", "target-role", instance.id() + " is disabled (target-role=Stopped)");
            return Assignment.nowhere("node availability");
        }
        if (snapshot.configuration().options().stopAll()) {
            causes.note(instance, null, "TARGET-ROLE", "stop-all-resources", "all resources must be stopped");
            return Assignment.nowhere("node availability");
        }
        NodeStatus leaving = health.leaving(instance).orElse(null);
        if (leaving != null) {
            causes.note(
                    instance,
                    leaving,
                    "NODE-OFFLINE",
                    leaving.id().value(),
                    "remote node " + leaving.id() + " requested a shutdown");
            return Assignment.nowhere("node availability");
        }
        // copies of an anonymous clone are one resource, and that is not to run anywhere
        boolean anonymous = instance.primitive().anonymous();
        for (ResourceState state : anonymous ? instances.states(instance.name()) : instance.notable()) {
            if (state.answer() == OnFail.STOP || health.cutOff(instance, state)) {
                causes.failed(instance, state);
                return Assignment.nowhere("node availability");
            }
        }
        boolean stopOnly = health.places(instance).size() > 1
                && instance.primitive().meta("multiple-active", "stop_start").equals("stop_only");
        if (stopOnly) {
            causes.note(
                    instance,
                    null,
                    "MULTIPLE-ACTIVE",
                    "multiple-active",
                    instance.id() + " is active on several nodes and multiple-active=stop_only");
            return Assignment.nowhere("node availability");
        }
        return null;
    }

    /** A copy of a clone that is one too many on a node that is lost stops because of the node. */
    private void orphaned(Instance instance) {
        Optional<NodeStatus> lost = instance.active().stream()
                .filter(t -> instance.primitive().anonymous())
                .map(t -> health.node(t.node()))
                .filter(NodeStatus::unclean)
                .findFirst();
        lost.ifPresent(n -> causes.note(instance, n, n.unavailable(), n.id().value(), n.unavailableSentence()));
        if (lost.isEmpty()) {
            causes.note(instance, null, "ORPHAN", instance.id().value(), instance.id() + " is no longer configured");
        }
    }
}
