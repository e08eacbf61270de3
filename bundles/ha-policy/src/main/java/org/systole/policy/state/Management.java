package org.systole.policy.state;

import java.util.Optional;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.ClusterOptions;
import org.systole.cib.view.resource.OnFail;
import org.systole.cib.view.resource.Primitive;

/**
 * Whether the cluster may start and stop an instance (Pacemaker Explained, Resources, is-managed and maintenance;
 * Cluster Options, maintenance-mode).
 *
 * @param rule code of the rule that forbids it: NO-DEVICE, UNMANAGED, MAINTENANCE, SECRET-MISSING, TICKET or
 *     BLOCKED; empty while managed
 * @param sentence the same in words
 */
public record Management(String rule, String sentence) {
    private static final Management MANAGED = new Management("", "");

    /** Whether what happens to it is its operator's affair wherever it runs: he may have stopped it himself. */
    static boolean handsOff(Optional<Primitive> primitive, ClusterOptions options) {
        return options.maintenance()
                || primitive.map(p -> !p.managed() || p.maintenance()).orElse(false);
    }

    public static Management of(Instance instance, NodeStatuses health, ClusterOptions options) {
        if (instance.orphan() && !options.stopOrphans() && !leaves(instance, health)) {
            return new Management(
                    "UNMANAGED", instance.id() + " is no longer configured and stop-orphan-resources is false");
        }
        Management blocked = blockedBy(instance);
        if (!blocked.managed()) {
            return blocked;
        }
        Management kept = kept(instance, health, options);
        return kept.managed() && health.deviceless() ? deviceless(instance) : kept;
    }

    /** Whether it runs where nothing can run on: nobody would look after it, nor know what to stop it with. */
    private static boolean leaves(Instance instance, NodeStatuses health) {
        return instance.active().stream().anyMatch(t -> health.node(t.node()).shutdown());
    }

    /** Whether its operator, what runs too often or a lost ticket keeps the cluster from touching it. */
    private static Management kept(Instance instance, NodeStatuses health, ClusterOptions options) {
        if (options.maintenance()) {
            return new Management("MAINTENANCE", "the whole cluster is in maintenance (maintenance-mode)");
        }
        if (isConfigured(instance) && instance.primitive().maintenance()) {
            return new Management("MAINTENANCE", instance.id() + " is in maintenance");
        }
        for (ResourceState state : instance.active()) {
            if (health.node(state.node()).maintenance()) {
                return new Management("MAINTENANCE", "node " + state.node() + ", where it runs, is in maintenance");
            }
        }
        Optional<NodeId> target = health.migrationTargets(instance)
                .filter(node -> health.node(node).maintenance())
                .findFirst();
        if (target.isPresent()) {
            return new Management("MAINTENANCE", "node " + target.get() + ", to which it migrates, is in maintenance");
        }
        if (health.isAdoptedWithoutSecret(instance)) {
            return new Management(
                    "SECRET-MISSING",
                    instance.id()
                            + " was found running, and is neither monitored nor stopped until its secret is stored");
        }
        if (isSetUnmanaged(instance)) {
            return new Management("UNMANAGED", instance.id() + " is unmanaged (is-managed=false)");
        }
        Management held = held(instance); // which counts for what is managed only
        if (!held.managed()) {
            return held;
        }
        Tickets.Lack frozen = health.tickets().freezes(instance);
        return frozen == null ? MANAGED : new Management("TICKET", frozen.sentence());
    }

    /** Whether {@code is-managed} or {@code maintenance} applies to the instance. */
    static boolean isSetUnmanaged(Instance instance) {
        return isConfigured(instance)
                && (!instance.primitive().managed() || instance.primitive().maintenance());
    }

    /** The defaults do not apply to a deleted resource, but they do to a surplus instance of a clone. */
    private static boolean isConfigured(Instance instance) {
        return !instance.orphan() || !instance.top().equals(instance.id());
    }

    private static Management blockedBy(Instance instance) {
        for (ResourceState state : instance.notable()) {
            if (state.answer() == OnFail.BLOCK) {
                return new Management(
                        "BLOCKED",
                        state.failure().operation() + " of " + instance.id() + " failed on node " + state.node()
                                + " and on-fail=block prevents any further action; clean up the resource");
            }
        }
        return MANAGED;
    }

    /** Resources, multiple-active: what is active too often, or in a group with that, waits for the operator. */
    private static Management held(Instance instance) {
        Optional<ResourceId> holder = instance.holder();
        if (holder.isEmpty() && !instance.blockedByMultiplicity()) {
            return MANAGED;
        }
        return new Management(
                "BLOCKED", holder.orElse(instance.id()) + " is active on several nodes (multiple-active=block)");
    }

    /** A failed stop that may not be tried again there waits for the operator where no node can be fenced. */
    private static Management deviceless(Instance instance) {
        String sentence = "fencing is enabled (stonith-enabled), but no fence device is configured";
        boolean stuck = instance.notable().stream().anyMatch(ResourceState::unstoppable);
        return new Management(stuck ? "BLOCKED" : "NO-DEVICE", sentence);
    }

    public boolean managed() {
        return rule.isEmpty();
    }

    /** Whether monitors pause too. */
    public boolean maintenance() {
        return rule.equals("MAINTENANCE") || rule.equals("SECRET-MISSING");
    }
}
