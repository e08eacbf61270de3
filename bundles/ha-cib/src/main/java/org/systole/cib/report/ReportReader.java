package org.systole.cib.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.systole.cib.Element;
import org.systole.cib.report.ClusterReport.Ban;
import org.systole.cib.report.ClusterReport.Clone;
import org.systole.cib.report.ClusterReport.Failure;
import org.systole.cib.report.ClusterReport.FencingLine;
import org.systole.cib.report.ClusterReport.Instance;
import org.systole.cib.report.ClusterReport.Item;
import org.systole.cib.report.ClusterReport.LastChange;
import org.systole.cib.report.ClusterReport.NodeLine;
import org.systole.cib.report.ClusterReport.Summary;
import org.systole.cib.view.AttributeLookup;
import org.systole.cib.view.ClusterOptions;
import org.systole.cib.view.rule.EvaluationTime;
import org.systole.support.Booleans;

/** Reads the parts of a {@link ClusterReport} that do not depend on the states of resources. */
public final class ReportReader {
    private static final List<String> LEFT_BY_MOVE = List.of("cli-prefer-", "cli-ban-", "cli-standby-");
    private static final List<String> ALWAYS_SHOWN = List.of(
            "stonith-enabled",
            "symmetric-cluster",
            "no-quorum-policy",
            "maintenance-mode",
            "stop-all-resources",
            "startup-fencing");

    private final Element cib;
    private final Element configuration;
    private final ClusterReport.Surroundings surroundings;
    private final Map<String, String> options;
    private final NodeReader nodes;

    public ReportReader(Element cib, ClusterReport.Surroundings surroundings, EvaluationTime time) {
        this.cib = cib;
        this.configuration = cib.childOrEmpty("configuration");
        this.surroundings = surroundings;
        this.options = options(ClusterOptions.of(configuration, time));
        this.nodes = new NodeReader(cib, options, new AttributeLookup(configuration, time));
    }

    /** The nodes that may still run resources although they cannot be reached. */
    public Set<String> uncleanNodes() {
        return nodes.uncleanNames();
    }

    /** The coordinator, if this is a worker that is online. Its connection resource is shown as started there. */
    public Optional<String> connectionHost(String worker) {
        return nodes.connectionHost(worker);
    }

    /**
     * Completes the report.
     *
     * @param resources as the scheduler reads them
     * @param standbyOnFail the nodes that a failure keeps in standby
     */
    public ClusterReport read(List<Item> resources, Set<String> standbyOnFail) {
        List<Instance> instances =
                resources.stream().flatMap(r -> r.instances().stream()).toList();
        List<NodeLine> lines = nodes.lines(instances, standbyOnFail);
        List<FencingLine> fencing = surroundings.fencing().stream()
                .sorted(Comparator.comparingLong(FencingLine::started).reversed())
                .toList();
        return new ClusterReport(
                summary(lines, resources, instances),
                lines,
                resources,
                failures(lines),
                fencing,
                bans(),
                leftovers(),
                tickets());
    }

    /** What is set, and the defaults of the options that every report shows. */
    private static Map<String, String> options(ClusterOptions resolved) {
        Map<String, String> out = new TreeMap<>(resolved.values());
        ALWAYS_SHOWN.forEach(name -> out.put(name, resolved.value(name)));
        return out;
    }

    private Summary summary(List<NodeLine> lines, List<Item> resources, List<Instance> instances) {
        NodeLine coordinator =
                lines.stream().filter(NodeLine::coordinator).findFirst().orElse(null);
        List<Instance> configured =
                instances.stream().filter(i -> !i.orphaned()).toList();
        return new Summary(
                surroundings.stack(),
                surroundings.version(),
                coordinator == null ? "" : coordinator.name(),
                coordinator == null ? "" : coordinator.id(),
                Booleans.isTrue(cib.attribute("have-quorum", "0")),
                !Booleans.isTrue(cib.attribute("have-quorum", "0"))
                        && Booleans.isTrue(cib.attribute("no-quorum-panic", "0")),
                new LastChange(
                        cib.attribute("cib-last-written", ""),
                        cib.attribute("update-user", ""),
                        cib.attribute("update-client", ""),
                        cib.attribute("update-origin", "")),
                lines.size(),
                configured.size(),
                (int) resources.stream().mapToLong(ReportReader::disabled).sum(),
                (int) configured.stream().filter(Instance::blocked).count(),
                new TreeMap<>(options));
    }

    /** How many instances are not as far up as they could be because {@code target-role} says so. */
    private static long disabled(Item resource) {
        boolean all = resource instanceof Clone clone && clone.restrained();
        return resource.instances().stream()
                .filter(i -> !i.orphaned() && (all || i.disabled()))
                .count();
    }

    /** One entry per failed operation; the copy kept of a failure counts only once its original was overwritten. */
    private static List<Failure> failures(List<NodeLine> lines) {
        List<Failure> out = new ArrayList<>();
        for (NodeLine node : lines) {
            if (!node.online() && !node.unclean()) {
                continue;
            }
            node.history().forEach(r -> {
                Map<String, Failure> byOperation = new TreeMap<>();
                r.operations().stream()
                        .filter(o -> o.failed() && !o.agentMissing())
                        .forEach(o -> byOperation.put(
                                o.task() + "/" + o.interval(), new Failure(r.resource(), node.name(), o)));
                out.addAll(byOperation.values());
            });
        }
        return out;
    }

    private List<Ban> bans() {
        return configuration
                .childOrEmpty("constraints")
                .children("rsc_location")
                .filter(c -> c.attribute("score", "0").startsWith("-"))
                .map(c -> new Ban(
                        c.id(),
                        c.attribute("rsc", c.attribute("rsc-pattern", "")),
                        c.attribute("node", ""),
                        c.attribute("score", ""),
                        c.attribute("role", "").equalsIgnoreCase("Promoted")))
                .toList();
    }

    private List<ClusterReport.Ticket> tickets() {
        return cib.childOrEmpty("status")
                .childOrEmpty("tickets")
                .children("ticket_state")
                .map(t -> new ClusterReport.Ticket(
                        t.id(),
                        Booleans.isTrue(t.attribute("granted", "false")),
                        Booleans.isTrue(t.attribute("standby", "false")),
                        t.attribute("last-granted", "").matches("\\d{1,15}")
                                ? Long.parseLong(t.attribute("last-granted", "0"))
                                : 0))
                .toList();
    }

    private List<String> leftovers() {
        return configuration.childOrEmpty("constraints").children().stream()
                .map(Element::id)
                .filter(id -> LEFT_BY_MOVE.stream().anyMatch(id::startsWith))
                .toList();
    }
}
