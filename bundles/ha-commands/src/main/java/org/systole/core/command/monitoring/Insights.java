package org.systole.core.command.monitoring;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.systole.cib.Element;
import org.systole.cib.access.Access;
import org.systole.cib.report.ClusterReport;
import org.systole.cib.report.ClusterReport.Clone;
import org.systole.cib.report.ClusterReport.Instance;
import org.systole.cib.report.ClusterReport.Item;
import org.systole.cib.report.ClusterReport.Place;
import org.systole.cib.report.OperationLine;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.session.ResourceTree;
import org.systole.core.command.session.Session;
import org.systole.core.console.ClusterView;
import org.systole.core.console.Insight.Cause;
import org.systole.core.console.Insight.Constraint;
import org.systole.core.console.Insight.Evidence;
import org.systole.core.console.Insight.Operation;
import org.systole.core.console.Insight.Overview;
import org.systole.core.console.Insight.Presence;
import org.systole.core.console.Insight.Story;
import org.systole.core.controller.fencing.FencingReport;
import org.systole.core.state.DrillVerdict;
import org.systole.policy.Plan;

/** What a snapshot tells beyond the view: the same that {@code systole status} and {@code systole why} print. */
public final class Insights {

    private final Snapshot snapshot;
    private final Session.Forecast forecast;
    private final ClusterReport report;

    /** @param forecast makes the plans that the snapshot does not have */
    public Insights(Snapshot snapshot, Session.Forecast forecast) {
        this.snapshot = snapshot;
        this.forecast = forecast;
        this.report = snapshot.report();
    }

    /** @param taken milliseconds since the epoch */
    public Overview overview(long taken) {
        ClusterView view = Views.of(snapshot, taken);
        Whereabouts whereabouts = new Whereabouts(report, List.of());
        SortedMap<String, SortedMap<String, Presence>> places = new TreeMap<>();
        for (Item item : report.resources()) {
            Map<String, List<Instance>> byId = item.instances().stream()
                    .collect(Collectors.groupingBy(Instance::id, LinkedHashMap::new, Collectors.toList()));
            byId.forEach((id, instances) -> places.put(id, presences(instances, 1, whereabouts)));
            int whole = item instanceof Clone clone
                    ? clone.copies().stream()
                            .mapToInt(c -> c.members().size())
                            .max()
                            .orElse(0)
                    : item.instances().size();
            places.put(item.id(), presences(item.instances(), whole, whereabouts));
            if (item instanceof Clone clone && clone.ofGroup()) {
                places.put(clone.child(), places.get(item.id()));
            }
        }
        boolean open = !Access.inForce(snapshot.cib());
        return new Overview(view, open, places, needsFenceDevice(view));
    }

    private boolean needsFenceDevice(ClusterView view) {
        if (view.nodes().size() < 2
                || view.resources().stream()
                        .anyMatch(resource -> resource.agent().startsWith("stonith:"))) {
            return false;
        }
        FencingReport fencing = snapshot.status().readiness().fencingReport();
        return fencing.enabled() && fencing.nodes().stream().noneMatch(FencingReport.Target::verified);
    }

    private static SortedMap<String, Presence> presences(List<Instance> instances, int all, Whereabouts whereabouts) {
        Map<String, List<Instance>> there = new HashMap<>();
        instances.forEach(i -> i.places()
                .forEach(p ->
                        there.computeIfAbsent(p.node(), k -> new ArrayList<>()).add(i)));
        SortedMap<String, Presence> out = new TreeMap<>();
        there.forEach((node, here) -> {
            List<Place> places = here.stream()
                    .flatMap(i -> i.places().stream())
                    .filter(p -> p.node().equals(node))
                    .toList();
            // What changes is told before what has settled.
            String role = places.stream()
                    .map(Place::role)
                    .min(Comparator.comparing(r -> !r.endsWith("ing")))
                    .orElseThrow();
            out.put(
                    node,
                    new Presence(
                            role,
                            places.size(),
                            all,
                            places.stream().anyMatch(Place::failed),
                            places.stream().anyMatch(Place::unclean),
                            places.stream().anyMatch(p -> p.unreachable().isPresent()),
                            whereabouts.since(here, node).orElse(0L)));
        });
        return out;
    }

    private Snapshot planned() {
        return snapshot.plan().isPresent() ? snapshot : snapshot.withPlan(forecast.plan(snapshot));
    }

    /** See {@link org.systole.core.console.Insight#causes}. */
    public SortedMap<String, Cause> causes() {
        Whereabouts whereabouts =
                new Whereabouts(report, planned().plan().orElseThrow().reasons());
        SortedMap<String, Cause> out = new TreeMap<>();
        for (Item item : report.resources()) {
            node(item).flatMap(n -> whereabouts.why(item, n)).ifPresent(r -> out.put(item.id(), cause(r)));
        }
        return out;
    }

    /** The node that the whole of it runs on; empty if it is nowhere or on several. */
    private static Optional<String> node(Item item) {
        List<String> nodes = item.nodes();
        return nodes.size() == 1 && !(item instanceof Clone) ? Optional.of(nodes.get(0)) : Optional.empty();
    }

    private static Cause cause(Plan.Reason r) {
        return new Cause(r.resource().value(), r.node(), r.rule(), r.object(), r.score(), r.sentence());
    }

    /** See {@link org.systole.core.console.Insight#story}. */
    public Story story(String id) {
        List<Element> path = new ResourceTree(snapshot.cib())
                .anyPath(id)
                .orElseThrow(() -> new IllegalArgumentException("There is no resource '" + id + "'."));
        Set<String> names = ResourceTree.relatives(path);
        List<Cause> causes = planned().plan().orElseThrow().reasons().stream()
                .filter(r ->
                        names.contains(ResourceTree.primitiveId(r.resource().value())))
                .map(Insights::cause)
                .distinct()
                .toList();
        List<Evidence> evidence = snapshot.status().evidence(id).stream()
                .map(link -> new Evidence(
                        link.node(), link.name(), link.verdict().key(), link.text(), EvidenceText.age(link)))
                .toList();
        Optional<DrillVerdict> lastDrill = Optional.ofNullable(
                snapshot.outages().drills().get(path.getFirst().id()));
        return new Story(id, operations(names), causes, constraints(names), evidence, lastDrill);
    }

    private List<Operation> operations(Set<String> names) {
        return report.nodes().stream()
                .flatMap(n -> n.history().stream()
                        .filter(h -> names.contains(ResourceTree.primitiveId(h.resource())))
                        .flatMap(h -> h.operations().stream().map(o -> operation(n.name(), h.resource(), o))))
                .sorted(Comparator.comparing(Operation::at).reversed())
                .toList();
    }

    private static Operation operation(String node, String resource, OperationLine o) {
        return new Operation(
                resource,
                node,
                o.probe() ? "probe" : o.task(),
                o.interval(),
                o.status() == 0 ? o.rcText() : o.statusText(),
                o.failed(),
                o.reason(),
                o.at(),
                o.tookMillis());
    }

    private List<Constraint> constraints(Set<String> names) {
        return snapshot.cib().childOrEmpty("configuration").childOrEmpty("constraints").children().stream()
                .filter(c -> mentions(c, names))
                .map(c -> new Constraint(
                        c.id(),
                        c.name().replace("rsc_", ""),
                        c.toString().strip(),
                        report.leftovers().contains(c.id())))
                .toList();
    }

    private static boolean mentions(Element constraint, Set<String> names) {
        return names.contains(constraint.attribute("rsc", ""))
                || names.contains(constraint.attribute("with-rsc", ""))
                || names.contains(constraint.attribute("first", ""))
                || names.contains(constraint.attribute("then", ""))
                || constraint.descendants().anyMatch(e -> e.name().equals("resource_ref") && names.contains(e.id()));
    }
}
