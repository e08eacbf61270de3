package org.systole.core.command.pacemaker;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.systole.cib.Element;
import org.systole.cib.report.ClusterReport;
import org.systole.cib.report.ClusterReport.Instance;
import org.systole.cib.report.OperationLine;
import org.systole.cib.report.ResourceText;
import org.systole.cib.report.Show;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.ResourceTree;
import org.systole.core.command.session.Session;

/** {@code crm_resource --list-operations} and {@code --list-all-operations}, in the layout of Pacemaker 2.1. */
final class OperationListing {
    private static final ResourceText TEXT = new ResourceText(ResourceText.Style.CRM_RESOURCE, Set.of());

    private final Session session;
    private final Show show;
    private final boolean xml;
    private final List<Element> elements = new ArrayList<>();

    private OperationListing(Session session) {
        this.session = session;
        this.show = session.show();
        this.xml = ResourceQueries.wantsXml(session);
    }

    static ExitCode print(Session session) throws Refusal {
        Optional<String> wanted = session.words().value("resource");
        Optional<String> onNode = CrmResource.node(session);
        if (wanted.isPresent()) {
            new ResourceTree(session.cib()).need(wanted.get());
        }
        ClusterReport report = session.snapshot().report();
        Map<String, List<Instance>> byId = new LinkedHashMap<>();
        report.instances()
                .forEach(i ->
                        byId.computeIfAbsent(i.id(), id -> new ArrayList<>()).add(i));
        OperationListing listing = new OperationListing(session);
        for (ClusterReport.NodeLine node : report.nodes()) {
            for (ClusterReport.ResourceHistory history : node.history()) {
                if (onNode.orElse(node.name()).equals(node.name())
                        && wanted.orElse(history.resource()).equals(history.resource())) {
                    listing.add(node.name(), history, byId.getOrDefault(history.resource(), List.of()));
                }
            }
        }
        if (!listing.elements.isEmpty()) {
            session.answer(Element.of("operations").withChildren(listing.elements));
        }
        return ExitCode.OK;
    }

    /** The operations from the last start on; none if a stop follows it. */
    private static List<OperationLine> sinceStart(List<OperationLine> operations) {
        List<String> tasks = operations.stream().map(OperationLine::task).toList();
        int start = Math.max(tasks.lastIndexOf("start"), tasks.lastIndexOf("migrate_from"));
        return tasks.lastIndexOf("stop") > start ? List.of() : operations.subList(Math.max(start, 0), tasks.size());
    }

    private void add(String node, ClusterReport.ResourceHistory history, List<Instance> instances) {
        Optional<Instance> instance = instances.stream()
                .filter(i -> i.nodes().contains(node))
                .findFirst()
                .or(() -> instances.stream().findFirst());
        List<OperationLine> operations =
                session.words().has("list-all-operations") ? history.operations() : sinceStart(history.operations());
        String state = instance.map(i -> TEXT.lines(i, true).get(0).substring("* ".length()))
                .orElse(history.resource());
        for (OperationLine operation : operations) {
            String key = history.resource() + "_" + operation.task() + "_" + operation.interval();
            if (xml) {
                elements.add(Element.of("operation", "op", key, "node", node)
                        .with("call", String.valueOf(operation.call()))
                        .with("rc", String.valueOf(operation.rc()))
                        .with("status", operation.statusText())
                        .with("rsc", history.resource())
                        .with("agent", instance.map(Instance::agent).orElse(""))
                        .with("last-rc-change", show.time(operation.at()))
                        .with("exec-time", String.valueOf(operation.tookMillis())));
            } else {
                session.println(state + ": " + key + " (node=" + node + ", call=" + operation.call() + ", rc="
                        + operation.rc() + ", last-rc-change='" + show.time(operation.at()) + "', exec="
                        + operation.tookMillis() + "ms): " + operation.statusText());
            }
        }
    }
}
