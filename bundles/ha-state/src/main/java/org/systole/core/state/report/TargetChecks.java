package org.systole.core.state.report;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.systole.api.agent.AgentTemplate;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.resource.Primitive;
import org.systole.cib.view.resource.Resource;
import org.systole.core.state.ClusterState;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.operation.ResourceRecord;
import org.systole.core.state.report.TargetReport.Status;

/** The failover checks of all online nodes. See decision 0055. Immutable. */
public final class TargetChecks {
    private final ClusterState state;
    private final SortedMap<NodeId, TargetReport> reports = new TreeMap<>();

    /**
     * A check that did not pass on a node that does not run the resource.
     *
     * @param service the top-level resource
     * @param failed false if the check proves nothing
     */
    public record Finding(ResourceId service, ResourceId resource, NodeId node, boolean failed, String reason) {
        /** The reason for the end of a message, with a colon before it. */
        public String detail() {
            return reason.isEmpty() ? "" : ": " + reason;
        }
    }

    public TargetChecks(ClusterState state) {
        this.state = state;
        for (NodeRecord node : state.nodes().values()) {
            if (takesPart(node)) {
                reports.put(node.node(), TargetReport.decode(published(node)));
            }
        }
    }

    /** Whether the node is online and can run resources. */
    public static boolean takesPart(NodeRecord node) {
        return node.online() && !node.witness();
    }

    /** Whether a node that may take the resource over checks it. */
    public static boolean isChecked(Primitive primitive, NodeRecord node) {
        return !primitive.fencing()
                && !primitive.connection()
                && primitive.managed()
                && !primitive.maintenance()
                && primitive.checksFailover()
                && AgentTemplate.covers(node.agents(), primitive.agent());
    }

    /** The primitives that are known not to work on the node. The scheduler prefers other nodes for them. */
    public static SortedSet<ResourceId> doubted(NodeRecord node) {
        NavigableSet<ResourceId> all = new TreeSet<>(LostCarriers.of(node).keySet());
        TargetReport.decode(published(node)).with(Status.FAILED).forEach(all::add);
        return all;
    }

    /** The node's encoded report. */
    public static String published(NodeRecord node) {
        return node.attributes().getOrDefault(TargetReport.ATTRIBUTE, "");
    }

    /** The node's records of a primitive. A globally unique clone has one for each instance. */
    public static Stream<ResourceRecord> records(NodeRecord node, ResourceId primitive) {
        return Stream.concat(
                Stream.ofNullable(node.resources().get(primitive)),
                node
                        .resources()
                        .subMap(new ResourceId(primitive + ":"), new ResourceId(primitive + ";"))
                        .values()
                        .stream());
    }

    public static boolean runs(NodeRecord node, ResourceId primitive) {
        return records(node, primitive).anyMatch(ResourceRecord::runs);
    }

    /** The one node that checks a running primitive, so that the other nodes can compare their results with it. */
    public Optional<NodeId> referenceNode(ResourceId primitive) {
        return reports.keySet().stream()
                .filter(node -> runs(state.node(node), primitive))
                .findFirst();
    }

    /** What the reference node has published, if anything. */
    public Optional<Status> reference(ResourceId primitive) {
        return referenceNode(primitive).flatMap(node -> reports.get(node).status(primitive));
    }

    /** The primitives whose failure some node has yet to confirm. */
    public SortedSet<ResourceId> unconfirmed() {
        TreeSet<ResourceId> all = new TreeSet<>();
        reports.values().forEach(report -> report.with(Status.UNCONFIRMED).forEach(all::add));
        return all;
    }

    /** The nodes that have not completed the last request. */
    public SortedSet<NodeId> busy() {
        SortedSet<NodeId> nodes = new TreeSet<>();
        reports.forEach((node, report) -> {
            String requested = TargetCheckRequest.of(state.node(node)).id();
            if (!requested.isEmpty() && !requested.equals(report.answered())) {
                nodes.add(node);
            }
        });
        return nodes;
    }

    /** The nodes that have yet to probe or check some resource for the first time. */
    public SortedSet<NodeId> unchecked() {
        SortedSet<NodeId> nodes = new TreeSet<>(reports.keySet());
        nodes.removeIf(node -> reports.get(node).complete());
        return nodes;
    }

    /** How long ago the checks have passed on a node that takes part, at most. */
    public Duration maxAge(NodeId node) {
        return Duration.ofMinutes(reports.get(node).maxAgeMinutes());
    }

    /** Whether the nodes are still comparing a failure with the check on the node that runs the resource. */
    public boolean isBeingConfirmed(Finding finding) {
        return reports.get(finding.node()).status(finding.resource()).equals(Optional.of(Status.UNCONFIRMED))
                && referenceNode(finding.resource()).isPresent()
                && !reference(finding.resource()).equals(Optional.of(Status.REFERENCE_NOT_PASSED));
    }

    /** By node, then primitive. A lost carrier counts as a failed check of its address. */
    public List<Finding> findings() {
        List<Finding> all = new ArrayList<>();
        AllowedNodes allowed = AllowedNodes.at(state, state.time());
        reports.forEach((node, report) -> {
            SortedMap<ResourceId, String> carriers = LostCarriers.of(state.node(node));
            SortedSet<ResourceId> primitives = new TreeSet<>(report.results().keySet());
            primitives.addAll(carriers.keySet());
            for (ResourceId primitive : primitives) {
                Optional.ofNullable(carriers.get(primitive))
                        .filter(_ -> mayTakeOver(allowed, state.node(node), primitive))
                        .flatMap(device -> finding(node, primitive, true, "device " + device + " has no carrier"))
                        .or(() -> validation(node, primitive))
                        .ifPresent(all::add);
            }
        });
        return all;
    }

    private boolean mayTakeOver(AllowedNodes allowed, NodeRecord node, ResourceId id) {
        return state.view()
                .primitive(id)
                .filter(primitive -> allowed.takesResources(node) && allowed.allows(primitive, node))
                .isPresent();
    }

    /** The result of the agent's validation on a node that takes part, unless it has passed. */
    public Optional<Finding> validation(NodeId node, ResourceId primitive) {
        return Optional.ofNullable(reports.get(node).results().get(primitive))
                .flatMap(result -> switch (result.status()) {
                    case REFERENCE_PASSED, REFERENCE_NOT_PASSED -> Optional.empty();
                    case UNCONFIRMED ->
                        finding(
                                node,
                                primitive,
                                false,
                                result.reason() + " (not known to pass on a node that runs it)");
                    case FAILED, INCONCLUSIVE ->
                        finding(node, primitive, result.status() == Status.FAILED, result.reason());
                });
    }

    private Optional<Finding> finding(NodeId node, ResourceId primitive, boolean failed, String reason) {
        return service(primitive)
                .filter(_ -> !runs(state.node(node), primitive))
                .map(service -> new Finding(service, primitive, node, failed, reason.strip()));
    }

    /** The top-level resource; empty if the resource is not configured. */
    public Optional<ResourceId> service(ResourceId resource) {
        Optional<Resource> found = state.view().resource(resource);
        return found.flatMap(Resource::parent).flatMap(this::service).or(() -> found.map(Resource::id));
    }
}
