package org.systole.core.command.pacemaker;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.report.ClusterReport;
import org.systole.cib.report.ClusterReport.Instance;
import org.systole.cib.report.ResourceText;
import org.systole.cib.report.XmlReport;
import org.systole.core.command.ExitCode;
import org.systole.core.command.operation.ResourceMoves;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.ResourceTree;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.UsageError;

/** What can be asked about resources. */
final class ResourceQueries {
    private ResourceQueries() {}

    static ExitCode list(Session session) {
        if (wantsXml(session)) {
            session.answer(XmlReport.resources(session.snapshot().report(), session.show()));
            return ExitCode.OK;
        }
        List<ClusterReport.Item> resources = session.snapshot().report().resources();
        ResourceText text = new ResourceText(ResourceText.Style.CRM_RESOURCE, Set.of());
        session.println("Full List of Resources:");
        session.print(resources.isEmpty() ? "  * No resources\n" : "");
        resources.forEach(item -> text.lines(item, true).forEach(line -> session.println("  " + line)));
        return ExitCode.OK;
    }

    /** JSON keeps the text of a list in {@code output}, where programs already read it. */
    static boolean wantsXml(Session session) {
        return session.words().value("output-as").orElse("").equals("xml");
    }

    static ExitCode listRaw(Session session) {
        session.snapshot().report().instances().stream()
                .map(Instance::id)
                .distinct()
                .forEach(session::println);
        return ExitCode.OK;
    }

    static ExitCode locate(Session session) throws Refusal, UsageError {
        String id = session.words().need("resource");
        List<Instance> instances = ResourceMoves.instances(session, id);
        Map<String, String> nodes = new TreeMap<>();
        for (Instance instance : instances) {
            instance.places().forEach(p -> nodes.putIfAbsent(p.node(), p.role().equals("Promoted") ? " Promoted" : ""));
        }
        if (wantsXml(session)) {
            List<Element> found = new ArrayList<>();
            nodes.forEach((node, role) -> found.add(
                    role.isEmpty()
                            ? Element.of("node", "text()", node)
                            : Element.of("node", "state", "promoted", "text()", node)));
            session.answer(Element.of("nodes", "resource", id).withChildren(found));
        } else if (session.isQuiet()) {
            nodes.keySet().forEach(session::println);
        } else if (nodes.isEmpty()) {
            session.println("resource " + id + " is NOT running");
        } else {
            nodes.forEach((node, remark) -> session.println("resource " + id + " is running on: " + node + remark));
        }
        return ExitCode.OK;
    }

    static ExitCode xml(Session session) throws Refusal, UsageError {
        session.print(Xml.print(
                new ResourceTree(session.cib()).resource(session.words().need("resource"))));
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
