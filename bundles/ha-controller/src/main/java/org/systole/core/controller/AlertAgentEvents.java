package org.systole.core.controller;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.api.notify.ClusterEvent;
import org.systole.api.notify.ClusterEvent.Kind;
import org.systole.cib.Element;
import org.systole.cib.InstanceIds;
import org.systole.cib.report.OperationLine;
import org.systole.cib.verify.Secrets;
import org.systole.core.model.Position;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Fencing;
import org.systole.core.state.FencingOrder;
import org.systole.core.state.Life;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.operation.OperationRecord;

/**
 * The events that Pacemaker passes to alert agents, found in the difference between two states. Unlike {@link
 * ClusterEvents} they follow operations, not changes of state. The details of an event are the values of the {@code
 * CRM_alert_} variables, by the rest of their names.
 */
public final class AlertAgentEvents {
    /** Pacemaker's return code for an error of no particular kind. */
    private static final int GENERIC_ERROR = -201;

    /** The negated {@code ETIME}: no result came in time. */
    private static final int TIMER_EXPIRED = -62;

    private final ClusterState before;
    private final ClusterState after;
    private final Position position;
    private final Instant time;

    public AlertAgentEvents(ClusterState before, ClusterState after, Position position, Instant time) {
        this.before = before;
        this.after = after;
        this.position = position;
        this.time = time;
    }

    /** Changes of membership, results of fencing and changes of attributes, on all nodes. */
    public List<ClusterEvent> ofCluster() {
        List<ClusterEvent> events = new ArrayList<>();
        after.nodes().values().forEach(node -> membership(before.node(node.node()), node, events));
        fencing(events);
        events.addAll(attributes());
        return events;
    }

    private void membership(NodeRecord was, NodeRecord is, List<ClusterEvent> events) {
        boolean sameLife = was.incarnation().equals(is.incarnation());
        if (was.online() && !is.online()) {
            events.add(membership(is, is.life() == Life.UNCLEAN ? Kind.NODE_LOST : Kind.NODE_LEFT, "lost"));
        } else if (is.online() && !(was.online() && sameLife)) {
            events.add(membership(is, Kind.NODE_JOINED, "member"));
        }
    }

    private ClusterEvent membership(NodeRecord node, Kind kind, String state) {
        Map<String, String> details = Map.of("kind", "node", "desc", state, "nodeid", nodeId(node.node()));
        return event(node.node().value(), kind, node.node(), "", node.node() + " is now " + state, details);
    }

    private String nodeId(NodeId node) {
        return after.configuration()
                .childOrEmpty("nodes")
                .children("node")
                .filter(n -> n.attribute("uname", "").equals(node.value()))
                .map(Element::id)
                .findFirst()
                .orElse(node.value());
    }

    private void fencing(List<ClusterEvent> events) {
        SortedSet<NodeId> confirmed = new TreeSet<>();
        for (Fencing attempt : after.fencingHistory()) {
            boolean known = before.fencingHistory().stream().anyMatch(f -> f.id().equals(attempt.id()));
            if (!known && attempt.outcome() == Fencing.Outcome.CONFIRMED) {
                confirmed.add(attempt.target());
                events.add(fencing(attempt, 0, "OK"));
            } else if (!known && attempt.failed()) {
                int rc = attempt.outcome() == Fencing.Outcome.FAILED ? GENERIC_ERROR : TIMER_EXPIRED;
                events.add(fencing(attempt, rc, "Error " + rc + " (" + attempt.said() + ")"));
            }
        }
        for (NodeRecord node : after.nodes().values()) {
            boolean released = before.node(node.node()).life() == Life.UNCLEAN && node.life() == Life.DOWN;
            // No device was used: an operator confirmed it, or the node's watchdog expired.
            if (released && !confirmed.contains(node.node()) && after.fencingEnabled()) {
                String summary = "Operation off of " + node.node() + ": OK (" + node.why() + ")";
                events.add(fencing(node.node(), FencingOrder.OFF, 0, summary));
            }
        }
    }

    private ClusterEvent fencing(Fencing attempt, int rc, String result) {
        String summary = "Operation " + attempt.how() + " of " + attempt.target() + " by " + attempt.executor()
                + " for " + attempt.order().who() + ": " + result;
        return fencing(attempt.target(), attempt.how(), rc, summary);
    }

    private ClusterEvent fencing(NodeId target, String task, int rc, String summary) {
        Map<String, String> details = Map.of("kind", "fencing", "desc", summary, "task", task, "rc", "" + rc);
        return event(
                "fencing." + target, rc == 0 ? Kind.NODE_FENCED : Kind.FENCING_FAILED, target, "", summary, details);
    }

    /** Transient attributes that were set, changed or deleted, except private ones and Systole's own. */
    public List<ClusterEvent> attributes() {
        List<ClusterEvent> events = new ArrayList<>();
        for (NodeRecord node : after.nodes().values()) {
            SortedMap<String, String> was = before.node(node.node()).attributes();
            if (!was.equals(node.attributes())) {
                SortedSet<String> names = new TreeSet<>(was.keySet());
                names.addAll(node.attributes().keySet());
                names.stream()
                        .filter(name -> !name.startsWith("#") && !name.startsWith(NodeRecord.PRIVATE))
                        .filter(name -> !was.containsKey(name)
                                || !was.get(name).equals(node.attributes().get(name)))
                        .forEach(name -> events.add(attribute(node, name)));
            }
        }
        return events;
    }

    private ClusterEvent attribute(NodeRecord node, String name) {
        String value = Secrets.shown(name, node.attributes().getOrDefault(name, ""));
        return event(
                node.node() + "." + name,
                Kind.ATTRIBUTE_CHANGED,
                node.node(),
                "",
                "attribute " + name + " of " + node.node()
                        + (node.attributes().containsKey(name) ? " is now " + value : " was deleted"),
                Map.of(
                        "kind",
                        "attribute",
                        "nodeid",
                        nodeId(node.node()),
                        "attribute_name",
                        name,
                        "attribute_value",
                        value));
    }

    /** The operations that ended on one node, in order, except probes with the expected result. */
    public List<ClusterEvent> operationsOn(NodeId id) {
        NodeRecord node = after.node(id);
        SortedMap<Long, ClusterEvent> byCall = new TreeMap<>(); // a failure is in the history twice
        for (ResourceId resource : node.changedSince(before.node(id))) {
            if (node.resources().containsKey(resource)) {
                node.resources().get(resource).history().values().stream()
                        .filter(line -> line.call() > before.calls() && !(isProbe(line) && line.asExpected()))
                        .forEach(line -> byCall.put(line.call(), operation(id, resource.value(), line)));
            }
        }
        return List.copyOf(byCall.values());
    }

    private static boolean isProbe(OperationRecord line) {
        return line.operation().equals("monitor") && line.intervalMillis() == 0;
    }

    private ClusterEvent operation(NodeId node, String resource, OperationRecord line) {
        String result = line.status() == OperationRecord.Ended.DONE
                ? OperationLine.rcText(line.rc())
                : OperationLine.statusText(line.status().code());
        Map<String, String> details = new TreeMap<>(details(line));
        details.put("kind", "resource");
        details.put("desc", result);
        after.facts().group(InstanceIds.withoutNumber(resource)).ifPresent(g -> details.put("group", g.id()));
        String title = line.operation() + " of " + resource + " on " + node + ": " + result;
        return event("call." + line.call(), kind(line), node, resource, title, details);
    }

    /** The nearest kind, for the filters {@code kinds} and {@code severity}. */
    private static Kind kind(OperationRecord line) {
        boolean foundActive = isProbe(line) && line.status() == OperationRecord.Ended.DONE && isActive(line.rc());
        if (!line.asExpected() && !foundActive) {
            return Kind.RESOURCE_FAILED;
        }
        return line.operation().equals("stop") ? Kind.RESOURCE_STOPPED : Kind.RESOURCE_STARTED;
    }

    private static boolean isActive(int rc) {
        return rc == 0 || rc == 8;
    }

    /** An operation and its result; times are in milliseconds. */
    static Map<String, String> details(OperationRecord line) {
        return Map.of(
                "task", line.operation(),
                "interval", "" + line.intervalMillis(),
                "rc", "" + line.rc(),
                "target_rc", "" + line.targetRc(),
                "status", "" + line.status().code(),
                "exec_time", "" + line.tookMillis());
    }

    private ClusterEvent event(
            String key, Kind kind, NodeId node, String resource, String title, Map<String, String> details) {
        return new ClusterEvent(position + "." + key, time, kind, node.value(), resource, title, "", details);
    }
}
