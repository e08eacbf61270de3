package org.systole.policy.steps.actions;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.Order;
import org.systole.cib.view.resource.Bundle;
import org.systole.cib.view.resource.Resource;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.state.Instances;
import org.systole.policy.state.RuntimeResource;
import org.systole.policy.steps.actions.Ordering.Renewal;

/**
 * Takes orders between resources apart into relations between instances (Pacemaker Explained, Resource Constraints,
 * "Specifying the Order"; Groups; Clones, interleave).
 */
public final class Orderings {
    private final Configuration configuration;
    private final List<Order> orders;
    private final Instances instances;
    private final Performers performers;
    private final Interleaving interleaving;
    private final List<Ordering> all = new ArrayList<>();
    private final List<WholeOrder> wholes = new ArrayList<>();

    private Orderings(ClusterSnapshot snapshot, Instances instances, Performers performers) {
        this.configuration = snapshot.configuration();
        this.instances = instances;
        this.orders = configuration.orders();
        this.performers = performers;
        this.interleaving = new Interleaving(performers, all, snapshot.origin());
    }

    public static Orderings of(ClusterSnapshot snapshot, Instances instances, Map<ResourceId, ResourceActions> works) {
        Configuration configuration = snapshot.configuration();
        Performers performers = new Performers(works);
        Orderings relations = new Orderings(snapshot, instances, performers);
        while (relations.unseat()) {
            // what lost its place may cost others theirs
        }
        InnerOrder inner = new InnerOrder(performers, relations.all);
        instances.units().forEach(inner::of);
        configuration.remotes().forEach(inner::guest);
        works.values().forEach(inner::inContainer);
        if (!configuration.remotes().isEmpty()) {
            works.values().forEach(inner::inGuest);
            works.values().forEach(inner::onRemote);
        }
        relations.orders.forEach(relations::order);
        return relations;
    }

    public List<Ordering> all() {
        return List.copyOf(all);
    }

    /** The orders between resources as wholes. */
    public List<WholeOrder> wholes() {
        return List.copyOf(wholes);
    }

    private void order(Order order) {
        Act firstAct = Act.of(order.firstAction());
        Act thenAct = Act.of(order.thenAction());
        // "A stops before B stops" says, symmetrical as it is, "B starts before A starts"
        if (order.symmetrical()
                && !firstAct.up()
                && !thenAct.up()
                && order.first().size() == 1) {
            expand(
                    order,
                    List.of(order.then()),
                    thenAct.opposite(),
                    order.first().get(0),
                    firstAct.opposite());
        } else {
            expand(order, order.first(), firstAct, order.then(), thenAct);
        }
    }

    private void expand(Order written, List<ResourceId> firsts, Act firstAct, ResourceId then, Act thenAct) {
        List<RuntimeResource> first =
                firsts.stream().flatMap(f -> unit(f).stream()).toList();
        Optional<RuntimeResource> last = unit(then);
        if (first.isEmpty() || last.isEmpty()) {
            return;
        }
        boolean anyOf = anyOf(written);
        boolean some = anyOf || some(written, first.get(0));
        Order order = some ? Orders.ofSome(written) : written;
        Bond bond = Bond.of(order, firstAct, thenAct, event(first.get(0), firstAct));
        String gate = "";
        boolean neighbours = false;
        if (anyOf) {
            gate = "one-or-more:" + (order.set().isEmpty() ? order.id() : order.set());
            List<ResourceActions> any =
                    first.stream().flatMap(u -> performers.done(u).stream()).toList();
            enough(bond.called(Event.named(gate)), any, 1, last.get());
        } else if (some) {
            gate = "clone-one-or-more:" + order.id();
            RuntimeResource.Clone clones = (RuntimeResource.Clone) first.get(0);
            enough(
                    bond.called(Event.named(gate)),
                    performers.done(clones),
                    Math.max(1, clones.config().min()),
                    last.get());
        } else if (first.get(0) instanceof RuntimeResource.Clone a
                && last.get() instanceof RuntimeResource.Clone b
                && b.config().interleave()) {
            interleaving.bind(bond, a, b);
            neighbours = true;
        } else {
            plain(bond, first.get(0), last.get());
        }
        boolean binding = order.kind() == Order.Kind.MANDATORY;
        wholes.add(
                new WholeOrder(first, firstAct, last.get(), thenAct, binding, order.symmetrical(), gate, neighbours));
    }

    private void enough(Bond bond, List<ResourceActions> any, int needed, RuntimeResource then) {
        performers.begun(then).forEach(w -> bond.bind(any, needed, w, Renewal.NEVER, all));
    }

    private static boolean anyOf(Order order) {
        return !order.set().isEmpty() || order.first().size() > 1;
    }

    /**
     * Whether some copies are enough, wherever they run, and nothing is renewed with them. {@code clone-min} says
     * nothing about resource sets.
     */
    private boolean some(Order order, RuntimeResource first) {
        return first instanceof RuntimeResource.Clone clones
                && (!order.requireAll() || clones.config().min() > 0 && !order.ofSets());
    }

    /** A group or clone as a whole is not started but running; one with notifications is waited for until these end. */
    private static Event event(RuntimeResource first, Act act) {
        boolean tells =
                first instanceof RuntimeResource.Clone clones && clones.config().notifies();
        if (first instanceof RuntimeResource.Single) {
            return Event.of(first.id(), act);
        }
        return tells ? new Event(first.id().value(), Event.What.NOTIFIED) : Event.done(first.id(), act);
    }

    private void plain(Bond bond, RuntimeResource first, RuntimeResource then) {
        List<RuntimeResource> parts = then instanceof RuntimeResource.Clone several ? several.copies() : List.of(then);
        for (RuntimeResource part : parts) {
            plain(bond, first, then, part);
        }
    }

    private void plain(Bond bond, RuntimeResource first, RuntimeResource then, RuntimeResource part) {
        List<ResourceActions> later = performers.begun(part);
        for (ResourceActions w : later) {
            boolean leads = leads(w, later, part, bond.thenAct());
            if (first instanceof RuntimeResource.Clone clones) {
                boolean nearby = !(then instanceof RuntimeResource.Clone
                        || bundle(clones)); // what is in a container is on no node
                Renewal renewal = nearby ? Renewal.NEARBY : Renewal.ALWAYS;
                (leads ? bond : bond.loose()).bind(performers.done(clones), 1, w, renewal, all);
            } else {
                after(leads ? bond : bond.loose(), first, w);
            }
        }
    }

    /**
     * Whether the order binds the part's member itself. What happens to the first member of a group that runs happens
     * to those after it by themselves; what comes with the container of a bundle does so too, or like its address needs
     * no order.
     */
    private boolean leads(ResourceActions member, List<ResourceActions> members, RuntimeResource part, Act act) {
        if (part instanceof RuntimeResource.Replica && (act == Act.START || act == Act.STOP)) {
            return configuration.resource(member.instance.top()).orElse(null) instanceof Bundle bundle
                    && bundle.container(member.instance.id());
        }
        return !(part instanceof RuntimeResource.Group b && b.group().ordered())
                || members.stream().takeWhile(m -> m != member).noneMatch(ResourceActions::active);
    }

    private static boolean bundle(RuntimeResource.Clone clones) {
        return clones.copies().stream().anyMatch(RuntimeResource.Replica.class::isInstance);
    }

    /** The last member of a group stands for it. */
    private void after(Bond bond, RuntimeResource first, ResourceActions then) {
        List<ResourceActions> earlier = performers.done(first);
        for (ResourceActions f : earlier) {
            boolean last = f == earlier.get(earlier.size() - 1);
            boolean stands = last
                    || !(first instanceof RuntimeResource.Group b && b.group().ordered());
            (stands ? bond : bond.loose()).bind(f, then, all);
        }
    }

    /** The unit of that id; what is inside a clone is stood for by the clone. */
    private Optional<RuntimeResource> unit(ResourceId id) {
        Optional<RuntimeResource> found = instances.unit(id);
        return found.isPresent()
                ? found
                : configuration.resource(id).flatMap(Resource::parent).flatMap(this::unit);
    }

    /** Takes the place of copies whose neighbour has none; returns whether there were any. */
    private boolean unseat() {
        boolean any = false;
        for (Order order : orders) {
            Optional<RuntimeResource> first =
                    order.first().size() == 1 ? unit(order.first().get(0)) : Optional.empty();
            Optional<RuntimeResource> then = unit(order.then());
            boolean starts = Act.of(order.firstAction()) == Act.START && Act.of(order.thenAction()) == Act.START;
            boolean binding = order.kind() == Order.Kind.MANDATORY && starts;
            if (binding
                    && first.orElse(null) instanceof RuntimeResource.Clone a
                    && then.orElse(null) instanceof RuntimeResource.Clone b
                    && b.config().interleave()
                    && !some(order, a)) {
                any |= interleaving.unseat(order, a, b);
            }
        }
        return any;
    }
}
