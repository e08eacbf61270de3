package org.systole.policy.state;

import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.systole.api.model.NodeId;
import org.systole.cib.report.ClusterReport;
import org.systole.cib.report.ClusterReport.Instance.Flag;
import org.systole.cib.report.ClusterReport.Place;
import org.systole.cib.report.ClusterReport.Surroundings;
import org.systole.cib.report.OperationLine;
import org.systole.cib.view.resource.Primitive;
import org.systole.cib.view.resource.TargetRole;
import org.systole.policy.ClusterSnapshot;

/** Translates the scheduler's instances into those of a report. It does not interpret operation histories itself. */
public final class ReportedInstances {
    private static final int INVALID_PARAMETER = 2;
    private static final int NOT_INSTALLED = 5;

    private final ClusterSnapshot snapshot;
    private final NodeStatuses nodes;
    private final Set<String> unclean;
    private final Surroundings surroundings;
    private final boolean showPending;

    /**
     * Creates the translation for one snapshot.
     *
     * @param unclean nodes to show as unclean even if the scheduler does not fence them
     * @param showPending whether operations in progress are shown
     */
    ReportedInstances(
            ClusterSnapshot snapshot,
            NodeStatuses nodes,
            Set<String> unclean,
            Surroundings surroundings,
            boolean showPending) {
        this.snapshot = snapshot;
        this.nodes = nodes;
        this.unclean = unclean;
        this.surroundings = surroundings;
        this.showPending = showPending;
    }

    /** Where the instance is active, in the order of the status; sources of migrations and lost guests come last. */
    public static List<NodeStatus> nodes(Instance instance, ClusterSnapshot snapshot, NodeStatuses nodes) {
        return inOrder(instance, snapshot, nodes).stream()
                .map(state -> nodes.node(state.node()))
                .toList();
    }

    private static List<ResourceState> inOrder(Instance instance, ClusterSnapshot snapshot, NodeStatuses nodes) {
        List<ResourceState> active = instance.active();
        if (active.size() < 2) {
            return active;
        }
        List<NodeId> order = snapshot.statusOrder();
        return active.stream()
                .sorted(Comparator.comparing((ResourceState state) -> isLostGuest(nodes.node(state.node())))
                        .thenComparing(state -> active.stream().anyMatch(other -> wasSent(state, other.node())))
                        .thenComparingInt(state -> order.indexOf(state.node())))
                .toList();
    }

    private static boolean wasSent(ResourceState state, NodeId target) {
        return state.entries().stream()
                .anyMatch(entry -> entry.operation().equals("migrate_to")
                        && entry.element().attribute("migrate_target", "").equals(target.value()));
    }

    private static boolean isLostGuest(NodeStatus node) {
        return node.guest() && node.unclean() && !node.online();
    }

    ClusterReport.Instance of(Instance instance) {
        Primitive primitive = instance.primitive();
        Management management =
                Management.of(instance, nodes, snapshot.configuration().options());
        boolean blocked = management.rule().equals("BLOCKED");
        boolean unmanaged = management.maintenance()
                || management.rule().equals("UNMANAGED")
                || (blocked
                        && Management.handsOff(
                                Optional.of(primitive), snapshot.configuration().options()));
        List<Place> places = places(instance);
        return new ClusterReport.Instance(
                (primitive.anonymous() ? primitive.id() : instance.id()).value(),
                primitive.agent(),
                !unmanaged,
                ReportedResources.isDisabled(primitive) && !instance.orphan(),
                instance.orphan(),
                blocked,
                places,
                places.isEmpty() ? note(instance) : "",
                instance.active().isEmpty()
                        ? nodes.locks().of(instance).map(NodeId::value).orElse("")
                        : "",
                flags(instance, management));
    }

    private List<Place> places(Instance instance) {
        if (!instance.active().isEmpty()) {
            return inOrder(instance, snapshot, nodes).stream()
                    .map(state -> place(instance, state))
                    .toList();
        }
        // A pending stop or demotion can have replaced the only entry that said that the resource runs.
        for (ResourceState state : instance.states()) {
            if (state.ending()) {
                HistoryEntry last = state.entries().get(state.entries().size() - 1);
                String role = showPending ? pendingRole(last, "Stopped") : "Stopped";
                return List.of(new Place(state.node().value(), role, false, contact(state.node()), ""));
            }
        }
        return List.of();
    }

    private Place place(Instance instance, ResourceState state) {
        Place.Contact contact = contact(state.node());
        boolean failed = state.failed() || contact == Place.Contact.LOST_GUEST;
        String role = state.role() == Role.PROMOTED ? "Promoted" : instance.promotable() ? "Unpromoted" : "Started";
        if (showPending && !failed && state.busy()) {
            role = pendingRole(state.pending(), role);
        } else if (showPending && state.movingTo() != null && snapshot.origin().systole()) {
            role = "Migrating"; // between the two halves of a migration, it is no fault to be active on both nodes
        }
        return new Place(
                state.node().value(),
                role,
                failed,
                contact,
                showPending && state.monitoring() ? "Monitoring" : "",
                surroundings
                        .unreachable()
                        .reason(instance.id().value(), state.node().value()));
    }

    private static String pendingRole(HistoryEntry pending, String otherwise) {
        return switch (pending.operation()) {
            case "start" -> "Starting";
            case "stop" -> "Stopping";
            case "promote" -> "Promoting";
            case "demote" -> "Demoting";
            case "migrate_to", "migrate_from" -> "Migrating";
            default -> otherwise;
        };
    }

    private Place.Contact contact(NodeId id) {
        NodeStatus node = nodes.node(id);
        if (isLostGuest(node)) {
            return Place.Contact.LOST_GUEST;
        }
        if (unclean.contains(id.value()) || (node.doubtful() && !node.online() && !node.guest())) {
            return Place.Contact.UNCLEAN;
        }
        return node.online() ? Place.Contact.ONLINE : Place.Contact.OFFLINE;
    }

    private String note(Instance instance) {
        String note = surroundings.notes().apply(instance.primitive().agent());
        if (!note.isEmpty()) {
            return note;
        }
        List<ResourceState> rejected = instance.notable().stream()
                .filter(state -> !probeError(state).isEmpty())
                .toList();
        if (rejected.isEmpty()) {
            return "";
        }
        List<NodeId> order = snapshot.statusOrder();
        return probeError(Collections.min(rejected, Comparator.comparingInt(state -> order.indexOf(state.node()))));
    }

    /** The result of a probe that keeps the resource off the node, in words; empty if there is none. */
    static String probeError(ResourceState state) {
        if (state.banned().isEmpty()) {
            return "";
        }
        return state.entries().stream()
                .filter(entry -> entry.probe()
                        && !entry.element().attribute("on_node", "").isEmpty()
                        && (entry.rc() == NOT_INSTALLED || entry.rc() == INVALID_PARAMETER))
                .map(entry -> OperationLine.rcText(entry.rc()))
                .findFirst()
                .orElse("");
    }

    private Set<Flag> flags(Instance instance, Management management) {
        Set<Flag> flags = EnumSet.noneOf(Flag.class);
        if (management.rule().equals("MAINTENANCE")
                || snapshot.configuration().options().maintenance()) {
            flags.add(Flag.MAINTENANCE);
        }
        if (management.rule().equals("TICKET")) {
            flags.add(Flag.FROZEN);
        }
        if (instance.primitive().promotable() && instance.primitive().targetRole() == TargetRole.UNPROMOTED) {
            flags.add(Flag.KEPT_UNPROMOTED);
        }
        for (ResourceState state : instance.states()) {
            if (state.ignored()) {
                flags.add(Flag.FAILURE_IGNORED);
            }
        }
        if (instance.notable().stream().anyMatch(state -> nodes.cutOff(instance, state))
                || nodes.uncleanGuests().stream().anyMatch(guest -> containsActiveGuest(instance, guest))) {
            flags.add(Flag.DISCONNECTED);
        }
        return flags;
    }

    private static boolean containsActiveGuest(Instance instance, NodeStatus guest) {
        return !guest.remote().active().isEmpty()
                && guest.remote().remote().container().orElseThrow().equals(instance.id());
    }
}
