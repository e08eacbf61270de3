package org.systole.policy.reason;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.systole.api.model.ResourceId;
import org.systole.cib.InstanceIds;
import org.systole.policy.Action;
import org.systole.policy.Plan;

/**
 * What a plan does to a resource: the nodes it leaves, those it comes to, and its changes of role there. Copies of an
 * anonymous clone count together, since their numbers mean nothing.
 *
 * @param leaves nodes on which it stops, by an operation or by fencing
 * @param comes nodes on which it starts, and can
 * @param roles promotions and demotions, with their nodes
 * @param stays nodes assigned to it by the plan, whether or not it can start there
 */
public record Fate(
        SortedSet<String> leaves, SortedSet<String> comes, SortedSet<String> roles, SortedSet<String> stays) {
    /** That of a resource which the plan does not mention. */
    static final Fate NONE = new Fate(new TreeSet<>(), new TreeSet<>(), new TreeSet<>(), new TreeSet<>());

    public Fate {
        leaves = Collections.unmodifiableSortedSet(new TreeSet<>(leaves));
        comes = Collections.unmodifiableSortedSet(new TreeSet<>(comes));
        roles = Collections.unmodifiableSortedSet(new TreeSet<>(roles));
        stays = Collections.unmodifiableSortedSet(new TreeSet<>(stays));
    }

    /** The id without the number of a copy. */
    static String name(ResourceId id) {
        return InstanceIds.withoutNumber(id.value());
    }

    /** What the plan does to the resource of that name and all its copies. */
    public static Fate of(Plan plan, ResourceId resource) {
        return byName(plan).getOrDefault(name(resource), NONE);
    }

    /** The fates of all resources, in one pass over the plan. */
    static Map<String, Fate> byName(Plan plan) {
        Collector collector = new Collector();
        plan.steps().stream()
                .filter(s -> s.blocked().isEmpty())
                .forEach(s -> s.action().accept(collector));
        plan.placement()
                .forEach(
                        (id, nodes) -> nodes.forEach(n -> collector.of(id).stays.add(n.value())));
        Map<String, Fate> fates = new LinkedHashMap<>();
        collector.all.forEach((name, n) -> fates.put(name, new Fate(n.leaves, n.comes, n.roles, n.stays)));
        return fates;
    }

    /** The same in words, as after "it would". */
    public String words() {
        SortedSet<String> renewed = new TreeSet<>(leaves);
        renewed.retainAll(comes);
        SortedSet<String> gone = new TreeSet<>(leaves);
        gone.removeAll(comes);
        SortedSet<String> reached = new TreeSet<>(comes);
        reached.removeAll(leaves);
        List<String> parts = new ArrayList<>();
        if (!gone.isEmpty() && !reached.isEmpty()) {
            parts.add("move from " + String.join(" and ", gone) + " to " + String.join(" and ", reached));
        } else if (!gone.isEmpty()) {
            parts.add("stop on " + String.join(" and ", gone));
        } else if (!reached.isEmpty()) {
            parts.add("start on " + String.join(" and ", reached));
        }
        if (!renewed.isEmpty()) {
            parts.add("restart on " + String.join(" and ", renewed));
        }
        roles.stream().filter(r -> renewed.isEmpty() || !r.startsWith("demote")).forEach(parts::add);
        return parts.isEmpty() ? "be left as it is" : String.join(", ", parts);
    }

    /** Whether it leaves a node it does not come back to. */
    public boolean stopsOrMoves() {
        return !comes.containsAll(leaves);
    }

    private static final class Nodes {
        private final SortedSet<String> leaves = new TreeSet<>();
        private final SortedSet<String> comes = new TreeSet<>();
        private final SortedSet<String> roles = new TreeSet<>();
        private final SortedSet<String> stays = new TreeSet<>();
    }

    private static final class Collector implements Action.Visitor<Void> {
        private final Map<String, Nodes> all = new LinkedHashMap<>();

        Nodes of(ResourceId id) {
            return all.computeIfAbsent(name(id), _ -> new Nodes());
        }

        @Override
        public Void operate(Action.ResourceAction o) {
            String node = o.node().value();
            switch (o.operation()) {
                case STOP -> of(o.instance()).leaves.add(node);
                case START, MIGRATE_FROM -> of(o.instance()).comes.add(node);
                case PROMOTE, DEMOTE -> of(o.instance()).roles.add(o.operation().key() + " on " + node);
                case PROBE, MIGRATE_TO, RELOAD, DELETE, MONITOR, CANCEL -> {
                    // where it is afterwards does not depend on these
                }
            }
            return null;
        }

        @Override
        public Void fence(Action.Fence f) {
            return null;
        }

        @Override
        public Void tell(Action.Notify t) {
            return null;
        }

        @Override
        public Void chore(Action.ClusterAction c) {
            return null;
        }

        @Override
        public Void pseudo(Action.Pseudo p) {
            if (!p.node().isEmpty()) {
                switch (p.task()) {
                    case "stop" -> of(p.resource()).leaves.add(p.node());
                    case "demote" -> of(p.resource()).roles.add("demote on " + p.node());
                    default -> {
                        // a bracket, or the fencing of a guest
                    }
                }
            }
            return null;
        }
    }
}
