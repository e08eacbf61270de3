package org.systole.core.controller.event;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.Colocation;
import org.systole.cib.view.Order;
import org.systole.cib.view.RemovedResources;
import org.systole.cib.view.TicketConstraint;
import org.systole.cib.view.resource.Group;
import org.systole.cib.view.resource.Resource;
import org.systole.cib.view.resource.TargetRole;
import org.systole.core.state.ClusterState;
import org.systole.core.state.operation.Known;
import org.systole.support.Booleans;

/** The primitives that must stop or be demoted for lack of a ticket, directly or through mandatory dependencies. */
final class LostTicketDependents {
    private static final Set<String> ENDING = Set.of("stop", "demote");

    private final ClusterState state;
    private final Set<String> stopped = new TreeSet<>();
    private final Set<String> demoted = new TreeSet<>();

    /** @param promoted whether only the promoted role is meant */
    private record Role(ResourceId resource, boolean promoted) {}

    private record Dependency(Role dependent, Role prerequisite) {}

    private LostTicketDependents(ClusterState state) {
        this.state = state;
    }

    static Set<String> of(ClusterState state) {
        return new LostTicketDependents(state).collect();
    }

    private Set<String> collect() {
        state.view().tickets().stream().filter(this::takesEffect).forEach(constraint -> {
            boolean demotes = constraint.lossPolicy().equalsIgnoreCase("demote")
                    && !constraint.role().isEmpty()
                    && TargetRole.of(constraint.role()) == TargetRole.PROMOTED;
            lose(new Role(constraint.resource(), demotes));
        });
        List<Dependency> open = demoted.isEmpty() ? List.of() : dependencies();
        while (open.stream().anyMatch(dependency -> isLost(dependency.prerequisite()))) {
            List<Dependency> rest = new ArrayList<>();
            for (Dependency dependency : open) {
                if (isLost(dependency.prerequisite())) {
                    lose(dependency.dependent());
                } else {
                    rest.add(dependency);
                }
            }
            open = rest;
        }
        Set<String> all = new TreeSet<>(stopped);
        state.nodes()
                .values()
                .forEach(node -> node.resources().forEach((id, record) -> {
                    String primitive = RemovedResources.primitiveId(id.value());
                    if (record.known() == Known.PROMOTED && demoted.contains(primitive)) {
                        all.add(primitive);
                    }
                }));
        return all;
    }

    private boolean takesEffect(TicketConstraint constraint) {
        return has(constraint, "granted")
                ? has(constraint, "standby")
                : !constraint.lossPolicy().equalsIgnoreCase("freeze");
    }

    private boolean has(TicketConstraint constraint, String attribute) {
        return state.tickets().children().stream()
                .anyMatch(ticket ->
                        ticket.id().equals(constraint.ticket()) && Booleans.isTrue(ticket.attribute(attribute, "")));
    }

    private List<Dependency> dependencies() {
        List<Dependency> all = new ArrayList<>();
        state.view().orders().stream()
                .filter(order -> order.kind() == Order.Kind.MANDATORY)
                .forEach(order -> order.first().forEach(first -> {
                    Role earlier = role(first, order.firstAction());
                    Role later = role(order.then(), order.thenAction());
                    if (ENDING.contains(order.firstAction()) && ENDING.contains(order.thenAction())) {
                        all.add(new Dependency(earlier, later));
                    } else if (order.symmetrical()
                            && !ENDING.contains(order.firstAction())
                            && !ENDING.contains(order.thenAction())) {
                        all.add(new Dependency(later, earlier));
                    }
                }));
        state.view().colocations().stream()
                .filter(Colocation::mandatory)
                .forEach(colocation -> all.add(new Dependency(
                        new Role(colocation.dependent(), colocation.dependentPromoted()),
                        new Role(colocation.primary(), colocation.primaryPromoted()))));
        state.view().resources().stream()
                .flatMap(Resource::all)
                .filter(Group.class::isInstance)
                .map(Resource::members)
                .forEach(members -> {
                    for (int i = 1; i < members.size(); i++) {
                        all.add(new Dependency(
                                new Role(members.get(i).id(), false),
                                new Role(members.get(i - 1).id(), false)));
                    }
                });
        return all;
    }

    private static Role role(ResourceId resource, String action) {
        return new Role(resource, action.equals("promote") || action.equals("demote"));
    }

    private void lose(Role role) {
        primitives(role).forEach(demoted::add);
        if (!role.promoted()) {
            primitives(role).forEach(stopped::add);
        }
    }

    private boolean isLost(Role role) {
        return primitives(role).anyMatch((role.promoted() ? demoted : stopped)::contains);
    }

    private Stream<String> primitives(Role role) {
        return state.view().resource(role.resource()).stream()
                .flatMap(Resource::primitives)
                .map(primitive -> primitive.id().value());
    }
}
