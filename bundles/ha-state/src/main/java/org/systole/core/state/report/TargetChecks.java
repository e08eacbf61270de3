package org.systole.core.state.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.resource.Resource;
import org.systole.core.state.ClusterState;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.operation.ResourceRecord;
import org.systole.core.state.report.TargetReport.Status;

/** The failover checks of all online nodes. No decision of the cluster reads them; see decision 0055. Immutable. */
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

    /** Whether the nodes are still comparing a failure with the check on the node that runs the resource. */
    public boolean isBeingConfirmed(Finding finding) {
        return reports.get(finding.node()).status(finding.resource()).equals(Optional.of(Status.UNCONFIRMED))
                && referenceNode(finding.resource()).isPresent()
                && !reference(finding.resource()).equals(Optional.of(Status.REFERENCE_NOT_PASSED));
    }

    /** By node, then primitive. */
    public List<Finding> findings() {
        List<Finding> all = new ArrayList<>();
        reports.forEach((node, report) -> report.results().forEach((primitive, result) -> {
            Status status = result.status();
            if (status != Status.REFERENCE_PASSED
                    && status != Status.REFERENCE_NOT_PASSED
                    && !runs(state.node(node), primitive)) {
                String note = status == Status.UNCONFIRMED ? " (not known to pass on a node that runs it)" : "";
                service(primitive)
                        .ifPresent(service -> all.add(new Finding(
                                service, primitive, node, status == Status.FAILED, (result.reason() + note).strip())));
            }
        }));
        return all;
    }

    /** The top-level resource; empty if the resource is not configured. */
    public Optional<ResourceId> service(ResourceId resource) {
        Optional<Resource> found = state.view().resource(resource);
        return found.flatMap(Resource::parent).flatMap(this::service).or(() -> found.map(Resource::id));
    }
}
