package org.systole.core.command.program;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import org.systole.cib.report.ClusterReport;
import org.systole.cib.report.ClusterReport.Instance;
import org.systole.cib.report.ClusterReport.NodeLine;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.console.Insight.Problem;
import org.systole.core.console.Order;

/** What is wrong, worst first, in short sentences, each with what mends it. */
final class Problems {
    /** In these roles a resource does not serve its clients. */
    private static final Set<String> TRANSITIONS = Set.of("Starting", "Stopping", "Promoting", "Demoting");

    private final Snapshot snapshot;
    private final ClusterReport report;
    private Set<String> activeCopies;
    private final List<Problem> found = new ArrayList<>();

    private Problems(Snapshot snapshot, ClusterReport report) {
        this.snapshot = snapshot;
        this.report = report;
    }

    static List<Problem> of(Snapshot snapshot, ClusterReport report) {
        Problems problems = new Problems(snapshot, report);
        problems.cluster();
        report.nodes().stream().filter(n -> !n.state().equals("online")).forEach(problems::node);
        if (report.summary().maintenance()) {
            problems.add(false, "", "the cluster is in maintenance mode", "", Order.cluster("resume"));
        }
        report.instances().forEach(problems::instance);
        report.leftovers().forEach(problems::leftover);
        // They quote manifests and file names.
        snapshot.plugins().problems().forEach(p -> problems.found.add(new Problem(false, false, "", p, "", List.of())));
        return problems.found;
    }

    private void add(boolean critical, String object, String sentence, String advice, Order... remedies) {
        found.add(new Problem(critical, true, object, sentence, advice, List.of(remedies)));
    }

    private void cluster() {
        if (!report.summary().quorate()) {
            add(
                    true,
                    "",
                    "no quorum",
                    "No resources are started until " + snapshot.votes().needed() + " of "
                            + snapshot.votes().expected()
                            + " nodes can communicate: start the nodes that are down, or repair the network.");
        }
        String self = snapshot.self().value();
        // Their words may be those of a device, a file or a plug-in.
        snapshot.problems().forEach(p -> found.add(new Problem(true, false, self, p, "", List.of())));
    }

    private void node(NodeLine node) {
        String name = node.name();
        String sentence = "node " + name + " is " + node.state();
        if (node.unclean() && snapshot.votes().margin() < 0) {
            add(true, name, sentence, "It may still be running its resources. Start it, or repair the network to it.");
        } else if (node.unclean()) {
            add(
                    true,
                    name,
                    sentence,
                    "It may still be running its resources, so they start elsewhere only"
                            + " after it is fenced. If fencing cannot work, power it off manually,"
                            + " verify that it is off, and only then confirm that it is down.",
                    Order.node(name, "confirmDown"));
        } else if (!node.online()) {
            add(false, name, sentence, "Start it: systemctl start systole on " + name + ".");
        } else if (node.standby()) {
            add(false, name, sentence, "", Order.node(name, "online"));
        } else if (node.maintenance()) {
            add(false, name, sentence, "", Order.node(name, "resume"));
        } else {
            add(false, name, sentence, "It is joining the cluster.");
        }
    }

    private void instance(Instance instance) {
        String id = instance.id();
        if (instance.failed()) {
            add(true, id, id + " failed", "", Order.resource(plain(id), "cleanup", ""));
        } else if (!instance.active() && !instance.disabled() && !spareCopy(instance)) {
            add(
                    true,
                    id,
                    id + " is stopped" + (instance.note().isEmpty() ? "" : " (" + instance.note() + ")"),
                    "To see the cause: systole why " + plain(id));
        } else if (TRANSITIONS.contains(instance.role()) && !instance.disabled()) {
            add(
                    false,
                    id,
                    id + " is " + instance.role().toLowerCase(Locale.ROOT),
                    "It serves clients when the operation completes.");
        }
        if (instance.places().size() > 1) {
            add(true, id, id + " is active on " + instance.places().size() + " nodes", "The cluster stops it there.");
        }
    }

    /** Without the number of a copy. */
    private static String plain(String id) {
        return id.replaceFirst(":[0-9]+$", "");
    }

    /** A clone may have more instances than there are nodes to run them. */
    private boolean spareCopy(Instance instance) {
        if (activeCopies == null) {
            activeCopies = report.resources().stream()
                    .filter(ClusterReport.Clone.class::isInstance)
                    .flatMap(c -> c.instances().stream())
                    .filter(Instance::active)
                    .map(Instance::id)
                    .collect(Collectors.toSet());
        }
        return activeCopies.contains(instance.id());
    }

    private void leftover(String id) {
        String resource = snapshot.cib()
                .childOrEmpty("configuration")
                .childOrEmpty("constraints")
                .children("rsc_location")
                .filter(c -> c.id().equals(id))
                .map(c -> c.attribute("rsc", ""))
                .findFirst()
                .orElse("");
        String sentence = "leftover constraint " + id + " (crm_resource --clear removes it)";
        if (resource.isEmpty()) {
            add(false, "", sentence, "");
        } else {
            add(false, resource, sentence, "", Order.resource(resource, "clear", ""));
        }
    }
}
