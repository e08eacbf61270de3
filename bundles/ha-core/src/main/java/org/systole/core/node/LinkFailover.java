package org.systole.core.node;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.resource.OnFail;
import org.systole.cib.view.resource.Primitive;
import org.systole.cib.view.resource.Resource;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.report.AllowedNodes;
import org.systole.core.state.report.LostCarriers;
import org.systole.policy.state.FailCounts;

/**
 * Decides whether an address must leave this node because of its link, and when the failures that this caused are
 * cleared; see decision 0049. It has no clock and does no I/O. Thread-safe.
 */
final class LinkFailover {
    /** The node attribute that lists the address resources for which the node has no working link. */
    static final String ATTRIBUTE = LostCarriers.DEAD_LINKS;

    /** Longer than the renegotiation of a link, and than the nodes need to report a switch that is gone. */
    static final Duration BRIEF = Duration.ofSeconds(5);

    /** Longer than the time between the first and the last port of a switch that returns. */
    static final Duration SETTLED = Duration.ofSeconds(30);

    /** A monitor can fail this long before a poll notices the loss. */
    private static final long NOTICE_SECONDS = 2;

    private final NodeId self;

    // All times are those of View.time.
    private final Map<ResourceId, Duration> checkedSince = new HashMap<>();
    private final Map<ResourceId, Duration> reportedSince = new HashMap<>();
    private final Map<NodeId, Duration> lastOffline = new HashMap<>();
    private final Map<NodeLink, Duration> lastDead = new HashMap<>();
    private final Map<ResourceId, Loss> losses = new HashMap<>();
    private Optional<View> latest = Optional.empty();

    private record NodeLink(NodeId node, ResourceId resource) {}

    private record Loss(long firstClusterSecond, Duration lastSeen) {}

    /**
     * The cluster at one moment.
     *
     * @param checked the address resources whose links this node checks
     * @param dead those of them that have no working link here
     * @param time of a monotonic clock
     * @param clusterSecond the time with which failures are recorded
     */
    record View(
            Configuration configuration,
            AllowedNodes allowed,
            SortedMap<NodeId, NodeRecord> nodes,
            boolean quorate,
            Set<ResourceId> checked,
            Set<ResourceId> dead,
            Duration time,
            long clusterSecond) {}

    LinkFailover(NodeId self) {
        this.self = self;
    }

    static String encode(Collection<ResourceId> dead) {
        return dead.stream().map(ResourceId::value).sorted().collect(Collectors.joining(" "));
    }

    /** The resource of the configuration to which an instance belongs. */
    static ResourceId primitiveOf(ResourceId instance) {
        return new ResourceId(instance.value().replaceFirst(":\\d+$", ""));
    }

    /** Takes a new view, and returns the resources whose failures on this node are to be cleared now. */
    synchronized List<ResourceId> update(View view) {
        latest = Optional.of(view);
        checkedSince.keySet().retainAll(view.checked());
        view.checked().forEach(resource -> checkedSince.putIfAbsent(resource, view.time()));
        lastOffline.values().removeIf(time -> hasPassed(view, time, SETTLED));
        lastDead.values().removeIf(time -> hasPassed(view, time, SETTLED));
        for (NodeRecord node : view.nodes().values()) {
            if (!node.online()) {
                lastOffline.put(node.node(), view.time());
            }
            LostCarriers.deadLinks(node)
                    .forEach(resource -> lastDead.put(new NodeLink(node.node(), resource), view.time()));
        }
        // Once this node's report is in the Raft log, the other nodes have had their chance to report as well.
        SortedSet<ResourceId> reported =
                view.quorate() ? LostCarriers.deadLinks(view.nodes().get(self)) : new TreeSet<>();
        reported.retainAll(view.dead());
        reportedSince.keySet().retainAll(reported);
        reported.forEach(resource -> reportedSince.putIfAbsent(resource, view.time()));
        return endLosses(view);
    }

    private List<ResourceId> endLosses(View view) {
        for (ResourceId resource : view.dead()) {
            losses.merge(
                    resource,
                    new Loss(view.clusterSecond(), view.time()),
                    (first, now) -> new Loss(first.firstClusterSecond(), now.lastSeen()));
        }
        List<ResourceId> cleared = new ArrayList<>();
        for (ResourceId resource : new TreeSet<>(losses.keySet())) {
            Loss loss = losses.get(resource);
            if (view.quorate() && hasPassed(view, loss.lastSeen(), SETTLED)) {
                losses.remove(resource);
                if (mayClear(view, resource, loss)) {
                    cleared.add(resource);
                }
            }
        }
        return cleared;
    }

    /** A failed stop leaves the resource possibly active, so it is never cleared. */
    private boolean mayClear(View view, ResourceId resource, Loss loss) {
        NodeRecord node = view.nodes().get(self);
        FailCounts failures = FailCounts.of(node.attributes(), resource.value(), true);
        return failures.count() > 0
                && failures.last() >= loss.firstClusterSecond() - NOTICE_SECONDS
                && node.resources().entrySet().stream()
                        .filter(entry -> primitiveOf(entry.getKey()).equals(resource))
                        .allMatch(entry -> entry.getValue().certainlyInactive())
                && view.configuration()
                        .primitive(resource)
                        .filter(LinkFailover::restartsOnFailure)
                        .isPresent();
    }

    private static boolean restartsOnFailure(Primitive primitive) {
        return Stream.concat(primitive.recurring().stream(), Stream.of(primitive.operation("start", Duration.ZERO)))
                .allMatch(operation -> operation.onFail() == OnFail.RESTART);
    }

    /** The node for whose sake the running resource fails here. */
    synchronized Optional<NodeId> targetOfRunning(ResourceId resource) {
        return latest.filter(view ->
                        reportedSince.containsKey(resource) && hasPassed(view, reportedSince.get(resource), BRIEF))
                .flatMap(view -> target(view, resource, SETTLED));
    }

    /** The node for whose sake the resource does not start here. Nothing runs yet, so there is less reason to wait. */
    synchronized Optional<NodeId> targetOfStart(ResourceId resource) {
        return latest.filter(view -> view.quorate() && view.dead().contains(resource))
                .flatMap(view -> target(view, resource, BRIEF));
    }

    private Optional<NodeId> target(View view, ResourceId resource, Duration upFor) {
        Optional<Primitive> primitive = view.configuration().primitive(resource).filter(Resource::managed);
        if (primitive.isEmpty() || !hasPassed(view, checkedSince.getOrDefault(resource, view.time()), upFor)) {
            return Optional.empty();
        }
        return view.nodes().values().stream()
                .filter(node -> !node.node().equals(self) && mayRun(view, primitive.get(), node))
                .map(NodeRecord::node)
                .filter(node -> Stream.concat(
                                Stream.ofNullable(lastOffline.get(node)),
                                Stream.ofNullable(lastDead.get(new NodeLink(node, resource))))
                        .allMatch(time -> hasPassed(view, time, upFor)))
                .findFirst();
    }

    private static boolean mayRun(View view, Primitive primitive, NodeRecord node) {
        return node.online()
                && !node.witness()
                && !node.draining()
                && view.allowed().allowsIfEnabled(primitive, node)
                && view.allowed().takesResources(node)
                && primitive
                        .parent()
                        .flatMap(view.configuration()::resource)
                        .orElse(primitive)
                        .primitives()
                        .noneMatch(member -> FailCounts.of(
                                        node.attributes(), member.id().value(), member.anonymous())
                                .bans(member));
    }

    private static boolean hasPassed(View view, Duration since, Duration span) {
        return view.time().minus(since).compareTo(span) >= 0;
    }
}
