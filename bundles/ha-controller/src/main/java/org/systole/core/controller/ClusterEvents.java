package org.systole.core.controller;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.api.notify.ClusterEvent;
import org.systole.cib.Element;
import org.systole.cib.InstanceIds;
import org.systole.cib.report.OperationLine;
import org.systole.cib.view.resource.TargetRole;
import org.systole.core.model.Position;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Demand;
import org.systole.core.state.Fencing;
import org.systole.core.state.Life;
import org.systole.core.state.NodeAttributes;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.operation.Known;
import org.systole.core.state.operation.OperationRecord;
import org.systole.core.state.operation.ResourceRecord;

/** What an operator wants to hear of the difference between two states. */
public final class ClusterEvents {
    /** What the title of an attempt begins with. */
    static final String FENCING = "fencing ";

    static final String UNFENCING = "unfencing ";

    private final Position position;
    private final Instant time;
    private final ClusterState state;
    private final List<ClusterEvent> events = new ArrayList<>();

    private ClusterEvents(Position position, Instant time, ClusterState state) {
        this.position = position;
        this.time = time;
        this.state = state;
    }

    public static List<ClusterEvent> between(ClusterState before, ClusterState after, Position position, long time) {
        ClusterEvents found = new ClusterEvents(position, Instant.ofEpochSecond(time), after);
        if (before.seeded() && before != after) {
            after.nodes().values().forEach(n -> found.compare(before.node(n.node()), n));
            found.fencings(before, after);
            if (after.version().epoch() != before.version().epoch()
                    || after.version().adminEpoch() != before.version().adminEpoch()) {
                found.configurationChange();
            }
        }
        return found.events;
    }

    /** The last change is stored as user, program, time and reason. */
    private void configurationChange() {
        String[] change = (state.lastChange() + "\t\t\t").split("\t", 4);
        String version = state.version().adminEpoch() + "." + state.version().epoch();
        events.add(new ClusterEvent(
                position + "." + events.size(),
                time,
                ClusterEvent.Kind.CONFIGURATION_CHANGED,
                "",
                "",
                "configuration is now " + state.version(),
                state.lastChange().replace('\t', ' '),
                Map.of("version", version, "user", change[0], "client", change[1], "reason", change[3].strip())));
    }

    /** Empty if the state alone does not explain the stop, as with a move or a constraint. */
    private Optional<String> causeOfStop(NodeId node, String resource, Known was) {
        if (was.failed()) {
            return Optional.of("it had failed");
        }
        if (state.node(node).draining()) {
            return Optional.of("the node is being drained");
        }
        if (NodeAttributes.isStandby(state, node)) {
            return Optional.of("the node is in standby");
        }
        return state.view()
                .primitive(new ResourceId(InstanceIds.withoutNumber(resource)))
                .filter(primitive -> primitive.targetRole() == TargetRole.STOPPED)
                .map(primitive -> "it is disabled");
    }

    private void add(ClusterEvent.Kind kind, String node, String resource, String title, String text) {
        events.add(new ClusterEvent(position + "." + events.size(), time, kind, node, resource, title, text, Map.of()));
    }

    /** An event of a resource, with its group and the result of its latest operation. */
    private void add(
            ClusterEvent.Kind kind, String node, String resource, ResourceRecord record, String title, String text) {
        add(kind, node, resource, record, title, text, Optional.empty());
    }

    private void add(
            ClusterEvent.Kind kind,
            String node,
            String resource,
            ResourceRecord record,
            String title,
            String text,
            Optional<String> cause) {
        Map<String, String> details = new TreeMap<>(place(resource));
        cause.ifPresent(words -> details.put("cause", words));
        record.history().values().stream()
                .max(Comparator.comparingLong(OperationRecord::call))
                .ifPresent(line -> details.putAll(AlertAgentEvents.details(line)));
        events.add(new ClusterEvent(position + "." + events.size(), time, kind, node, resource, title, text, details));
    }

    /** The group a resource is in, and the how manieth member it is; empty for one that is in none. */
    private Map<String, String> place(String resource) {
        String id = InstanceIds.withoutNumber(resource);
        return state.facts()
                .group(id)
                .map(group -> Map.of(
                        "group",
                        group.id(),
                        "member",
                        String.valueOf(group.children("primitive")
                                        .map(Element::id)
                                        .toList()
                                        .indexOf(id)
                                + 1)))
                .orElse(Map.of());
    }

    private void compare(NodeRecord before, NodeRecord after) {
        if (before == after) {
            return;
        }
        String node = after.node().value();
        if (before.life() != after.life() || !before.incarnation().equals(after.incarnation())) {
            life(before, after, node);
        }
        after.changedSince(before).stream()
                .filter(after.resources()::containsKey)
                .forEach(id -> resource(
                        node,
                        id.value(),
                        Optional.ofNullable(before.resources().get(id)),
                        after.resources().get(id)));
    }

    private void life(NodeRecord before, NodeRecord after, String node) {
        switch (after.life()) {
            case ONLINE -> add(ClusterEvent.Kind.NODE_JOINED, node, "", node + " is online", "");
            case UNCLEAN -> {
                if (before.life() != Life.UNCLEAN) {
                    add(ClusterEvent.Kind.NODE_LOST, node, "", node + " is unclean: it " + after.why(), after.why());
                }
            }
            case DOWN ->
                add(
                        after.drained() ? ClusterEvent.Kind.NODE_LEFT : ClusterEvent.Kind.NODE_FENCED,
                        node,
                        "",
                        node + " is down: " + after.why(),
                        after.why());
            case UNSEEN -> {
                // never seen stays never seen: nothing to tell
            }
        }
    }

    private void resource(String node, String resource, Optional<ResourceRecord> before, ResourceRecord after) {
        Known was = before.map(ResourceRecord::known).orElse(Known.UNHEARD);
        boolean held = before.filter(ResourceRecord::ranBeforeHold).isPresent();
        if (was == after.known() || after.pending().isPresent() || (held && after.runs())) {
            return;
        }
        boolean wasActive = was == Known.STARTED || was == Known.PROMOTED || was.failed() || held;
        switch (after.known()) {
            case STARTED, PROMOTED ->
                add(ClusterEvent.Kind.RESOURCE_STARTED, node, resource, after, resource + " runs on " + node, "");
            case STOPPED -> {
                if (wasActive) {
                    add(
                            ClusterEvent.Kind.RESOURCE_STOPPED,
                            node,
                            resource,
                            after,
                            resource + " stopped on " + node,
                            "",
                            causeOfStop(new NodeId(node), resource, was));
                }
            }
            case FAILED, FAILED_PROMOTED -> failed(node, resource, after);
            case UNHEARD, UNKNOWN, STRAY -> {
                // a probe is to come and will tell
            }
            case SENT, ARRIVING -> {
                // it is told when it has arrived
            }
        }
    }

    private static String resultText(OperationRecord line) {
        return line.status() == OperationRecord.Ended.DONE
                ? OperationLine.rcText(line.rc())
                : OperationLine.statusText(line.status().code());
    }

    private void failed(String node, String resource, ResourceRecord after) {
        OperationRecord line = after.history().get(resource + "_last_failure_0");
        String what = line == null
                ? "failed"
                : line.operation() + " returned " + line.rc() + " (" + resultText(line) + ") after " + line.tookMillis()
                        + " ms" + (line.reason().isEmpty() ? "" : ": " + line.reason());
        add(
                ClusterEvent.Kind.RESOURCE_FAILED,
                node,
                resource,
                after,
                resource + " failed on " + node + ": " + what,
                what);
    }

    private void fencings(ClusterState before, ClusterState after) {
        after.fencings().forEach((target, attempt) -> {
            if (!before.fencings().containsKey(target)) {
                add(
                        attempt.cuts() ? ClusterEvent.Kind.NODE_LOST : ClusterEvent.Kind.NODE_JOINED,
                        target.value(),
                        "",
                        (attempt.cuts() ? FENCING : UNFENCING) + target + " (" + attempt.how() + ") with "
                                + attempt.device() + " from " + attempt.executor(),
                        attempt.reason());
            }
        });
        for (Fencing ended : after.fencingHistory()) {
            boolean known = before.fencingHistory().stream().anyMatch(f -> f.id().equals(ended.id()));
            if (!known && ended.outcome() == Fencing.Outcome.CONFIRMED && before.beingSwitchedOff(ended.target())) {
                life(
                        before.node(ended.target()),
                        after.node(ended.target()),
                        ended.target().value());
            }
            if (!known && ended.failed() && isWorthTelling(after, ended)) {
                add(
                        ClusterEvent.Kind.FENCING_FAILED,
                        ended.target().value(),
                        "",
                        "fencing " + ended.target() + " with " + ended.device() + " from " + ended.executor() + ": "
                                + ended.outcome() + ": " + ended.said(),
                        ended.said());
            }
        }
    }

    /** Attempts never end: of those in vain the first is told, and then ever fewer, each after twice as many. */
    private static boolean isWorthTelling(ClusterState after, Fencing ended) {
        int tries = after.fencing().demand(ended.target()).map(Demand::tries).orElse(1);
        return Integer.bitCount(tries) == 1;
    }
}
