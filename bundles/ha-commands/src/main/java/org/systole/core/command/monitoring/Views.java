package org.systole.core.command.monitoring;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.systole.api.model.NodeId;
import org.systole.cib.CibVersion;
import org.systole.cib.report.ClusterReport;
import org.systole.cib.report.ClusterReport.Clone;
import org.systole.cib.report.ClusterReport.Group;
import org.systole.cib.report.ClusterReport.Instance;
import org.systole.cib.report.ClusterReport.Item;
import org.systole.cib.report.ClusterReport.NodeLine;
import org.systole.cib.report.ClusterReport.Place;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.Steps;
import org.systole.core.command.operation.FailedActions;
import org.systole.core.command.session.Product;
import org.systole.core.console.ClusterView;
import org.systole.core.console.ClusterView.FencingView;
import org.systole.core.console.ClusterView.NodeView;
import org.systole.core.console.ClusterView.PlanView;
import org.systole.core.console.ClusterView.RecoveryView;
import org.systole.core.console.ClusterView.ResourceView;
import org.systole.core.state.codec.CibRendering;

/** A snapshot as the view that other bundles see. */
public final class Views {
    private final Snapshot snapshot;
    private final ClusterReport report;
    /** Over all nodes, of the resources that have failed. */
    private final Map<String, Long> failCounts = new TreeMap<>();

    private final Map<String, Set<String>> running = new TreeMap<>();

    /** By instance, the last recovery of its service. */
    private final Map<String, RecoveryView> recoveries = new TreeMap<>();

    private Views(Snapshot snapshot, ClusterReport report) {
        report.resources()
                .forEach(item -> snapshot.outages()
                        .lastRecovery(item.id())
                        .map(r -> new RecoveryView(
                                r.millis(0), r.ended(), r.cause().label(), r.drill()))
                        .ifPresent(view -> item.instances().forEach(i -> recoveries.put(i.id(), view))));
        report.instances()
                .forEach(i -> i.places()
                        .forEach(p -> running.computeIfAbsent(p.node(), node -> new LinkedHashSet<>())
                                .add(i.id())));
        this.snapshot = snapshot;
        this.report = report;
        report.nodes().stream()
                .flatMap(n -> n.history().stream())
                .filter(h -> !h.failCount().isEmpty())
                .forEach(h -> failCounts.merge(h.resource(), Long.parseLong(h.failCount()), Long::sum));
    }

    /** @param taken milliseconds since the epoch */
    public static ClusterView of(Snapshot snapshot, long taken) {
        return new Views(snapshot, snapshot.report()).view(taken);
    }

    private ClusterView view(long taken) {
        ClusterReport.Summary summary = report.summary();
        ClusterReport.LastChange change = summary.lastChange();
        return new ClusterView(
                summary.options().getOrDefault("cluster-name", ""),
                snapshot.self().value(),
                taken,
                Product.VERSION,
                CibVersion.of(snapshot.cib()).toString(),
                (change.user() + " " + change.client()).strip(),
                snapshot.coordinator().map(NodeId::value).orElse(""),
                snapshot.leadership().term(),
                snapshot.quorate(),
                summary.maintenance(),
                report.nodes().stream().map(this::node).toList(),
                resources(),
                fencing(),
                report.failures().stream()
                        .map(f -> f.operation().task() + " of " + f.resource() + " on " + f.node() + ": "
                                + FailedActions.resultAndReason(f.operation()))
                        .toList(),
                plan(),
                snapshot.status().health(),
                snapshot.votes(),
                snapshot.outages().events());
    }

    private NodeView node(NodeLine n) {
        NodeId id = new NodeId(n.name());
        SortedSet<String> agents = snapshot.agents().getOrDefault(id, new TreeSet<>());
        return new NodeView(
                n.name(),
                n.id(),
                n.state(),
                n.online(),
                n.standby(),
                n.maintenance(),
                n.unclean(),
                n.pending(),
                n.coordinator(),
                snapshot.present().contains(id),
                !n.online() && isDrained(n.name()),
                List.copyOf(running.getOrDefault(n.name(), Set.of())),
                n.attributes(),
                List.copyOf(agents));
    }

    private boolean isDrained(String node) {
        return snapshot.cib()
                .childOrEmpty("status")
                .children("node_state")
                .anyMatch(state -> state.attribute("uname", "").equals(node)
                        && state.attribute(CibRendering.DRAINED).isPresent());
    }

    private List<ResourceView> resources() {
        List<ResourceView> out = new ArrayList<>();
        for (Item item : report.resources()) {
            boolean runs = item.runs() && !snapshot.status().isDown(item.id());
            if (item instanceof Clone clone) {
                out.add(resource(clone, "clone", runs, "", List.of(clone.child())));
                Group copies = new Group(clone.child(), clone.managed(), clone.disabled(), clone.instances());
                add(copies, clone.ofGroup(), clone.runs(), clone.id(), out);
            } else {
                add(item, item instanceof Group, runs, "", out);
            }
        }
        return out;
    }

    /** The copies of an anonymous clone have no names of their own, so they show as one. */
    private void add(Item item, boolean isGroup, boolean runs, String parent, List<ResourceView> out) {
        Map<String, List<Instance>> byId = item.instances().stream()
                .collect(Collectors.groupingBy(Instance::id, LinkedHashMap::new, Collectors.toList()));
        if (isGroup) {
            out.add(resource(item, "group", runs, parent, List.copyOf(byId.keySet())));
        }
        byId.forEach((id, copies) -> {
            Instance first = firstActive(copies);
            out.add(resource(
                    new Group(id, first.managed(), first.disabled(), copies),
                    "primitive",
                    copies.stream().anyMatch(Instance::runs),
                    isGroup ? item.id() : parent,
                    List.of()));
        });
    }

    private static Instance firstActive(List<Instance> copies) {
        return copies.stream().filter(Instance::active).findFirst().orElse(copies.get(0));
    }

    private ResourceView resource(Item item, String kind, boolean runs, String parent, List<String> members) {
        List<Instance> all = item.instances();
        Optional<Instance> primitive = kind.equals("primitive") ? Optional.of(firstActive(all)) : Optional.empty();
        Optional<String> unreachable = item.unreachable().filter(_ -> !runs);
        String role = unreachable.isPresent()
                ? ResourceView.UNREACHABLE
                : primitive.map(Instance::role).orElseGet(() -> roleOfWhole(item, runs));
        String note = all.stream()
                .map(Instance::note)
                .filter(n -> !n.isEmpty())
                .findFirst()
                .orElse("");
        return new ResourceView(
                item.id(),
                kind,
                parent,
                primitive.map(Instance::agent).orElse(""),
                report.isUnknown(all) ? ResourceView.UNKNOWN : role,
                item.nodes().stream().sorted().toList(),
                item.managed(),
                item.disabled(),
                all.stream().anyMatch(Instance::failed),
                all.stream().anyMatch(Instance::blocked),
                unreachable
                        .or(() -> primitive.map(Instance::note))
                        .orElseGet(() -> note.isEmpty() && role.equals("Partial") ? notRunning(all) : note),
                all.stream()
                        .map(Instance::id)
                        .distinct()
                        .mapToLong(this::failCount)
                        .sum(),
                members,
                all.stream().findFirst().map(instance -> recoveries.get(instance.id())),
                runs);
    }

    private static String roleOfWhole(Item item, boolean runs) {
        if (runs) {
            return "Started";
        }
        List<Place> places =
                item.instances().stream().flatMap(i -> i.places().stream()).toList();
        if (places.isEmpty()) {
            return "Stopped";
        }
        return places.stream().allMatch(Place::unclean) ? ResourceView.UNKNOWN : "Partial";
    }

    private static String notRunning(List<Instance> members) {
        return members.stream()
                .filter(member -> !member.runs())
                .findFirst()
                .map(member -> member.id() + " is not running")
                .orElse("");
    }

    private long failCount(String id) {
        return failCounts.getOrDefault(id, 0L);
    }

    private List<FencingView> fencing() {
        return report.fencing().stream()
                .map(f -> new FencingView(
                        f.target(), f.how(), f.device(), f.executor(), f.outcome(), f.reason(), f.started(), f.ended()))
                .toList();
    }

    private PlanView plan() {
        return snapshot.plan()
                .map(p -> new PlanView(
                        true,
                        Steps.current(snapshot),
                        p.steps().stream()
                                .filter(s ->
                                        !s.blocked().isEmpty() && !Steps.text(s).isEmpty())
                                .map(s -> Steps.text(s) + ": " + s.blocked())
                                .toList(),
                        p.warnings()))
                .orElse(new PlanView(false, List.of(), List.of(), List.of()));
    }
}
