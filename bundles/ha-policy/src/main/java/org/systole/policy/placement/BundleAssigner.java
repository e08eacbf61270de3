package org.systole.policy.placement;

import org.systole.policy.state.Instance;
import org.systole.policy.state.NodeStatuses;
import org.systole.policy.state.RuntimeResource;

/**
 * Places what runs inside the containers of a bundle, once the containers have their places (Pacemaker Explained,
 * Advanced Resource Types, Bundles).
 */
final class BundleAssigner {
    private final NodeStatuses health;
    private final Assigner assigner;
    private final Assignments table;
    private final Promotion promotion;

    BundleAssigner(NodeStatuses health, Assigner assigner, Assignments table, Promotion promotion) {
        this.health = health;
        this.assigner = assigner;
        this.table = table;
        this.promotion = promotion;
    }

    /** Does so, if the clone is a bundle. */
    void inside(RuntimeResource.Clone clones) {
        boolean bundle = false;
        for (RuntimeResource copy : clones.copies()) {
            if (copy instanceof RuntimeResource.Replica replica) {
                bundle = true;
                inside(replica);
            }
        }
        if (bundle && clones.config().promotable()) {
            promotion.assign(clones, clones.copies(), assigner);
        }
    }

    /**
     * What is inside has its place in its container, and where the container has none, cannot start. Of what is on the
     * host, the first part that is missing is the reason for the others.
     */
    private void inside(RuntimeResource.Replica replica) {
        boolean anywhere = health.nodes().stream().anyMatch(n -> n.remote() == null && n.canRun());
        Instance missing = null;
        for (Instance member : replica.hosted().toList()) {
            Assignment assignment = table.assignment(member);
            boolean seated = assignment != null && assignment.assigned();
            boolean unavailable =
                    assignment != null && !seated && assignment.why().equals("node availability");
            if (anywhere && missing != null && unavailable) {
                table.put(member, Assignment.nowhere("unrunnable " + missing + " start"));
            } else if (!seated) {
                missing = missing == null ? member : missing;
            }
        }
        replica.roles().forEach(i -> assigner.assign(i, null));
    }
}
