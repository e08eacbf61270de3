package org.systole.policy.steps.actions;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.systole.api.model.ResourceId;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.state.Instance;
import org.systole.policy.state.Instances;
import org.systole.policy.state.NodeStatus;
import org.systole.policy.state.NodeStatuses;
import org.systole.policy.state.RuntimeResource;

/** What may run on a node that cannot be asked, and so waits for its fencing. */
public final class PossiblyActive {
    private static final BlockReason UNFENCED = BlockReason.unrunnable(Event.named("stonith"));

    private final ClusterSnapshot snapshot;
    private final Instances instances;

    public PossiblyActive(ClusterSnapshot snapshot, Instances instances) {
        this.snapshot = snapshot;
        this.instances = instances;
    }

    /**
     * A guest is fenced by stopping what contains it. Where that failed and may not be tried again, what waits for the
     * fencing cannot start, and what could not start does not stay either.
     */
    public void keepFromStarting(Map<ResourceId, ResourceActions> works, NodeStatuses health) {
        for (NodeStatus guest : health.uncleanGuests()) {
            ResourceActions container =
                    works.get(guest.remote().remote().container().orElseThrow());
            if (container != null && container.management.rule().equals("BLOCKED")) {
                works.values().stream().filter(w -> waits(w, guest)).forEach(w -> {
                    w.makeStartUnrunnable(UNFENCED);
                    w.requireStop(UNFENCED);
                });
            }
        }
    }

    private boolean waits(ResourceActions work, NodeStatus guest) {
        return !work.instance.primitive().connection()
                && work.instance.primitive().requires().equals("quorum")
                && mayRun(work.instance, guest);
    }

    /**
     * Whether it may run there for all that is known; what contains a guest runs in none, and in a bundle's only what
     * the bundle has for it.
     */
    public boolean mayRun(Instance instance, NodeStatus node) {
        boolean reserved =
                node.guest() && node.remote().remote().bundle() && !node.id().equals(instance.inside());
        if (reserved
                || node.guest() && !instance.primitive().meta("remote-node", "").isBlank()) {
            return false;
        }
        return !instances.probed(instance, node.id()) || !told(instance, node);
    }

    /**
     * Of copies of a group each knows for itself: what a node has said is about the copy that runs there, or else about
     * the first one that runs nowhere.
     */
    private boolean told(Instance instance, NodeStatus node) {
        Optional<RuntimeResource> top = instances.unit(instance.top());
        if (top.isEmpty()
                || !(top.get() instanceof RuntimeResource.Clone clones)
                || !(clones.copies().get(0) instanceof RuntimeResource.Group)) {
            return true;
        }
        List<RuntimeResource> copies = clones.copies();
        RuntimeResource heard = copies.stream()
                .filter(c -> runs(c, node))
                .findFirst()
                .or(() -> copies.stream()
                        .filter(c -> c.instances().allMatch(i -> i.active().isEmpty()))
                        .findFirst())
                .orElse(null);
        return heard == null || heard.instances().anyMatch(instance::equals);
    }

    private static boolean runs(RuntimeResource copy, NodeStatus node) {
        return copy.instances()
                .flatMap(i -> i.active().stream())
                .anyMatch(t -> t.node().equals(node.id()));
    }
}
