package org.systole.policy.state;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.systole.api.model.NodeId;
import org.systole.cib.report.ClusterReport;
import org.systole.cib.report.ClusterReport.Item;
import org.systole.cib.report.ClusterReport.Place;
import org.systole.cib.report.ClusterReport.Surroundings;
import org.systole.cib.view.resource.Bundle;
import org.systole.cib.view.resource.CloneSet;
import org.systole.cib.view.resource.Resource;
import org.systole.cib.view.resource.TargetRole;
import org.systole.policy.ClusterSnapshot;

/** Translates the scheduler's groups, clones and bundles into those of a report. */
public final class ReportedResources {
    private final ClusterSnapshot snapshot;
    private final Instances instances;
    private final NodeStatuses nodes;
    private final ReportedInstances reported;
    /** The natural order of the nodes, by a lookup that is much faster than comparing their names. */
    private final Comparator<String> nodeOrder;

    ReportedResources(ClusterSnapshot snapshot, Instances instances, NodeStatuses nodes, ReportedInstances reported) {
        this.snapshot = snapshot;
        this.instances = instances;
        this.nodes = nodes;
        this.reported = reported;
        Map<String, Integer> index = new LinkedHashMap<>();
        nodes.nodes().forEach(node -> index.put(node.id().value(), node.index()));
        this.nodeOrder = Comparator.comparing(name -> index.getOrDefault(name, -1));
    }

    /**
     * The resources that a plan starts from, in the scheduler's order, and then the orphans.
     *
     * @param showPending whether operations in progress are shown
     */
    public static List<Item> of(
            ClusterSnapshot snapshot, Instances instances, NodeStatuses nodes, boolean showPending) {
        ReportedInstances reported = new ReportedInstances(snapshot, nodes, Set.of(), Surroundings.NONE, showPending);
        ReportedResources resources = new ReportedResources(snapshot, instances, nodes, reported);
        List<Item> items = new ArrayList<>();
        instances.units().forEach(unit -> items.add(resources.item(unit)));
        instances.orphans().forEach(orphan -> items.add(reported.of(orphan)));
        return items;
    }

    Item item(RuntimeResource unit) {
        if (unit instanceof RuntimeResource.Single single) {
            return reported.of(single.instance());
        }
        if (unit instanceof RuntimeResource.Clone clone) {
            return snapshot.configuration().resource(clone.id()).orElse(null) instanceof Bundle bundle
                    ? bundle(bundle, clone)
                    : cloneSet(clone);
        }
        return group(((RuntimeResource.Group) unit).group(), unit);
    }

    boolean isManaged(Resource resource) {
        return resource.managed() && !isInMaintenance(resource);
    }

    private boolean isInMaintenance(Resource resource) {
        return resource.maintenance() || snapshot.configuration().options().maintenance();
    }

    static boolean isDisabled(Resource resource) {
        return resource.targetRole() == TargetRole.STOPPED;
    }

    private ClusterReport.Group group(Resource definition, RuntimeResource unit) {
        String id = definition.id().value();
        return new ClusterReport.Group(
                id,
                unit instanceof RuntimeResource.Group ? unit.id().value().substring(id.length()) : "",
                isManaged(definition),
                isDisabled(definition),
                isInMaintenance(definition),
                unit.instances().map(reported::of).toList());
    }

    private ClusterReport.Clone cloneSet(RuntimeResource.Clone unit) {
        CloneSet clone = unit.config();
        List<ClusterReport.Group> copies = new ArrayList<>();
        for (RuntimeResource copy : unit.copies()) {
            boolean idle = copy.instances().allMatch(member -> member.active().isEmpty());
            if (!idle || !copy.instances().allMatch(Instance::orphan)) {
                copies.add(group(clone.child(), copy));
            }
        }
        TargetRole target =
                clone.meta("target-role", "").isEmpty() ? clone.child().targetRole() : clone.targetRole();
        boolean restrained = clone.promotable() && target == TargetRole.UNPROMOTED;
        return new ClusterReport.Clone(
                clone.id().value(),
                clone.child().id().value(),
                clone.child() instanceof org.systole.cib.view.resource.Group,
                clone.promotable(),
                clone.unique(),
                isManaged(clone),
                isDisabled(clone),
                isInMaintenance(clone),
                restrained,
                clone.promotable() && !restrained && target != TargetRole.STOPPED && clone.promotedMax() > 0,
                copies,
                idleNodes(unit, copies));
    }

    private SortedMap<String, String> idleNodes(RuntimeResource.Clone unit, List<ClusterReport.Group> copies) {
        // Where a constraint must allow a node first, one without a history of the clone is out of the question.
        boolean symmetric = snapshot.configuration().options().symmetric();
        Set<NodeId> probed = new TreeSet<>();
        if (!symmetric) {
            unit.instances()
                    .map(Instance::name)
                    .distinct()
                    .forEach(name -> instances.states(name).forEach(state -> probed.add(state.node())));
        }
        SortedMap<String, String> idle = new TreeMap<>(nodeOrder);
        nodes.nodes().stream()
                .filter(node -> canHostCopies(node) && (symmetric || probed.contains(node.id())))
                .forEach(node -> idle.put(node.id().value(), ""));
        unit.instances()
                .findFirst()
                .ifPresent(first -> instances.states(first.name()).stream()
                        .filter(state -> state.id().equals(first.name().value()))
                        .forEach(state -> idle.replace(state.node().value(), ReportedInstances.probeError(state))));
        // Pacemaker also lists an absent node with an unmanaged copy as stopped, which nobody can know.
        boolean pacemaker = !snapshot.origin().systole();
        copies.stream()
                .flatMap(copy -> copy.members().stream())
                .forEach(member -> member.places().stream()
                        .filter(place -> !pacemaker || member.managed() || place.contact() == Place.Contact.ONLINE)
                        .forEach(place -> idle.remove(place.node())));
        return idle;
    }

    /** The guest node of a bundle runs no clones, unless it is configured as a node. */
    private boolean canHostCopies(NodeStatus node) {
        boolean bundled = node.remote() != null && node.remote().remote().bundle();
        return !node.report().node().type().equals("ping")
                && (!bundled || snapshot.configuration().written(node.id()));
    }

    private ClusterReport.Bundle bundle(Bundle bundle, RuntimeResource.Clone unit) {
        List<ClusterReport.Bundle.Replica> replicas = new ArrayList<>();
        for (int i = 0; i < unit.copies().size(); i++) {
            replicas.add(replica(bundle.replicas().get(i), (RuntimeResource.Replica)
                    unit.copies().get(i)));
        }
        return new ClusterReport.Bundle(
                bundle.id().value(),
                bundle.replicas().stream()
                        .map(replica -> replica.container().type())
                        .findFirst()
                        .orElse(""),
                bundle.image(),
                isManaged(bundle),
                isInMaintenance(bundle),
                replicas);
    }

    private ClusterReport.Bundle.Replica replica(Bundle.Replica replica, RuntimeResource.Replica unit) {
        List<ClusterReport.Instance> members =
                unit.instances().map(reported::of).toList();
        ClusterReport.Instance container = members.get(replica.hosted().indexOf(replica.container()));
        ClusterReport.Instance shown = unit.inner() == null ? container : members.get(members.size() - 1);
        String task = shown.active() ? shown.places().get(0).task() : "";
        String address = replica.address()
                .map(primitive -> " (" + primitive.id().value().replaceFirst("^.*-ip-", "") + ")")
                .orElse("");
        return new ClusterReport.Bundle.Replica(
                new ClusterReport.Instance(
                        replica.connection().orElse(replica.container()).id() + address,
                        shown.agent(),
                        shown.managed(),
                        shown.disabled(),
                        false,
                        shown.blocked(),
                        container.places().stream()
                                .limit(1)
                                .map(host -> new Place(host.node(), shown.role(), shown.failed(), host.contact(), task))
                                .toList(),
                        shown.note(),
                        "",
                        shown.failed() ? withDisconnected(shown) : shown.flags()),
                members);
    }

    /** A replica whose container is gone has no place that could record the failure. */
    private static Set<ClusterReport.Instance.Flag> withDisconnected(ClusterReport.Instance instance) {
        Set<ClusterReport.Instance.Flag> flags = new TreeSet<>(instance.flags());
        flags.add(ClusterReport.Instance.Flag.DISCONNECTED);
        return flags;
    }
}
