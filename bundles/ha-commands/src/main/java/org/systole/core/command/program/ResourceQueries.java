package org.systole.core.command.program;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.report.ClusterReport;
import org.systole.cib.report.ClusterReport.Instance;
import org.systole.cib.report.ClusterReport.Place;
import org.systole.cib.report.Show;
import org.systole.cib.report.TextReport;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.ResourceTree;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.UsageError;

/** What can be asked about resources. */
final class ResourceQueries {
    private ResourceQueries() {}

    static ExitCode list(Session session) {
        ClusterReport report = session.snapshot().report();
        Show show = new Show(
                EnumSet.of(Show.Part.INACTIVE),
                session.clock().instant(),
                session.clock().getZone());
        session.println("Full List of Resources:");
        session.print(report.resources().isEmpty() ? "  * No resources\n" : TextReport.resources(report, show));
        return ExitCode.OK;
    }

    static ExitCode listRaw(Session session) {
        session.snapshot().report().instances().stream()
                .map(Instance::id)
                .distinct()
                .forEach(session::println);
        return ExitCode.OK;
    }

    /** Instances of the resource an operator named: its members if it is a group or clone. */
    static List<Instance> instances(Session session, String id) throws Refusal {
        Element resource = new ResourceTree(session.cib()).resource(id);
        List<String> members = ResourceTree.primitivesIn(resource);
        return session.snapshot().report().instances().stream()
                .filter(i -> i.id().equals(id) || members.contains(i.id().replaceFirst(":[0-9]+$", "")))
                .toList();
    }

    static ExitCode locate(Session session) throws Refusal, UsageError {
        String id = session.words().need("resource");
        List<Instance> instances = instances(session, id);
        Map<String, String> nodes = new TreeMap<>();
        for (Instance instance : instances) {
            instance.places().forEach(p -> nodes.putIfAbsent(p.node(), remark(p)));
        }
        if (session.words().has("quiet")) {
            nodes.keySet().forEach(session::println);
        } else if (nodes.isEmpty()) {
            session.println("resource " + id + " is NOT running");
        } else {
            nodes.forEach((node, remark) -> session.println("resource " + id + " is running on: " + node + remark));
        }
        return ExitCode.OK;
    }

    private static String remark(Place place) {
        boolean plain = place.role().equals("Started") || place.role().equals("Unpromoted");
        return (plain ? "" : " " + place.role()) + (place.failed() ? " (failed)" : "");
    }

    static ExitCode xml(Session session) throws Refusal, UsageError {
        session.print(Xml.print(
                new ResourceTree(session.cib()).resource(session.words().need("resource"))));
        return ExitCode.OK;
    }

    static ExitCode operations(Session session) throws Refusal {
        Optional<String> wanted = session.words().value("resource");
        Optional<String> node = CrmResource.node(session);
        if (wanted.isPresent()) {
            new ResourceTree(session.cib()).need(wanted.get());
        }
        Show show = new Show(
                EnumSet.noneOf(Show.Part.class),
                session.clock().instant(),
                session.clock().getZone());
        for (ClusterReport.NodeLine line : session.snapshot().report().nodes()) {
            if (node.isPresent() && !node.get().equals(line.name())) {
                continue;
            }
            line.history().stream()
                    .filter(h -> wanted.isEmpty() || wanted.get().equals(h.resource()))
                    .forEach(h -> h.operations()
                            .forEach(o -> session.println(h.resource() + "\t" + o.task() + "_"
                                    + o.interval() + " (node=" + line.name() + ", call=" + o.call() + ", rc=" + o.rc()
                                    + " "
                                    + o.rcText() + ", last-rc-change='" + show.time(o.at()) + "', exec="
                                    + o.tookMillis()
                                    + "ms): " + o.statusText()
                                    + (o.reason().isEmpty() ? "" : ": " + o.reason()))));
        }
        return ExitCode.OK;
    }

    static ExitCode constraints(Session session) throws Refusal, UsageError {
        String id = session.words().need("resource");
        List<String> around = new ResourceTree(session.cib())
                .need(id).stream().map(Element::id).toList();
        List<Element> found =
                session.cib().childOrEmpty("configuration").childOrEmpty("constraints").children().stream()
                        .filter(c -> c.descendants()
                                .anyMatch(e -> e.attributes().values().stream().anyMatch(around::contains)))
                        .toList();
        found.forEach(c -> session.print(Xml.print(c)));
        if (found.isEmpty()) {
            session.println("No constraint refers to " + id + ".");
        }
        return ExitCode.OK;
    }
}
