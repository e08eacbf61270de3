package org.systole.policy.steps.actions;

import java.util.List;
import org.systole.cib.view.Order;
import org.systole.cib.view.resource.RemoteNode;
import org.systole.policy.state.NodeStatus;
import org.systole.policy.state.RuntimeResource;

/**
 * The order inside of resources that no constraint writes down: members of groups (Pacemaker Explained, Groups),
 * containers and what runs in them (Bundles; meta attribute container).
 */
final class InnerOrder {
    private final Performers performers;
    private final List<Ordering> all;

    /** @param all is added to */
    InnerOrder(Performers performers, List<Ordering> all) {
        this.performers = performers;
        this.all = all;
    }

    /** Members of a group start one after the other and stop in reverse. */
    void of(RuntimeResource unit) {
        if (unit instanceof RuntimeResource.Group group && group.group().ordered()) {
            List<ResourceActions> members = performers.begun(group);
            ResourceActions active = members.isEmpty() || !members.get(0).active() ? null : members.get(0);
            for (int i = 1; i < members.size(); i++) {
                ResourceActions first = members.get(i - 1);
                ResourceActions then = members.get(i);
                String name = group.id().value();
                if (active != null && active != first && then.active()) {
                    // those between do not run, and their stops cannot keep the order
                    Bond bond = Bond.within(name, active, Act.START, Order.Kind.OPTIONAL);
                    bond.bind(active, then, all);
                }
                active = then.active() ? then : active;
                Bond.within(name, first, Act.START, Order.Kind.MANDATORY).bind(first, then, all);
                if (then.instance.primitive().promotable()) {
                    Bond.within(name, first, Act.PROMOTE, Order.Kind.MANDATORY).bind(first, then, all);
                }
            }
        } else if (unit instanceof RuntimeResource.Replica replica) {
            List<ResourceActions> members = performers.begun(replica);
            for (int i = 1; i < members.size(); i++) {
                ResourceActions first = members.get(i - 1);
                Bond bond = Bond.within(replica.id().value(), first, Act.START, Order.Kind.MANDATORY);
                contained(replica, members.get(i));
                // Only the container restarts what follows it; its address and its connection do not.
                boolean container = first.instance
                        == replica.hosted()
                                .filter(m -> !m.primitive().connection())
                                .reduce((a, b) -> b)
                                .orElseThrow();
                bond.bind(
                        List.of(first),
                        1,
                        members.get(i),
                        container ? Ordering.Renewal.ALWAYS : Ordering.Renewal.NEVER,
                        all);
            }
        } else if (unit instanceof RuntimeResource.Clone clones) {
            clones.copies().forEach(this::of);
        }
    }

    /** What contains a guest starts before the connection to it. */
    void guest(RemoteNode remote) {
        ResourceActions container = remote.bundle()
                ? null
                : remote.container().map(performers.works()::get).orElse(null);
        ResourceActions connection = performers.works().get(remote.connection());
        if (container != null && connection != null) {
            Bond bond = Bond.within(container.toString(), container, Act.START, Order.Kind.MANDATORY);
            bond.bind(container, connection, all);
        }
    }

    /** What runs in a guest starts anew with what contains the guest (Pacemaker Remote, Guest Nodes). */
    void inGuest(ResourceActions work) {
        NodeStatus node =
                work.atHome() ? work.assignment.node() : null; // what only comes there waits for the connection
        ResourceActions container =
                node == null || !node.guest() || node.remote().remote().bundle()
                        ? null
                        : node.remote()
                                .remote()
                                .container()
                                .map(performers.works()::get)
                                .orElse(null);
        if (container != null) {
            Event start = Event.of(container, Act.START);
            new Bond(node.id().value(), start, Act.START, Act.START, Order.Kind.MANDATORY, false, true)
                    .bind(container, work, all);
        }
    }

    /**
     * What comes to a remote node or stays there needs the connection, which it is not renewed with (Pacemaker Remote).
     */
    void onRemote(ResourceActions work) {
        NodeStatus node = work.start || work.atHome() ? work.assignment.node() : null;
        ResourceActions connection =
                node == null || node.remote() == null || node.remote().remote().bundle()
                        ? null
                        : performers.works().get(node.remote().remote().connection());
        if (connection != null) {
            Event start = Event.of(connection, Act.START);
            new Bond(node.id().value(), start, Act.START, Act.START, Order.Kind.MANDATORY, false, false)
                    .bind(List.of(connection), 1, work, Ordering.Renewal.NEVER, all);
        }
    }

    /** What is inside of a container that can be connected to needs it also beside the connection. */
    private void contained(RuntimeResource.Replica replica, ResourceActions inner) {
        boolean connected = replica.hosted()
                .filter(i -> i.primitive().connection())
                .allMatch(i -> performers.work(i).assignment.assigned());
        if (inner.instance.inside() != null && connected) {
            replica.hosted()
                    .filter(i -> !i.primitive().connection())
                    .reduce((a, b) -> b)
                    .map(performers::work)
                    .ifPresent(c -> Bond.within(replica.id().value(), c, Act.START, Order.Kind.MANDATORY)
                            .bind(c, inner, all));
        }
    }

    /** What runs inside another resource starts after that (meta attribute container). */
    void inContainer(ResourceActions work) {
        ResourceActions container = work.instance
                .primitive()
                .container()
                .map(performers.works()::get)
                .orElse(null);
        boolean grouped = container != null
                && container.instance.primitive().parent().isPresent()
                && container
                        .instance
                        .primitive()
                        .parent()
                        .equals(work.instance.primitive().parent());
        if (container != null && !grouped) {
            Bond bond = Bond.within(container.toString(), container, Act.START, Order.Kind.MANDATORY);
            bond.bind(container, work, all);
        }
    }
}
