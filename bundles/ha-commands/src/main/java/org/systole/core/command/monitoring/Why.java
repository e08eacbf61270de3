package org.systole.core.command.monitoring;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.systole.cib.Element;
import org.systole.cib.report.ClusterReport;
import org.systole.cib.report.ClusterReport.Failure;
import org.systole.cib.report.ClusterReport.Instance;
import org.systole.cib.report.ClusterReport.NodeLine;
import org.systole.cib.report.ClusterReport.Place;
import org.systole.cib.report.OperationLine;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.ExitCode;
import org.systole.core.command.Steps;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.ResourceTree;
import org.systole.core.command.session.Session;
import org.systole.core.command.words.UsageError;
import org.systole.core.model.Problem;
import org.systole.core.state.DrillVerdict;
import org.systole.core.status.EvidenceChain.Link;
import org.systole.policy.Plan;
import org.systole.policy.reason.Explainer;
import org.systole.support.Json;

/** Says why a resource is where it is, and why it is not elsewhere: the reasons of the plan, by node. */
public final class Why {
    /** A list of all resources gets fewer plans in a large configuration, where each costs more. */
    private static final int MAX_PLANNED_INSTANCES = 1500;

    private final Snapshot snapshot;
    private final ClusterReport report;
    private final ResourceTree tree;
    private final Decisive decisive;
    private final Whereabouts whereabouts;
    private final Map<String, List<Instance>> instancesById = new HashMap<>();
    private final boolean showsScores;

    private Why(Snapshot now, Explainer explainer, int maxPlans, boolean showsScores) {
        this.showsScores = showsScores;
        this.snapshot =
                now.plan().isPresent() ? now : now.withPlan(explainer.plan().withAttainablePlacement());
        this.decisive = new Decisive(explainer, maxPlans);
        this.report = snapshot.report();
        this.tree = new ResourceTree(snapshot.cib());
        this.whereabouts = new Whereabouts(report, snapshot.plan().orElseThrow().reasons());
    }

    private static Why of(Session session, Snapshot now, int maxPlans, boolean showsScores) {
        return new Why(now, session.forecast().why(now, session::requireCaller), maxPlans, showsScores);
    }

    /** The given resource, else every resource that is not running as it should. */
    public static ExitCode resources(Session session, Optional<String> given, Optional<String> node) throws Refusal {
        Snapshot now = session.snapshot();
        if (given.isPresent()) {
            session.print(of(session, now, Integer.MAX_VALUE, true).text(given.get(), node));
            return ExitCode.OK;
        }
        List<Instance> instances = now.report().instances();
        Set<String> down = instances.stream()
                .filter(i -> !i.active() || i.failed())
                .map(i -> ResourceTree.primitiveId(i.id()))
                .collect(Collectors.toSet());
        List<Element> unhappy = new ResourceTree(now.cib())
                .roots().stream()
                        .filter(root -> ResourceTree.primitivesIn(root).stream().anyMatch(down::contains))
                        .toList();
        if (unhappy.isEmpty()) {
            session.println("All resources are running normally; use -r RESOURCE to explain one.");
            return ExitCode.OK;
        }
        Why why = of(session, now, Math.max(1, MAX_PLANNED_INSTANCES / instances.size()), true);
        for (Element root : unhappy) {
            session.print(why.text(root.id(), node));
        }
        if (why.decisive.hasSkipped()) {
            session.println("Some resources show only their factors; use -r RESOURCE to find the decisive one.");
        }
        return ExitCode.OK;
    }

    /** {@code systole why RESOURCE [NODE]}. */
    public static ExitCode run(Session session) throws Refusal, UsageError {
        String id = session.words().operand(1, "the resource");
        Optional<String> node = session.words().operands().stream().skip(2).findFirst();
        Why why = of(
                session, session.snapshot(), Integer.MAX_VALUE, session.words().has("scores"));
        session.print(why.text(id, node));
        List<Link> evidence = session.snapshot().status().evidence(id).stream()
                .filter(link -> node.isEmpty() || !link.target() || link.node().equals(node.get()))
                .toList();
        session.print(EvidenceText.of(evidence));
        printLastDrill(session, why.tree.needAny(id).getFirst().id());
        session.data(
                "evidence",
                evidence,
                "node target link verdict text max_age_seconds",
                link -> List.of(
                        link.node(),
                        link.target(),
                        link.name(),
                        link.verdict().key(),
                        link.text(),
                        link.maxAge().map(Duration::toSeconds).orElse(0L)));
        why.snapshot.failedFirstProbes().forEach(problem -> session.println("Note: " + problem.cause()));
        session.data("summary", why.verdict(id));
        session.data(
                "reasons",
                new Insights(why.snapshot, session.forecast())
                        .story(id).causes().stream()
                                .filter(c -> c.node().isEmpty()
                                        || node.orElse(c.node()).equals(c.node()))
                                .toList(),
                "resource node rule object score text",
                c -> List.of(c.resource(), c.node(), c.rule(), c.object(), c.score(), c.sentence()));
        return ExitCode.OK;
    }

    private static void printLastDrill(Session session, String service) {
        DrillVerdict last = session.snapshot().outages().drills().get(service);
        if (last != null) {
            session.println("Last drill, " + session.show().time(last.at()) + ": " + last.sentence(service));
            session.data(
                    "last_drill",
                    Json.object(
                            "passed", last.passed(),
                            "time", last.at(),
                            "reason", last.reason(),
                            "fence", last.fence()));
        }
    }

    /** The text for one resource. */
    static String of(Snapshot snapshot, Session.Forecast forecast, String id, Optional<String> node) throws Refusal {
        return new Why(snapshot, forecast.why(snapshot, () -> {}), Integer.MAX_VALUE, true).text(id, node);
    }

    private List<Instance> instances(String id) {
        return instancesById.computeIfAbsent(id, _ -> {
            Set<String> members = Set.copyOf(tree.anyPath(id)
                    .map(p -> ResourceTree.primitivesIn(ResourceTree.last(p)))
                    .orElse(List.of()));
            return report.instances().stream()
                    .filter(i -> members.contains(ResourceTree.primitiveId(i.id())))
                    .toList();
        });
    }

    /** The primitives of the resource, each with whether it runs anywhere. */
    private Map<String, Boolean> running(String id) {
        Map<String, Boolean> running = new LinkedHashMap<>();
        instances(id).forEach(i -> running.merge(ResourceTree.primitiveId(i.id()), i.active(), Boolean::logicalOr));
        return running;
    }

    private String text(String id, Optional<String> node) throws Refusal {
        List<Element> path = tree.needAny(id);
        if (node.isPresent()) {
            tree.node(node.get());
        }
        StringBuilder out = new StringBuilder();
        out.append(verdict(id)).append('\n');
        List<String> causes = decisive.lines(running(id));
        (causes.isEmpty() ? placement(path) : causes)
                .forEach(l -> out.append("  ").append(l).append('\n'));
        general().forEach(l -> out.append("  ").append(l).append('\n'));
        Map<String, Set<String>> byNode = reasons(ResourceTree.relatives(path));
        byNode.getOrDefault("", Set.of())
                .forEach(l -> out.append("  ").append(l).append('\n'));
        for (NodeLine line : report.nodes()) {
            if (node.isPresent() && !node.get().equals(line.name())) {
                continue;
            }
            List<String> here = new ArrayList<>();
            if (!line.state().equals("online")) {
                here.add("the node is " + line.state() + remedy(line));
            }
            here.addAll(byNode.getOrDefault(line.name(), Set.of()));
            here.addAll(failures(ResourceTree.relatives(path), line.name()));
            if (here.isEmpty() && !showsScores) {
                node.ifPresent(name -> out.append("  Nothing keeps it off " + name + ".\n"));
                continue;
            }
            out.append("  on ")
                    .append(line.name())
                    .append(":")
                    .append(marks(id, line.name()))
                    .append('\n');
            here.forEach(l -> out.append("    ").append(l).append('\n'));
        }
        blocked(ResourceTree.relatives(path))
                .forEach(l -> out.append("  ").append(l).append('\n'));
        return out.append(showsScores ? "" : "For the scores, run: systole why " + id + " --scores\n")
                .toString();
    }

    /** Why a resource that runs on one node is there. */
    private List<String> placement(List<Element> path) {
        return report.resources().stream()
                .filter(item -> item.id().equals(path.get(0).id()))
                .filter(item -> item.nodes().size() == 1 && !(item instanceof ClusterReport.Clone))
                .map(item -> whereabouts.plainReason(item, item.nodes().get(0)))
                .filter(reason -> !reason.equals("-"))
                .map(reason -> "Reason: " + reason + ".")
                .toList();
    }

    private String verdict(String id) {
        List<Instance> all = instances(id);
        List<String> where = nodes(all, place -> !place.unclean() || place.failed());
        List<String> promoted =
                nodes(all, place -> !place.unclean() && place.role().equals("Promoted"));
        List<String> lost = nodes(all, place -> place.unclean() && !place.failed());
        String lastSeen =
                " was last seen on " + String.join(" and ", lost) + "; whether it still runs there is unknown.";
        long stopped = all.stream().filter(i -> !i.active()).count();
        String missing = stopped == 0 || all.size() == 1
                ? ""
                : "; stopped: "
                        + String.join(
                                " ",
                                all.stream()
                                        .filter(i -> !i.active())
                                        .map(Instance::id)
                                        .distinct()
                                        .toList());
        if (where.isEmpty()) {
            return id + (lost.isEmpty() ? " is not running." : lastSeen);
        }
        List<String> failed = nodes(all, Place::failed);
        return id + (failed.isEmpty() ? " is running on " : " failed on ")
                + String.join(" and ", failed.isEmpty() ? where : failed)
                + (promoted.isEmpty() || !failed.isEmpty() ? "" : ", promoted on " + String.join(" and ", promoted))
                + missing + "." + (lost.isEmpty() ? "" : " It" + lastSeen);
    }

    private static List<String> nodes(List<Instance> instances, Predicate<Place> which) {
        return instances.stream()
                .flatMap(i -> i.places().stream())
                .filter(which)
                .map(Place::node)
                .distinct()
                .toList();
    }

    private String marks(String id, String node) {
        List<String> roles = instances(id).stream()
                .flatMap(i -> i.places().stream().filter(p -> p.node().equals(node)))
                .map(p -> p.failed() ? "FAILED" : p.unclean() ? "unknown" : p.role())
                .distinct()
                .toList();
        return roles.isEmpty() ? "" : " " + String.join(", ", roles);
    }

    private List<String> general() {
        List<String> out = new ArrayList<>();
        if (!snapshot.quorate()) {
            out.add("This node has no quorum: nothing is started until a majority of the nodes is back.");
        }
        if (report.summary().maintenance()) {
            out.add("The cluster is in maintenance mode; to end it, run: systole maintenance off");
        }
        out.addAll(Problem.causes(snapshot.problems()));
        Status.waitLines(snapshot).forEach(out::add);
        return out;
    }

    private static String remedy(NodeLine line) {
        if (line.unclean()) {
            return "; it must be fenced first, or an operator must confirm that it is down: systole fence confirm "
                    + line.name();
        }
        if (line.standbyOnFail()) {
            return "; fix the failed resource, then run: systole resource cleanup node=" + line.name();
        }
        return line.standby() ? "; to end standby, run: systole online " + line.name() : "";
    }

    private Map<String, Set<String>> reasons(Set<String> names) {
        Map<String, Set<String>> out = new LinkedHashMap<>();
        snapshot.plan().stream()
                .flatMap(p -> p.reasons().stream())
                .filter(r ->
                        names.contains(ResourceTree.primitiveId(r.resource().value())))
                .filter(r -> showsScores || !isOnlyScore(r))
                .forEach(r -> out.computeIfAbsent(r.node(), n -> new LinkedHashSet<>())
                        .add(showsScores ? sentence(r) : r.sentence()));
        return out;
    }

    private static boolean isOnlyScore(Plan.Reason reason) {
        return reason.rule().equals("TIE-BREAK") || !(reason.score().isEmpty() || Whereabouts.isAgainst(reason));
    }

    private static String sentence(Plan.Reason reason) {
        String effect = reason.score().isEmpty() ? "" : " [" + reason.score() + "]";
        String object = reason.object().isEmpty() ? "" : " (" + reason.object() + ")";
        return reason.rule() + effect + object + ": " + reason.sentence();
    }

    /** What went wrong there, in the words of the agent; what a timeout left to be seen is part of them. */
    private List<String> failures(Set<String> names, String node) {
        return report.failures().stream()
                .filter(f -> f.node().equals(node))
                .filter(f -> names.contains(ResourceTree.primitiveId(f.resource())))
                .map(Why::failure)
                .toList();
    }

    private static String failure(Failure failure) {
        OperationLine operation = failure.operation();
        String outcome = operation.status() == 0
                ? operation.rcText() + " (" + operation.rc() + ")"
                : operation.statusText().toLowerCase(Locale.ROOT);
        return "the " + operation.task() + " of " + failure.resource() + " failed with result " + outcome + " after "
                + operation.tookMillis() + " ms"
                + (operation.reason().isEmpty() ? "" : ": " + operation.reason());
    }

    private List<String> blocked(Set<String> names) {
        return snapshot.plan().stream()
                .flatMap(p -> p.steps().stream())
                .filter(s -> !s.blocked().isEmpty() && !Steps.text(s).isEmpty())
                .filter(s -> Steps.about(s).stream().anyMatch(names::contains))
                .map(s -> "cannot " + Steps.text(s) + ": " + s.blocked())
                .toList();
    }
}
