package org.systole.core.state.outage;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.resource.Bundle;
import org.systole.cib.view.resource.CloneSet;
import org.systole.cib.view.resource.Group;
import org.systole.cib.view.resource.Primitive;
import org.systole.cib.view.resource.Resource;
import org.systole.cib.view.resource.TargetRole;
import org.systole.core.state.ClusterState;
import org.systole.core.state.LogLevel;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.outage.OutageRules.Change;

/**
 * What must run for a service to be available: every enabled member of a group, and of a clone one instance, which is
 * promoted if the clone is promotable. A composite service needs all of its parts instead, enabled or not, and is
 * also down while one of its own instances fails and none passes.
 *
 * @param members for each enabled primitive, the ids that its instances are recorded under; empty if it is disabled
 * @param checks the ids of a composite service's own instances; empty for any other service
 */
record ServiceDefinition(
        List<List<ResourceId>> members, boolean cloned, boolean needsPromotion, List<ResourceId> checks) {
    /** The top-level resource that contains this one, and the composite services that need it. */
    static List<String> servicesOf(ClusterState state, ResourceId resource) {
        Configuration view = state.view();
        Optional<Resource> top = view.resource(resource);
        List<String> services = new ArrayList<>();
        top.filter(_ -> state.level() >= LogLevel.COMPOSITE_SERVICES)
                .ifPresent(part -> services.addAll(view.composites().needing(part.id())));
        while (top.flatMap(Resource::parent).isPresent()) {
            top = top.flatMap(Resource::parent).flatMap(view::resource);
        }
        top.ifPresent(found -> services.add(found.id().value()));
        return services;
    }

    static Set<String> composites(ClusterState state) {
        return state.level() >= LogLevel.COMPOSITE_SERVICES
                ? state.view().composites().ids()
                : Set.of();
    }

    /** Empty if that is no service: not configured, a part of another one, or a fence device. */
    static Optional<ServiceDefinition> of(ClusterState state, String service) {
        return state.view()
                .resource(new ResourceId(service))
                .filter(top -> top.parent().isEmpty() && !(top instanceof Bundle))
                .filter(top -> top.primitives().anyMatch(ServiceDefinition::hasClients))
                .map(top -> of(state, top));
    }

    private static boolean hasClients(Primitive primitive) {
        return !primitive.fencing() && !primitive.connection();
    }

    private static ServiceDefinition of(ClusterState state, Resource top) {
        Optional<CloneSet> clone = top instanceof CloneSet set ? Optional.of(set) : Optional.empty();
        int instances = clone.map(set -> set.max(state.nodes().size())).orElse(1);
        boolean ordered = clone.map(CloneSet::child).orElse(top) instanceof Group group && group.ordered();
        boolean promoted =
                clone.filter(set -> set.promotable() && set.promotedMax() > 0).isPresent();
        List<List<ResourceId>> members = new ArrayList<>();
        for (Primitive member : top.primitives().toList()) {
            if (member.targetRole() == TargetRole.STOPPED && ordered) {
                break;
            }
            if (member.targetRole() != TargetRole.STOPPED && hasClients(member)) {
                promoted &= member.targetRole() != TargetRole.UNPROMOTED;
                members.add(recordIds(member, instances));
            }
        }
        boolean wanted = instances > 0 && !state.options().stopAll();
        if (wanted && !members.isEmpty() && composites(state).contains(top.id().value())) {
            return new ServiceDefinition(
                    state.view().composites().partsOf(top.id().value()).stream()
                            .map(part -> recordIds(part, state.nodes().size()))
                            .toList(),
                    false,
                    false,
                    members.stream().flatMap(List::stream).toList());
        }
        return new ServiceDefinition(wanted ? members : List.of(), clone.isPresent(), promoted, List.of());
    }

    boolean isComposite() {
        return !checks.isEmpty();
    }

    /** Whether this change can begin an outage. A check that stops or is lost with its node says nothing. */
    boolean isEndedBy(Change change, ClusterState state) {
        return checks.contains(change.resource())
                ? change.to() == InstanceActivity.FAILED && failsItsCheck(state)
                : isServedBy(change.from()) && !isServedBy(change.to());
    }

    private boolean failsItsCheck(ClusterState state) {
        return has(state, checks, InstanceActivity.FAILED::equals) && !has(state, checks, this::isServedBy);
    }

    private static List<ResourceId> recordIds(Primitive member, int instances) {
        return member.cloned() && member.unique()
                ? IntStream.range(0, instances)
                        .mapToObj(number -> new ResourceId(member.id() + ":" + number))
                        .toList()
                : List.of(member.id());
    }

    boolean isWanted() {
        return !members.isEmpty();
    }

    boolean needs(ResourceId resource) {
        return checks.contains(resource) || members.stream().anyMatch(ids -> ids.contains(resource));
    }

    boolean isServedBy(InstanceActivity activity) {
        return activity.serves(needsPromotion);
    }

    /** The node on which the service runs; of several, that of its first member or instance. */
    Optional<NodeId> runningOn(ClusterState state) {
        Optional<NodeId> first = state.nodes().values().stream()
                .filter(node -> isWanted() && has(state, node, members.get(0), this::isServedBy))
                .filter(node -> !cloned || members.stream().allMatch(ids -> has(state, node, ids, this::isServedBy)))
                .map(NodeRecord::node)
                .findFirst();
        return first.filter(node -> members.stream()
                        .allMatch(ids -> has(state, state.node(node), ids, this::isServedBy)
                                || has(state, ids, this::isServedBy)))
                .filter(_ -> !isComposite() || !failsItsCheck(state));
    }

    /** Whether some part of it may be running without the cluster knowing. */
    boolean isUncertain(ClusterState state) {
        return members.stream()
                .anyMatch(ids -> has(
                        state,
                        ids,
                        found -> found == InstanceActivity.UNKNOWN || found == InstanceActivity.UNREACHABLE));
    }

    private static boolean has(ClusterState state, List<ResourceId> ids, Predicate<InstanceActivity> wanted) {
        return state.nodes().values().stream().anyMatch(node -> has(state, node, ids, wanted));
    }

    private static boolean has(
            ClusterState state, NodeRecord node, List<ResourceId> ids, Predicate<InstanceActivity> wanted) {
        for (ResourceId id : ids) {
            if (wanted.test(InstanceActivity.of(state, node, id))) {
                return true;
            }
        }
        return false;
    }
}
