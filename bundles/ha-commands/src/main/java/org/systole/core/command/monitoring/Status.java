package org.systole.core.command.monitoring;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.cib.CibVersion;
import org.systole.cib.report.ClusterReport;
import org.systole.cib.report.ClusterReport.Instance;
import org.systole.cib.report.ClusterReport.Item;
import org.systole.cib.report.ClusterReport.NodeLine;
import org.systole.core.command.ClusterAccess.FencingRecord;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.ExitCode;
import org.systole.core.command.Steps;
import org.systole.core.command.operation.FailedActions;
import org.systole.core.command.operation.Tickets;
import org.systole.core.command.session.Columns;
import org.systole.core.command.session.Session;
import org.systole.core.model.ClusterHealth;
import org.systole.core.model.NodeRanges;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.core.state.Capabilities;
import org.systole.core.state.report.DrillConstraint;
import org.systole.core.status.StatusModel;
import org.systole.core.status.StatusModel.Forecast;
import org.systole.policy.Plan;

/** The first screen: a verdict, what is wrong, where things are and why, and where they would go. */
public final class Status {
    private static final int MAX_FOLDED_LINES = 10;

    private final Session session;
    private final Snapshot snapshot;
    private final ClusterReport report;
    private final Whereabouts whereabouts;
    private final ClusterHealth health;
    private final Map<String, Forecast> forecasts = new LinkedHashMap<>();

    private final boolean folded;

    private Status(Session session) {
        boolean full = session.words().has("full");
        this.session = session;
        Snapshot now = session.snapshot();
        this.folded = !full && now.report().nodes().size() > NodeRanges.MAX_UNFOLDED;
        // The summary of a healthy cluster shows nothing of the plan.
        this.snapshot = folded
                        && !session.wantsData()
                        && now.status().health().problems().isEmpty()
                ? now
                : session.planned(now);
        this.report = snapshot.report();

        boolean forecast = full || snapshot.status().areForecastsCheap();
        if (forecast) {
            forecasts.putAll(losses(session, snapshot.status()));
        }
        this.health = forecast
                ? snapshot.status().healthWithForecasts()
                : snapshot.status().health();
        this.whereabouts =
                new Whereabouts(report, snapshot.plan().map(Plan::reasons).orElse(List.of()));
    }

    /** The forecast for each online node, one at a time, for as long as the caller waits. The model keeps them. */
    static Map<String, Forecast> losses(Session session, StatusModel status) {
        Map<String, Forecast> losses = new LinkedHashMap<>();
        for (String node : status.onlineNodes()) {
            session.requireCaller();
            losses.put(node, status.ifLost(node));
        }
        return losses;
    }

    public static ExitCode print(Session session) {
        Status status = new Status(session);
        session.print(status.text());
        status.data();
        return status.health.problems().isEmpty() ? ExitCode.OK : ExitCode.ERROR;
    }

    /** What is printed. */
    static String text(Session session) {
        return new Status(session).text();
    }

    public static String line(Problem problem) {
        return problem.cause() + " [" + problem.code().severity() + " " + problem.id() + "]";
    }

    /** The waits that are not already listed as problems. */
    static Stream<String> waitLines(Snapshot snapshot) {
        return snapshot.waits().stream()
                .filter(wait -> wait.problem().isEmpty())
                .map(wait -> wait.text() + " [" + wait.kind().key() + "]");
    }

    static void problems(Session session, ClusterHealth health) {
        session.data(
                "problems",
                health.details(),
                "code severity subject cause remedy acknowledged",
                p -> List.of(p.code(), p.severity(), p.subject(), p.cause(), p.remedy(), p.acknowledged()));
    }

    private void data() {
        session.data("health", health.verdict().replaceFirst(" \\(.*", ""));
        session.data("quorate", snapshot.quorate());
        session.data("coordinator", snapshot.coordinator().map(NodeId::value).orElse(""));
        session.data("version", CibVersion.of(snapshot.cib()));
        problems(session, health);
        session.data("nodes", report.nodes(), "name state online", n -> List.of(n.name(), n.state(), n.online()));
        session.data(
                "resources",
                report.resources(),
                "id state nodes promoted managed disabled",
                r -> List.of(
                        r.id(),
                        row(r).get(1).replaceFirst(" \\(.*", "").toLowerCase(Locale.ROOT),
                        r.nodes(),
                        primaries(r),
                        r.managed(),
                        r.disabled()));
        session.data(
                "failover",
                forecasts.entrySet(),
                "node survived summary destinations",
                f -> List.of(
                        f.getKey(),
                        f.getValue().survived(),
                        f.getValue().summary(),
                        f.getValue().destinations()));
        session.data(
                "recoveries",
                report.resources().stream()
                        .flatMap(item -> snapshot.outages().lastRecovery(item.id()).stream())
                        .toList(),
                "service duration_ms ended_ms age_ms cause drill",
                r -> List.of(
                        r.service(),
                        r.millis(0),
                        r.ended(),
                        Math.max(0, session.clock().millis() - r.ended()),
                        r.cause().label(),
                        r.drill()));
        session.data("plan", doing());
        session.data(
                "waits",
                snapshot.waits(),
                "kind nodes reason deadline remedy",
                w -> List.of(
                        w.kind().key(),
                        w.nodes(),
                        w.reason(),
                        w.deadline().map(Instant::toString).orElse(""),
                        w.remedy()));
        session.data(
                "failures",
                FailedActions.newestFirst(snapshot),
                "time action resource node result reason",
                f -> List.of(
                        f.operation().at(),
                        f.operation().task(),
                        f.resource(),
                        f.node(),
                        FailedActions.result(f.operation()),
                        f.operation().reason()));
    }

    private static List<String> primaries(Item item) {
        return item.instances().stream()
                .flatMap(i -> i.places().stream())
                .filter(p -> p.role().equals("Promoted"))
                .map(ClusterReport.Place::node)
                .distinct()
                .toList();
    }

    private String text() {
        StringBuilder text = new StringBuilder(verdict()).append('\n');
        Map<Boolean, List<Problem>> byIsCause = health.problems().stream()
                .collect(Collectors.partitioningBy(
                        problem -> problem.code().group().compareTo(ProblemCode.Group.OUTAGE) < 0));
        problemLines(byIsCause.get(true)).forEach(line -> text.append("  ! " + line + "\n"));
        waitLines(snapshot)
                .limit(folded ? MAX_FOLDED_LINES : Long.MAX_VALUE)
                .forEach(line -> text.append("WAIT   " + line + "\n"));
        problemLines(byIsCause.get(false)).forEach(line -> text.append("  ! " + line + "\n"));
        problemLines(health.acknowledged()).forEach(line -> text.append("  acknowledged: " + line + "\n"));
        text.append(table()).append("NODES  ").append(nodes()).append('\n');
        // In a large cluster each node may have a fence device of its own.
        grouped(
                        forecasts.keySet(),
                        node -> folded && forecasts.get(node).survived()
                                ? "survived"
                                : forecasts.get(node).summary())
                .entrySet()
                .stream()
                .limit(folded ? MAX_FOLDED_LINES : Long.MAX_VALUE)
                .forEach(loss -> text.append(
                        "LOSS   of " + NodeRanges.list(loss.getValue(), " or ") + " is " + loss.getKey() + "\n"));
        doing().stream()
                .limit(folded ? MAX_FOLDED_LINES : Long.MAX_VALUE)
                .forEach(l -> text.append("DOING  ").append(l).append('\n'));
        DrillConstraint.in(snapshot.cib().childOrEmpty("configuration"))
                .ifPresent(drill -> text.append("NOTE   a drill of " + drill.service() + " is in progress on "
                        + drill.owner() + "; to end it, run: systole resource clear " + drill.service() + "\n"));
        text.append(failureNotes()).append(Tickets.notes(snapshot.cib()));
        snapshot.present().forEach(node -> text.append(restartNote(node)));
        snapshot.plugins().notes().forEach(note -> text.append("NOTE   " + note + "\n"));
        text.append(folded ? "NOTE   this is a summary; for everything, run: systole status --full\n" : "");
        return text.toString();
    }

    private static <T, K> Map<K, List<T>> grouped(Collection<T> values, Function<T, K> key) {
        return values.stream().collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()));
    }

    private List<String> problemLines(List<Problem> problems) {
        List<String> lines = new ArrayList<>();
        grouped(problems, Problem::code).forEach((code, alike) -> {
            int shown = folded && alike.size() > MAX_FOLDED_LINES ? 2 : alike.size();
            alike.subList(0, shown).forEach(problem -> lines.add(line(problem)));
            if (shown < alike.size()) {
                lines.add("and " + (alike.size() - shown) + " more [" + code.severity() + " " + code.key() + "]");
            }
        });
        return lines;
    }

    private String nodes() {
        if (!folded) {
            return report.nodes().stream().map(this::node).collect(Collectors.joining("  "));
        }
        return grouped(report.nodes(), NodeLine::state).entrySet().stream()
                .sorted(Comparator.comparing(group -> group.getKey().equals("online")))
                .map(group -> NodeRanges.fold(
                                group.getValue().stream().map(NodeLine::name).toList()) + " "
                        + (group.getKey().equals("online") ? "ok" : group.getKey()))
                .collect(Collectors.joining("  "));
    }

    /** Notes and not problems, because a cluster that has recovered is healthy. */
    private String failureNotes() {
        List<ClusterReport.Failure> failures = FailedActions.newestFirst(snapshot);
        int shown = session.words().has("full") ? failures.size() : Math.min(failures.size(), MAX_FOLDED_LINES);
        StringBuilder text = new StringBuilder();
        failures.subList(0, shown)
                .forEach(f -> text.append("NOTE   the %s of %s failed on %s %s ago: %s\n"
                        .formatted(
                                f.operation().task(),
                                f.resource(),
                                f.node(),
                                age(Instant.ofEpochSecond(f.operation().at())),
                                FailedActions.resultAndReason(f.operation()).replaceAll("\\s+", " "))));
        if (shown < failures.size()) {
            text.append("NOTE   " + (failures.size() - shown) + " earlier failures are listed by: systole history\n");
        }
        return failures.isEmpty() ? "" : text + "NOTE   to clear failures, run: systole resource cleanup RESOURCE\n";
    }

    /** A note and not a problem, because a rolling restart waits for HEALTHY while other nodes are still due. */
    private String restartNote(NodeId node) {
        String updated = String.join(
                " and ",
                Capabilities.of(snapshot.agents().getOrDefault(node, new TreeSet<>()))
                        .updatedProducts());
        return updated.isEmpty() ? "" : "NOTE   restart " + node + " to use the updated " + updated + "\n";
    }

    private String verdict() {
        String name = report.summary().options().getOrDefault("cluster-name", "cluster");
        long online = report.nodes().stream().filter(NodeLine::online).count();
        int nodes = report.nodes().size();
        ClusterReport.LastChange change = report.summary().lastChange();
        String by = change.user().isEmpty() ? "" : " by " + change.user() + " with " + change.client();
        return String.format(
                "%s  %s   online %d/%d (quorum needs %d)   coordinator %s   config %s%s",
                name.toUpperCase(Locale.ROOT),
                health.verdict(),
                online,
                nodes,
                snapshot.votes().needed(),
                snapshot.coordinator().map(NodeId::value).orElse("none"),
                CibVersion.of(snapshot.cib()),
                by);
    }

    private String table() {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("RESOURCE", "STATE", "ON", "SINCE", "WHY-HERE", "NEXT-IF-LOST"));
        report.resources().forEach(r -> rows.add(row(r)));
        if (rows.size() == 1) {
            return "No resources are configured.\n";
        }
        if (!folded) {
            return Columns.of(withRecoveries(rows));
        }
        String counts = grouped(rows.subList(1, rows.size()), row -> row.get(1)).entrySet().stream()
                .map(state -> state.getValue().size() + " " + state.getKey())
                .collect(Collectors.joining(", "));
        rows.removeIf(row -> row.get(1).equals("running"));
        return (rows.size() == 1 ? "" : Columns.of(rows.subList(0, Math.min(rows.size(), 1 + MAX_FOLDED_LINES))))
                + "RESOURCES  " + counts + "\n";
    }

    /** Adds a column once a service has recovered. */
    private List<List<String>> withRecoveries(List<List<String>> rows) {
        List<String> column = new ArrayList<>(List.of("LAST-RECOVERY"));
        report.resources()
                .forEach(item -> column.add(snapshot.outages()
                        .lastRecovery(item.id())
                        .map(r -> OutageText.duration(r.millis(0)) + ", " + age(Instant.ofEpochMilli(r.ended()))
                                + " ago (" + (r.drill() ? "drill, " : "")
                                + r.cause().label() + ")")
                        .orElse("-")));
        return column.stream().skip(1).allMatch("-"::equals)
                ? rows
                : IntStream.range(0, rows.size())
                        .mapToObj(i -> Stream.concat(rows.get(i).stream(), Stream.of(column.get(i)))
                                .toList())
                        .toList();
    }

    private List<String> row(Item item) {
        List<Instance> instances = item.instances();
        List<String> on = item.nodes();
        List<String> primaries = primaries(item);
        boolean single = on.size() == 1 && !report.isUnknown(instances) && !(item instanceof ClusterReport.Clone);
        return List.of(
                item.id(),
                report.isUnknown(instances) ? "unknown" : state(item, instances),
                on.isEmpty()
                        ? "-"
                        : NodeRanges.list(
                                on.stream()
                                        .map(n -> on.size() > 1 && isLost(n)
                                                ? n + " (unknown)"
                                                : primaries.contains(n) ? n + " (promoted)" : n)
                                        .toList(),
                                " "),
                single ? since(instances, on.get(0)) : "-",
                single && !(folded && state(item, instances).equals("running")) ? whyHere(item, on.get(0)) : "-",
                single ? next(item, on.get(0)) : primaries.size() == 1 ? next(item, primaries.get(0)) : "-");
    }

    private boolean isLost(String node) {
        return report.node(node)
                .filter(line -> line.unclean() && !line.online())
                .isPresent();
    }

    private String state(Item item, List<Instance> instances) {
        long active = instances.stream().filter(Instance::active).count();
        String note = instances.stream()
                .map(Instance::note)
                .filter(n -> !n.isEmpty())
                .findFirst()
                .map(n -> " (" + n + ")")
                .orElse("");
        if (active > 0
                && instances.stream().flatMap(i -> i.places().stream()).allMatch(p -> p.unclean() && !p.failed())) {
            return "unknown";
        }
        if (instances.stream().anyMatch(Instance::failed)) {
            return "FAILED";
        }
        if (snapshot.status().isDown(item.id())) {
            return "DOWN";
        }
        if (item.unreachable().isPresent()) {
            return "UNREACHABLE";
        }
        Optional<String> changing = instances.stream()
                .map(Instance::role)
                .filter(r -> r.endsWith("ing"))
                .findFirst();
        if (changing.isPresent()) {
            return changing.get().toLowerCase(Locale.ROOT);
        }
        if (instances.stream()
                .anyMatch(one -> !one.active() && snapshot.status().isProbing(one.primitive()))) {
            return "probing";
        }
        if (active > 0 && instances.stream().allMatch(Instance::orphaned)) {
            return "running (orphaned)";
        }
        String service = item.disabled() ? " (disabled)" : item.managed() ? "" : " (unmanaged)";
        if (active == 0) {
            return "stopped" + (service.isEmpty() ? note : service);
        }
        return (item.runs() ? "running" : "partly running") + service;
    }

    /** How long ago the last of the instances was started there. */
    private String since(List<Instance> instances, String node) {
        return whereabouts
                .since(instances, node)
                .map(at -> age(Instant.ofEpochSecond(at)))
                .orElse("-");
    }

    private String age(Instant at) {
        Duration age = Duration.between(at, session.clock().instant());
        if (age.isNegative()) {
            return "0s";
        }
        if (age.toDays() > 0) {
            return age.toDays() + "d" + age.toHoursPart() + "h";
        }
        if (age.toHours() > 0) {
            return age.toHours() + "h" + age.toMinutesPart() + "m";
        }
        return age.toMinutes() > 0 ? age.toMinutes() + "m" + age.toSecondsPart() + "s" : age.toSeconds() + "s";
    }

    private String whyHere(Item item, String node) {
        return whereabouts.plainReason(item, node);
    }

    /** Where the planner would put it if the node were fenced now. */
    private String next(Item item, String node) {
        List<String> places = Optional.ofNullable(forecasts.get(node))
                .map(forecast -> forecast.destinations().get(item.id()))
                .orElse(List.of("-"));
        return places.isEmpty() ? "nowhere" : String.join(" ", places);
    }

    private String node(NodeLine node) {
        if (node.state().equals("online")) {
            return node.name() + " ok";
        }
        // If the node is unclean, a confirmed fencing belongs to an earlier loss.
        Optional<FencingRecord> last = snapshot.fencing().stream()
                .filter(f -> f.target().value().equals(node.name()) && !f.how().equals("on"))
                .reduce((a, b) -> b)
                .filter(f -> !(node.unclean() && f.outcome().equals("confirmed")));
        String fenced = node.online()
                ? ""
                : last.map(f -> ", fencing " + f.outcome()
                                + (f.ended() == 0 ? "" : " " + age(Instant.ofEpochSecond(f.ended())) + " ago"))
                        .orElse("");
        return node.name() + " " + node.state() + fenced;
    }

    private List<String> doing() {
        return Steps.current(snapshot);
    }
}
