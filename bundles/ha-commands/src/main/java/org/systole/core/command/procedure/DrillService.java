package org.systole.core.command.procedure;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.report.ClusterReport;
import org.systole.cib.report.ClusterReport.Failure;
import org.systole.cib.report.ClusterReport.Instance;
import org.systole.cib.report.ClusterReport.Item;
import org.systole.cib.report.ClusterReport.Place;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.ResourceTree;
import org.systole.core.state.report.DrillConstraint;
import org.systole.policy.Action;
import org.systole.policy.Plan;

/**
 * What a drill moves: a primitive, a group, or the primary of a promotable clone.
 *
 * @param id of the top-level resource
 */
record DrillService(String id, boolean promotable) {
    private static final String PROMOTED = "Promoted";

    /** Refuses a resource that cannot be drilled. */
    static DrillService of(Snapshot now, String id) throws Refusal {
        String root = new ResourceTree(now.cib()).need(id).get(0).id();
        if (!root.equals(id)) {
            throw invalid(id + " is a part of " + root + ", which fails over as a whole. Run: systole drill " + root);
        }
        Item item = item(now, id).orElseThrow(() -> invalid(id + " is not a service."));
        if (item instanceof ClusterReport.Bundle
                || isFenceDevice(item)
                || item.instances().stream().anyMatch(i -> i.agent().equals("ocf:pacemaker:remote"))) {
            throw invalid(id + " is not a service that fails over."
                    + (isFenceDevice(item) ? " To check the fence devices, run: systole fencing drill" : ""));
        }
        if (item instanceof ClusterReport.Clone clone && !clone.needsPrimary()) {
            throw invalid(id + " is a clone without a primary, so nothing of it fails over.");
        }
        DrillService service = new DrillService(id, item instanceof ClusterReport.Clone);
        if (service.promotable && service.nodes(now).size() > 1) {
            throw invalid(id + " has several primaries; a drill needs a clone with one.");
        }
        Optional<String> suspended = service.whySuspended(now);
        if (suspended.isPresent()) {
            throw new Refusal(ExitCode.UNSAFE, "Nothing was changed, because " + suspended.get() + ".");
        }
        return service;
    }

    private static Refusal invalid(String message) {
        return new Refusal(ExitCode.INVALID, message);
    }

    static boolean isFenceDevice(Item item) {
        return item.instances().stream().allMatch(instance -> instance.agent().startsWith("stonith:"));
    }

    private static Optional<Item> item(Snapshot now, String id) {
        return now.report().resources().stream()
                .filter(item -> item.id().equals(id))
                .findFirst();
    }

    /** Why clients could not reach an enabled address of the service on that node. */
    static Optional<String> unreachableOn(Snapshot now, String service, String node) {
        return item(now, service).stream()
                .flatMap(item -> item.instances().stream())
                .filter(instance -> !instance.disabled())
                .flatMap(instance -> now.unreachable().reason(instance.id(), node).stream())
                .map(reason -> "clients cannot reach " + service + " on " + node + ": " + reason)
                .findFirst();
    }

    /** For messages. */
    String name() {
        return promotable ? "the primary of " + id : id;
    }

    private Stream<Instance> instances(Snapshot now) {
        return item(now, id).stream().flatMap(item -> item.instances().stream());
    }

    /** Why the cluster would not move it at all. */
    Optional<String> whySuspended(Snapshot now) {
        if (item(now, id).isEmpty()) {
            return Optional.of(id + " was deleted");
        }
        if (instances(now).allMatch(Instance::disabled)) {
            return Optional.of(id + " is disabled");
        }
        return instances(now).allMatch(Instance::managed)
                ? Optional.empty()
                : Optional.of(id + " is unmanaged or in maintenance mode");
    }

    /** Members that follow a disabled one do not run, and a clone may have more instances than nodes. */
    private List<Instance> wanted(Snapshot now) {
        return promotable
                ? instances(now)
                        .filter(i -> i.role().startsWith("Promot") || i.role().equals("Demoting"))
                        .toList()
                : instances(now).takeWhile(instance -> !instance.disabled()).toList();
    }

    private List<String> nodes(Snapshot now) {
        return wanted(now).stream()
                .flatMap(instance -> instance.places().stream())
                .map(Place::node)
                .distinct()
                .toList();
    }

    /** The node on which all of it has started, or has been promoted. */
    Optional<String> node(Snapshot now) {
        List<String> nodes = nodes(now);
        Stream<Instance> members = promotable
                ? instances(now).filter(instance -> !Collections.disjoint(instance.nodes(), nodes))
                : wanted(now).stream();
        boolean serves = members.allMatch(instance -> !instance.failed()
                && instance.role().equals(promotable ? PROMOTED : "Started")
                && !instance.places().get(0).unclean());
        return serves && nodes.size() == 1 ? Optional.of(nodes.get(0)) : Optional.empty();
    }

    List<Failure> failures(Snapshot now) {
        List<String> ids = instances(now).map(Instance::id).toList();
        return now.report().failures().stream()
                .filter(failure -> ids.contains(failure.resource()))
                .toList();
    }

    /** The attributes of the node in which the agents have set a promotion score. */
    private List<String> promotionScores(Snapshot now, String node) {
        return instances(now)
                .filter(instance -> promotable
                        && instance.places().stream().anyMatch(p -> p.node().equals(node)))
                .flatMap(instance -> Stream.of(instance.id(), instance.primitive()))
                .map(name -> "master-" + name)
                .distinct()
                .filter(name -> !attribute(now, node, name).isEmpty())
                .toList();
    }

    private static String attribute(Snapshot now, String node, String name) {
        return now.report()
                .node(node)
                .map(line -> line.attributes().getOrDefault(name, ""))
                .orElse("");
    }

    /** Whether the agents consider the node's replica fit for promotion. True for other services. */
    boolean canBePromotedOn(Snapshot now, String node) {
        List<String> scores = promotionScores(now, node);
        return !promotable
                || (!scores.isEmpty()
                        && scores.stream()
                                .allMatch(name -> attribute(now, node, name).matches("\\+?(0*[1-9][0-9]*|INFINITY)")));
    }

    /** The constraint that draws it to the node. It is neutral if no replica there may be promoted. */
    Element preference(DrillConstraint drill, Snapshot now, String node) {
        return canBePromotedOn(now, node) ? drill.preferring(node, promotionScores(now, node)) : drill.neutral(node);
    }

    /** Whether it is on the node once the plan has been executed. */
    boolean isPlacedOn(Plan plan, Snapshot now, String node) {
        NodeId place = new NodeId(node);
        if (!promotable) {
            return wanted(now).stream()
                    .allMatch(instance -> plan.placement()
                            .getOrDefault(new ResourceId(instance.id()), new TreeSet<>())
                            .equals(Set.of(place)));
        }
        List<String> ids = instances(now).map(Instance::primitive).toList();
        return nodes(now).equals(List.of(node))
                || plan.runnable(action -> false).stream()
                        .anyMatch(step -> step.action() instanceof Action.ResourceAction action
                                && action.operation() == Action.Operation.PROMOTE
                                && action.node().equals(place)
                                && ids.contains(action.resource().value()));
    }
}
