package org.systole.policy.steps.actions;

import java.util.Optional;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.state.NodeStatus;
import org.systole.policy.state.ResourceState;
import org.systole.policy.state.Role;
import org.systole.support.Booleans;

/**
 * Whether an instance moves by live migration instead of a stop and a start (Pacemaker Explained, Migrating Resources).
 *
 * @param source where it runs
 * @param leaving whether it is being sent off right now
 * @param begun whether it was sent off already, so that only its arrival is missing
 * @param arriving whether it is being received right now
 */
public record Migration(NodeStatus source, boolean leaving, boolean begun, boolean arriving) {

    /** The migration the instance is fit for by itself; what it depends on may still be in the way. */
    static Optional<Migration> of(ResourceActions work, ClusterSnapshot snapshot) {
        if (work.stop || !work.start || !work.assignment.assigned() || work.places.isEmpty() || !able(work, snapshot)) {
            return Optional.empty();
        }
        NodeStatus source = source(work);
        ResourceState state =
                source == null ? null : work.instance.on(source.id()).orElse(null);
        boolean fit = state != null
                && (state.role() == Role.STARTED || work.instance.promotable())
                && !state.failed()
                && work.instance.notable().stream().noneMatch(ResourceState::leftover)
                && (!state.busy() || leaving(work, state))
                && source.reachable()
                && work.assignment.node().reachable()
                && work.unstoppable.none();
        return fit
                ? Optional.of(new Migration(source, leaving(work, state), state.movingTo() != null, arriving(work)))
                : Optional.empty();
    }

    /** In a cluster a node that is alone can only stop what it has, and what is promoted is not sent. */
    private static boolean carriedOut(ResourceActions work, ClusterSnapshot snapshot) {
        boolean promoted = work.places.stream()
                .flatMap(p -> work.instance.on(p.id()).stream())
                .anyMatch(t -> t.role() == Role.PROMOTED);
        return snapshot.haveQuorum()
                && !connection(work)
                && !promoted
                && (!work.instance.primitive().cloned() || sent(work, snapshot));
    }

    /** Copies that are all alike are sent one by one: of two members of a group nobody could tell whose they are. */
    private static boolean sent(ResourceActions work, ClusterSnapshot snapshot) {
        boolean single = snapshot.configuration()
                .resource(work.instance.top())
                .map(r -> r.primitives().count() == 1)
                .orElse(false);
        return single || work.instance.primitive().unique();
    }

    private static boolean able(ResourceActions work, ClusterSnapshot snapshot) {
        return (snapshot.origin().sendsEverything() || carriedOut(work, snapshot))
                && Booleans.parse(work.instance.primitive().meta("allow-migrate", ""), connection(work))
                && !work.instance.orphan();
    }

    /** Whether the source is sending it to where it should be. */
    private static boolean leaving(ResourceActions work, ResourceState state) {
        return state.busy()
                && state.pending().operation().equals("migrate_to")
                && state.pending()
                        .element()
                        .attribute("migrate_target", "")
                        .equals(work.assignment.node().id().value());
    }

    private static boolean arriving(ResourceActions work) {
        ResourceState busy = work.busyOn(work.assignment.node());
        return busy != null && busy.pending().operation().equals("migrate_from");
    }

    /** The connection to a remote node can be taken over without anybody there noticing. */
    private static boolean connection(ResourceActions work) {
        return work.instance.primitive().connection()
                && !work.instance.primitive().implied();
    }

    /** Its only place, or the one from which it is already on its way to where it should be. */
    private static NodeStatus source(ResourceActions work) {
        if (work.places.size() == 1) {
            boolean moves = work.places.get(0).index() != work.assignment.node().index();
            return moves ? work.places.get(0) : null;
        }
        return work.places.stream()
                .filter(p -> work.assignment
                        .node()
                        .id()
                        .equals(work.instance
                                .on(p.id())
                                .map(ResourceState::movingTo)
                                .orElse(null)))
                .findFirst()
                .orElse(null);
    }
}
