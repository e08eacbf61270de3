package org.systole.web.show;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.core.console.ClusterView;
import org.systole.core.console.ClusterView.NodeView;
import org.systole.core.console.ClusterView.ResourceView;
import org.systole.core.console.Insight.Cause;
import org.systole.core.console.Insight.Overview;
import org.systole.core.console.Insight.Presence;
import org.systole.core.model.NodeRanges;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.support.Json;

/**
 * The cluster at one moment, in parts of JSON. What stands in {@code open} holds names and states, never parameters,
 * attributes or the words of agents, devices and people.
 *
 * @param open parts for whoever may look
 * @param closed parts for whoever is logged in, beside the others or in place of them
 * @param forGuests whether people who are not logged in may look at all
 */
record Board(Map<String, String> open, Map<String, String> closed, boolean forGuests) {
    /** Words of agents are cut after this; the page of the resource has them in full. */
    private static final int LONGEST = 300;

    /** The causes of other problems may quote a device, a file or a plug-in. */
    private static final Set<ProblemCode> OPEN = EnumSet.of(
            ProblemCode.NO_QUORUM,
            ProblemCode.NODE_UNCLEAN,
            ProblemCode.NODE_OFFLINE,
            ProblemCode.NODE_STANDBY,
            ProblemCode.MAINTENANCE,
            ProblemCode.RESOURCE_MULTIPLE_ACTIVE,
            ProblemCode.RESOURCE_FAILED,
            ProblemCode.RESOURCE_UNREACHABLE,
            ProblemCode.RESOURCE_STOPPED,
            ProblemCode.RESOURCE_CHANGING,
            ProblemCode.INSTANCE_FAILED,
            ProblemCode.NO_PRIMARY,
            ProblemCode.FAILOVER_NO_QUORUM,
            ProblemCode.FAILOVER_NO_TARGET,
            ProblemCode.LEFTOVER_CONSTRAINT);

    Board {
        open = Collections.unmodifiableMap(open);
        closed = Collections.unmodifiableMap(closed);
    }

    /** Those who may look at nothing get an empty board. */
    Map<String, String> seenBy(boolean administrator) {
        if (!administrator) {
            return forGuests ? open : Map.of();
        }
        Map<String, String> all = new HashMap<>(open);
        all.putAll(closed);
        return all;
    }

    static Board of(Overview overview, Outlook.Known known) {
        ClusterView view = overview.view();
        Map<String, String> open = new HashMap<>();
        open.put("cluster", Json.HTML_SAFE.write(cluster(view, overview.needsFenceDevice())));
        open.put(
                "nodes",
                Json.HTML_SAFE.write(view.nodes().stream().map(Board::node).toList()));
        open.put("problems", problems(view.health().problems(), view, false));
        open.put("acknowledged", problems(view.health().acknowledged(), view, false));
        open.put("doing", Json.HTML_SAFE.write(view.plan().steps()));
        List<String> roots = new ArrayList<>();
        for (ResourceView resource : view.resources()) {
            if (resource.parent().isEmpty()) {
                roots.add(resource.id());
            }
            open.put("resource " + resource.id(), Json.HTML_SAFE.write(resource(overview, resource, known)));
        }
        open.put("resources", Json.HTML_SAFE.write(roots));
        Map<String, String> closed = new HashMap<>();
        closed.put("problems", problems(view.health().problems(), view, true));
        closed.put("acknowledged", problems(view.health().acknowledged(), view, true));
        closed.put(
                "failures",
                Json.HTML_SAFE.write(view.failures().stream().map(Board::cut).toList()));
        closed.put(
                "change", Json.HTML_SAFE.write(Json.object("version", view.configuration(), "by", view.changedBy())));
        return new Board(open, closed, overview.open());
    }

    private static String cut(String text) {
        return text.length() <= LONGEST ? text : text.substring(0, LONGEST) + "…";
    }

    private static Map<String, Object> cluster(ClusterView view, boolean needsFenceDevice) {
        return Json.object(
                "name",
                view.cluster(),
                "node",
                view.node(),
                "version",
                view.version(),
                "coordinator",
                view.coordinator(),
                "quorate",
                view.quorate(),
                "electing",
                view.electing(),
                "maintenance",
                view.maintenance(),
                "online",
                view.nodes().stream().filter(NodeView::online).count(),
                "healthy",
                view.nodes().size() > NodeRanges.MAX_UNFOLDED
                        ? NodeRanges.fold(view.nodes().stream()
                                .filter(node -> node.state().equals("online"))
                                .map(NodeView::name)
                                .toList())
                        : "",
                "voters",
                view.votes().expected(),
                "tolerated",
                Math.max(0, view.votes().toleratedFailures()),
                "needed",
                view.votes().needed(),
                "needsFenceDevice",
                needsFenceDevice);
    }

    private static Map<String, Object> node(NodeView node) {
        return Json.object(
                "name", node.name(),
                "state", node.state(),
                "online", node.online(),
                "standby", node.standby(),
                "maintenance", node.maintenance(),
                "unclean", node.unclean(),
                "running", node.resources().size());
    }

    private static String problems(List<Problem> problems, ClusterView view, boolean administrator) {
        return Json.HTML_SAFE.write(problems.stream()
                .map(problem -> {
                    boolean shown = administrator || OPEN.contains(problem.code());
                    return Json.object(
                            "code",
                            problem.code().key(),
                            "critical",
                            problem.code().critical(),
                            "object",
                            problem.subject(),
                            "sentence",
                            shown ? problem.cause() : "problem " + problem.id(),
                            "advice",
                            shown ? problem.remedy() : "Log in to see the reason.",
                            "remedies",
                            shown ? remedies(problem, view) : List.of());
                })
                .toList());
    }

    /** The remedy of a service that is down only asks why; if it has failed, a cleanup is what follows. */
    private static List<Map<String, Object>> remedies(Problem problem, ClusterView view) {
        boolean failed = problem.code() == ProblemCode.RESOURCE_STOPPED
                && view.resources().stream()
                        .anyMatch(resource -> resource.id().equals(problem.subject()) && resource.failCount() > 0);
        return RemedyButtons.in(problem.remedy() + (failed ? "; systole resource cleanup " + problem.subject() : ""));
    }

    private static Map<String, Object> resource(Overview overview, ResourceView r, Outlook.Known known) {
        SortedMap<String, Presence> places = overview.places().getOrDefault(r.id(), new TreeMap<>());
        Map<String, Object> where = new TreeMap<>();
        places.forEach((node, p) -> where.put(
                node,
                Json.object(
                        "role", p.role(),
                        "active", p.active(),
                        "all", p.all(),
                        "failed", p.failed(),
                        "unclean", p.unclean(),
                        "unreachable", p.unreachable(),
                        "since", p.since())));
        Map<String, Object> out = Json.object(
                "id", r.id(),
                "kind", r.kind(),
                "parent", r.parent(),
                "members", r.members(),
                "agent", r.agent(),
                "managed", r.managed(),
                "disabled", r.disabled(),
                "blocked", r.blocked(),
                "running", r.running(),
                "failed", r.failed(),
                "failures", r.failCount(),
                "note", r.note(),
                "places", where);
        r.lastRecovery()
                .ifPresent(last -> out.put(
                        "recovery",
                        Json.object(
                                "millis",
                                last.millis(),
                                "ended",
                                last.ended() / 1000,
                                "cause",
                                last.cause(),
                                "drill",
                                last.drill())));
        if (places.size() == 1) {
            String node = places.firstKey();
            known.cause(r.id(), node).ifPresent(c -> out.put("why", cause(c)));
            known.next(r.id(), node).ifPresent(n -> out.put("next", n));
        }
        return out;
    }

    static Map<String, Object> cause(Cause c) {
        return Json.object(
                "resource", c.resource(),
                "node", c.node(),
                "rule", c.rule(),
                "object", c.object(),
                "score", c.score(),
                "sentence", c.sentence());
    }
}
