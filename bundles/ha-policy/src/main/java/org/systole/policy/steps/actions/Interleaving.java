package org.systole.policy.steps.actions;

import java.util.List;
import java.util.Optional;
import org.systole.api.model.NodeId;
import org.systole.cib.view.Order;
import org.systole.policy.Origin;
import org.systole.policy.state.ResourceState;
import org.systole.policy.state.RuntimeResource;

/** Orders between the copies of two clones that are on one node (Pacemaker Explained, Clones, interleave). */
final class Interleaving {
    private final Performers performers;
    private final List<Ordering> all;
    private final Origin origin;

    /** @param all is added to */
    Interleaving(Performers performers, List<Ordering> all, Origin origin) {
        this.origin = origin;
        this.performers = performers;
        this.all = all;
    }

    /** Each copy depends on the other clone's copy on its own node only; without one it cannot be active there. */
    void bind(Bond bond, RuntimeResource.Clone first, RuntimeResource.Clone then) {
        for (RuntimeResource copy : then.copies()) {
            Optional<RuntimeResource> peer = peer(first, copy);
            if (peer.isPresent()) {
                for (ResourceActions f : acting(peer.get(), bond.firstAct())) {
                    Bond own = bond.called(
                            bond.firstAct().up() && peer.get() instanceof RuntimeResource.Group
                                    ? Event.done(peer.get().id(), bond.firstAct())
                                    : Event.of(f, bond.firstAct()));
                    performers.begun(copy).forEach(w -> own.bind(f, w, all));
                }
            }
            neighbours(bond, first, copy, peer);
        }
    }

    /** The copy of the other clone that should be where this one should be. */
    private Optional<RuntimeResource> peer(RuntimeResource.Clone first, RuntimeResource copy) {
        Optional<NodeId> node = assignment(copy);
        return node.flatMap(n -> first.copies().stream()
                .filter(c -> assignment(c).equals(Optional.of(n)))
                .findFirst());
    }

    /** Takes the place of copies whose neighbour has none; returns whether there were any. */
    boolean unseat(Order order, RuntimeResource.Clone first, RuntimeResource.Clone then) {
        boolean any = false;
        for (RuntimeResource copy : then.copies()) {
            // An asymmetrical order prevents a start, but stops nothing.
            boolean affected = order.symmetrical() || !place(copy).equals(assignment(copy));
            if (affected && assignment(copy).isPresent() && peer(first, copy).isEmpty()) {
                List<ResourceActions> without = performers.begun(copy).stream()
                        .filter(ResourceActions::unseat)
                        .toList();
                without.forEach(w -> w.note(
                        "ORDER",
                        order.id(),
                        w + " needs an instance of " + first.id() + " on its node (" + order.id()
                                + "), and none will be there"));
                any |= !without.isEmpty();
            }
        }
        return any;
    }

    /** The copies that run on one node now stop in order, whatever comes after. */
    private void neighbours(
            Bond bond, RuntimeResource.Clone first, RuntimeResource then, Optional<RuntimeResource> known) {
        Optional<NodeId> node = place(then);
        boolean needed = origin.placesInterleaved() && bond.kind() == Order.Kind.MANDATORY && bond.symmetrical();
        Ordering.Renewal renewal = needed ? Ordering.Renewal.LEAVING : Ordering.Renewal.ALWAYS;
        for (RuntimeResource other : node.isPresent() ? first.copies() : List.<RuntimeResource>of()) {
            if (place(other).equals(node) && !known.equals(Optional.of(other))) {
                for (ResourceActions work : performers.begun(then)) {
                    performers.done(other).forEach(f -> bond.loose().bind(List.of(f), 1, work, renewal, all));
                }
            }
        }
    }

    private Optional<NodeId> assignment(RuntimeResource copy) {
        return copy.instances()
                .map(performers::work)
                .findFirst()
                .filter(w -> w.assignment.assigned())
                .map(w -> w.assignment.node().id());
    }

    private Optional<NodeId> place(RuntimeResource copy) {
        return copy.instances()
                .flatMap(i -> i.active().stream())
                .map(ResourceState::node)
                .findFirst();
    }

    /** Of a bundle's replica, only the resource inside is promoted or demoted. */
    private List<ResourceActions> acting(RuntimeResource copy, Act act) {
        return act == Act.PROMOTE || act == Act.DEMOTE
                ? copy.roles().map(performers::work).toList()
                : performers.done(copy);
    }
}
