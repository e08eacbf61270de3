package org.systole.policy.state;

import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.report.ClusterReport;
import org.systole.cib.report.ClusterReport.Item;
import org.systole.cib.report.ClusterReport.Place;
import org.systole.cib.report.ClusterReport.Surroundings;
import org.systole.cib.report.ReportReader;
import org.systole.cib.view.WorkerDeclarations;
import org.systole.cib.view.resource.Primitive;
import org.systole.cib.view.rule.EvaluationTime;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.SnapshotInput;
import org.systole.support.Booleans;

/**
 * Builds the report that every status display renders. The states of its resources are those that the scheduler reads.
 *
 * <p>In a Systole cluster the report also shows two things that do not matter to a plan: what an absent node may still
 * run although fencing is disabled, and the resources that declare workers.
 */
public final class ClusterReports {
    private final Element cib;
    private final Surroundings surroundings;
    private final ReportReader reader;
    private final ClusterSnapshot snapshot;
    private final Instances instances;
    private final NodeStatuses nodes;
    private final ReportedInstances reported;
    private final ReportedResources resources;

    private ClusterReports(Element cib, Surroundings surroundings, EvaluationTime time, ClusterSnapshot before) {
        this.cib = cib;
        this.surroundings = surroundings;
        this.reader = new ReportReader(cib, surroundings, time);
        boolean quorum = Booleans.isTrue(cib.attribute("have-quorum", "false"));
        this.snapshot = ClusterSnapshot.of(new SnapshotInput(cib, quorum, time.instant(), time.zone()), before);
        Set<String> unclean = snapshot.origin().systole() ? reader.uncleanNodes() : Set.of();
        Set<NodeId> absent = snapshot.reports().stream()
                .filter(node ->
                        node.drained() || unclean.contains(node.node().id().value()))
                .map(node -> node.node().id())
                .collect(Collectors.toCollection(TreeSet::new));
        this.instances = Instances.including(snapshot, absent);
        this.nodes = NodeStatuses.of(snapshot, instances);
        this.reported = new ReportedInstances(snapshot, nodes, unclean, surroundings, true);
        this.resources = new ReportedResources(snapshot, instances, nodes, reported);
    }

    /** The report of a whole {@code <cib>}, at the time that the document records. */
    public static ClusterReport of(Element cib, Surroundings surroundings) {
        return of(cib, surroundings, EvaluationTime.recordedIn(cib));
    }

    /** The report of a whole {@code <cib>}; date rules and the expiry of failures are evaluated at the given time. */
    public static ClusterReport of(Element cib, Surroundings surroundings, EvaluationTime time) {
        return new Cache().report(cib, surroundings, time);
    }

    /**
     * Builds successive reports, and parses only the parts of a document that are not the same objects as in the
     * previous one. Thread-safe: while one thread uses the parsed document, another parses its own.
     */
    public static final class Cache {
        private SoftReference<ClusterSnapshot> parsed = new SoftReference<>(null);
        private Set<String> workers = Set.of();

        /** The same result as {@link ClusterReports#of(Element, Surroundings, EvaluationTime)}. */
        public ClusterReport report(Element cib, Surroundings surroundings, EvaluationTime time) {
            Set<String> registered = WorkerDeclarations.registered(cib);
            ClusterReports reports = new ClusterReports(cib, surroundings, time, take(registered));
            ClusterReport report = reports.build();
            put(reports.snapshot, registered);
            return report;
        }

        /** The parsed configuration also depends on the workers, which the status section lists. */
        private synchronized ClusterSnapshot take(Set<String> registered) {
            ClusterSnapshot before = registered.equals(workers) ? parsed.get() : null;
            parsed.clear();
            return before;
        }

        private synchronized void put(ClusterSnapshot snapshot, Set<String> registered) {
            parsed = new SoftReference<>(snapshot);
            workers = registered;
        }
    }

    private ClusterReport build() {
        List<Item> items = new ArrayList<>();
        for (Element resource :
                cib.childOrEmpty("configuration").childOrEmpty("resources").children()) {
            item(resource).ifPresent(items::add);
        }
        instances.orphans().forEach(orphan -> items.add(reported.of(orphan)));
        return reader.read(
                items,
                nodes.nodes().stream()
                        .filter(NodeStatus::standbyOnFail)
                        .map(node -> node.id().value())
                        .collect(Collectors.toCollection(TreeSet::new)));
    }

    private Optional<Item> item(Element resource) {
        if (resource.id().isBlank() || resource.name().equals("template")) {
            return Optional.empty();
        }
        if (resource.name().equals("bundle") && snapshot.origin().hasOnlyMembers()) {
            return Optional.of(unscheduled(resource));
        }
        Optional<Item> item = instances.unit(new ResourceId(resource.id())).map(resources::item);
        if (resource.name().equals("primitive")) {
            return item.or(() -> Optional.of(unscheduled(resource)));
        }
        if (item.orElse(null) instanceof ClusterReport.Group group
                && group.members().size() < resource.children("primitive").count()) {
            return Optional.of(group.withMembers(resource.children("primitive")
                    .flatMap(member -> item(member).stream())
                    .flatMap(member -> member.instances().stream())
                    .toList()));
        }
        return item;
    }

    /** A worker's connection or a bundle, which the scheduler of a Systole cluster does not place. */
    private ClusterReport.Instance unscheduled(Element resource) {
        Primitive primitive = snapshot.configuration().unconfigured(resource);
        List<Place> places = reader
                .connectionHost(resource.id())
                .filter(host -> !ReportedResources.isDisabled(primitive))
                .map(host -> new Place(host, "Started", false, Place.Contact.ONLINE, ""))
                .stream()
                .toList();
        String agent = resource.name().equals("bundle") ? "bundle" : primitive.agent();
        return new ClusterReport.Instance(
                resource.id(),
                agent,
                resources.isManaged(primitive),
                ReportedResources.isDisabled(primitive),
                false,
                false,
                places,
                places.isEmpty() ? surroundings.notes().apply(agent) : "",
                "",
                Set.of());
    }
}
