package org.systole.core.controller.event;

import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.model.NodeRanges;
import org.systole.core.model.Wait;
import org.systole.core.model.Wait.Action;
import org.systole.core.model.Wait.Kind;
import org.systole.core.state.operation.Intent;

/**
 * Decides whether a start, a declaration of loss or a fencing waits. After each event the coordinator empties the list,
 * and has its parts add the waits that apply now. The status shows the same list.
 */
public final class WaitList {
    /** Stands in a reason or a remedy for the nodes. Waits that differ only in their nodes are merged. */
    public static final String NODES = "{nodes}";

    public static final String START_OR_CONFIRM =
            "Start or reconnect it. If it is off, run: systole fence confirm " + NODES;

    /** For a wait whose starts the plan or {@code Admission} has already withheld. */
    public static final Predicate<Intent> ALREADY_REFUSED = intent -> false;

    static final Predicate<Intent> ALL_STARTS = intent -> intent.destination().isPresent();

    private final Knowledge known;
    private final Map<Cause, SortedSet<NodeId>> waits = new LinkedHashMap<>();

    /** Folding the names of hundreds of workers is too slow to repeat after each event. */
    private Map.Entry<List<String>, String> folded = Map.entry(List.of(), "");

    private record Cause(
            Kind kind,
            String reason,
            Optional<Instant> deadline,
            String remedy,
            Predicate<Intent> starts,
            List<ResourceId> resources) {}

    public WaitList(Knowledge known) {
        this.known = known;
    }

    public void clear(Predicate<Action> which) {
        waits.keySet().removeIf(cause -> which.test(cause.kind().action()));
    }

    /** Adds a wait that ends at this monotonic time, unless it is over. One for starts postpones all of them. */
    public void addUntil(long endMillis, Kind kind, Collection<NodeId> nodes, String reason) {
        if (known.nowMillis < endMillis) {
            addUntil(Instant.ofEpochSecond(known.clock.secondsAt(endMillis)), kind, nodes, reason);
        }
    }

    public void addUntil(Instant end, Kind kind, Collection<NodeId> nodes, String reason) {
        add(new Cause(kind, reason, Optional.of(end), "", ALL_STARTS, List.of()), nodes);
    }

    /** Adds a wait without a deadline. An empty remedy stands for that of the kind's problem code. */
    public void add(Kind kind, NodeId node, String reason, String remedy) {
        add(kind, List.of(node), reason, remedy, ALL_STARTS);
    }

    /** The same for only some starts. */
    public void add(Kind kind, Collection<NodeId> nodes, String reason, String remedy, Predicate<Intent> starts) {
        add(new Cause(kind, reason, Optional.empty(), remedy, starts, List.of()), nodes);
    }

    /** Adds a wait for resources that the node may be running without a record. */
    public void addUnrecorded(NodeId node, List<ResourceId> resources, String reason, String remedy) {
        Predicate<Intent> starts = intent -> intent.destination().isPresent()
                && (intent.operation().equals("promote") || known.state.facts().exclusive(intent.resource()))
                && resources.contains(intent.resource());
        add(new Cause(Kind.UNRECORDED_RESOURCE, reason, Optional.empty(), remedy, starts, resources), List.of(node));
    }

    private void add(Cause cause, Collection<NodeId> nodes) {
        waits.computeIfAbsent(cause, first -> new TreeSet<>()).addAll(nodes);
    }

    public boolean postpones(Intent intent) {
        return waits.keySet().stream()
                .anyMatch(cause ->
                        cause.kind().action() == Action.START && cause.starts().test(intent));
    }

    public boolean postpones(Action action, NodeId node) {
        return waits.entrySet().stream()
                .anyMatch(wait -> wait.getKey().kind().action() == action
                        && wait.getValue().contains(node));
    }

    public boolean isEmpty() {
        return waits.isEmpty();
    }

    public List<Wait> all() {
        return waits.entrySet().stream()
                .map(wait -> toWait(wait.getKey(), wait.getValue()))
                .toList();
    }

    private Wait toWait(Cause cause, SortedSet<NodeId> nodes) {
        List<String> names = nodes.stream().map(NodeId::value).toList();
        if (cause.reason().contains(NODES) && !folded.getKey().equals(names)) {
            folded = Map.entry(names, NodeRanges.fold(names));
        }
        String remedy = cause.remedy().replace(NODES, names.size() == 1 ? names.get(0) : "NODE");
        String reason = cause.reason().replace(NODES, folded.getValue());
        return new Wait(cause.kind(), names, reason, cause.deadline(), remedy, cause.resources());
    }
}
