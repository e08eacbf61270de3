package org.systole.core.state;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.systole.api.model.NodeId;
import org.systole.core.state.operation.IntentId;

/**
 * All that the cluster knows of fencing: who is to be fenced, attempts under way, and what came of earlier ones.
 *
 * @param demands nodes that are to be fenced, or switched on
 * @param pending attempts under way, by target
 * @param history ended attempts, oldest first, bounded
 * @param brake what {@link Brake} needs to know
 * @param reports what nodes found when they looked at devices
 */
public record FencingRecords(
        SortedMap<NodeId, Demand> demands,
        SortedMap<NodeId, Fencing> pending,
        List<Fencing> history,
        Brake brake,
        DeviceReports reports) {
    /** How many ended attempts are kept. */
    static final int HISTORY = 500;

    public FencingRecords {
        demands = Collections.unmodifiableSortedMap(new TreeMap<>(demands));
        pending = Collections.unmodifiableSortedMap(new TreeMap<>(pending));
        history = List.copyOf(history.subList(Math.max(0, history.size() - HISTORY), history.size()));
        Objects.requireNonNull(brake);
        Objects.requireNonNull(reports);
    }

    static FencingRecords none() {
        return new FencingRecords(new TreeMap<>(), new TreeMap<>(), List.of(), Brake.untouched(), DeviceReports.NONE);
    }

    /** What is asked for a node; empty if nothing is. */
    public Optional<Demand> demand(NodeId target) {
        return Optional.ofNullable(demands.get(target));
    }

    public FencingRecords with(Demand demand) {
        TreeMap<NodeId, Demand> all = new TreeMap<>(demands);
        all.merge(demand.target(), demand, Demand::and);
        return new FencingRecords(all, pending, history, brake, reports);
    }

    /** The same without demands for nodes of which this is true. */
    public FencingRecords withoutDemands(Predicate<Demand> settled) {
        if (demands.values().stream().noneMatch(settled)) {
            return this;
        }
        TreeMap<NodeId, Demand> all = new TreeMap<>(demands);
        all.values().removeIf(settled);
        return new FencingRecords(all, pending, history, brake, reports);
    }

    /** The same without the request and the pending attempt for a node. */
    FencingRecords without(NodeId target) {
        TreeMap<NodeId, Fencing> others = new TreeMap<>(pending);
        others.remove(target);
        return new FencingRecords(demands, others, history, brake, reports)
                .withoutDemands(demand -> demand.target().equals(target));
    }

    public FencingRecords begun(Fencing attempt) {
        TreeMap<NodeId, Fencing> all = new TreeMap<>(pending);
        all.put(attempt.target(), attempt);
        return new FencingRecords(demands, all, history, brake, reports);
    }

    /** The same with this attempt in the history. */
    public FencingRecords ended(Fencing attempt) {
        TreeMap<NodeId, Fencing> under = new TreeMap<>(pending);
        under.remove(attempt.target());
        List<Fencing> all = new ArrayList<>(history);
        all.add(attempt);
        TreeMap<NodeId, Demand> asked = new TreeMap<>(demands);
        if (attempt.failed()) {
            asked.computeIfPresent(attempt.target(), (node, demand) -> demand.tried());
        }
        return new FencingRecords(asked, under, all, brake, reports);
    }

    /**
     * The same without ended attempts at the node, or at any, and without what an operator asked for in vain.
     *
     * @param needed attempts that are kept all the same
     */
    public FencingRecords cleanedUp(Optional<NodeId> node, List<Fencing> needed) {
        Predicate<NodeId> meant = n -> node.isEmpty() || n.equals(node.get());
        List<Fencing> kept = history.stream()
                .filter(f -> !meant.test(f.target()) || needed.contains(f))
                .toList();
        return new FencingRecords(demands, pending, kept, brake, reports)
                .withoutDemands(d -> !d.cuts() && !d.byCluster() && meant.test(d.target()));
    }

    /** The same with more text in the record of an ended attempt, unless it has that already. */
    public FencingRecords withNote(IntentId attempt, String note) {
        List<Fencing> all = new ArrayList<>(history);
        all.replaceAll(f -> f.id().equals(attempt) && !f.said().contains(note)
                ? f.ended(f.outcome(), f.said() + "; " + note, f.ended())
                : f);
        return new FencingRecords(demands, pending, all, brake, reports);
    }

    public FencingRecords with(Brake now) {
        return new FencingRecords(demands, pending, history, now, reports);
    }

    public FencingRecords with(DeviceReports now) {
        return new FencingRecords(demands, pending, history, brake, now);
    }
}
