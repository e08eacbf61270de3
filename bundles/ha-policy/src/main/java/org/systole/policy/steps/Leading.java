package org.systole.policy.steps;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.policy.placement.Cause;
import org.systole.policy.state.Instances;
import org.systole.policy.state.NodeStatus;
import org.systole.policy.state.RuntimeResource;
import org.systole.policy.steps.actions.Change;

/**
 * Puts the causes in order: of each instance that stops or moves, those first that decide it. What forbids it
 * altogether comes before what forbids the node it leaves, that before what draws it to the node it goes to, and that
 * before what merely says how much it liked nodes.
 */
public final class Leading {
    private static final List<String> ALTOGETHER =
            List.of("TARGET-ROLE", "NO-QUORUM", "TICKET", "CLONE-MAX", "ORPHAN", "MULTIPLE-ACTIVE");
    /** Causes that mean the same whichever member of a group is asked. */
    private static final Set<String> SHARED = Set.of(
            "LOCATION",
            "NODE-OFFLINE",
            "FENCING-PENDING",
            "STANDBY",
            "MAINTENANCE",
            "NODE-HEALTH",
            "UTILIZATION",
            "NO-QUORUM",
            "TIE-BREAK",
            "TICKET");

    private final Instances instances;
    private final Map<ResourceId, Change> leaving = new LinkedHashMap<>();
    private final Map<ResourceId, Set<Cause>> own = new LinkedHashMap<>();
    private final Map<ResourceId, List<Cause>> sorted = new LinkedHashMap<>();
    private final Map<ResourceId, Optional<Cause>> roots = new LinkedHashMap<>();

    private Leading(Instances instances) {
        this.instances = instances;
    }

    /** All causes, those that decide about a stop or move first. */
    public static List<Cause> of(List<Change> changes, List<Cause> causes, Instances instances) {
        Leading leading = new Leading(instances);
        changes.stream().filter(c -> !left(c).isEmpty()).forEach(leading::begin);
        causes.stream()
                .filter(c -> leading.own.containsKey(c.resource()))
                .forEach(c -> leading.own.get(c.resource()).add(c));
        List<Cause> all = new ArrayList<>();
        leading.leaving.values().forEach(c -> all.addAll(leading.ordered(c)));
        causes.stream().filter(c -> !leading.own.containsKey(c.resource())).forEach(all::add);
        return all;
    }

    /** The nodes on which it will not be any more. */
    private static List<NodeStatus> left(Change change) {
        boolean back = change.starts() && change.startObstacle().isEmpty() || change.tidies();
        return !change.stops()
                ? List.of()
                : change.places().stream()
                        .filter(p -> !(back
                                && change.assignment().assigned()
                                && change.assignment().node().index() == p.index()))
                        .toList();
    }

    private void begin(Change change) {
        Set<Cause> first = new LinkedHashSet<>();
        ResourceId id = change.instance().id();
        for (NodeStatus place : left(change)) {
            if (!place.canRun()) {
                first.add(new Cause(
                        id, place.id(), place.unavailable(), place.id().value(), "", place.unavailableSentence()));
            }
            boolean several = change.places().size() > 1;
            if (several) {
                first.add(new Cause(
                        id,
                        null,
                        "MULTIPLE-ACTIVE",
                        place.id().value(),
                        "",
                        id + " is active on " + change.places().size() + " nodes, " + place.id() + " among them"));
            }
        }
        leaving.put(id, change);
        own.put(id, first);
    }

    private List<Cause> ordered(Change change) {
        Set<Cause> all = new LinkedHashSet<>();
        root(change)
                .filter(c -> !c.resource().equals(change.instance().id()))
                .ifPresent(c -> all.add(passedOn(change, c)));
        all.addAll(own(change));
        return List.copyOf(all);
    }

    private static Cause passedOn(Change change, Cause first) {
        ResourceId id = change.instance().id();
        String with = id + " is colocated with " + first.resource() + ": " + first.sentence();
        return new Cause(id, first.node(), first.rule(), first.object(), first.score(), with);
    }

    /** Its own causes, the decisive ones first. */
    private List<Cause> own(Change change) {
        return sorted.computeIfAbsent(change.instance().id(), id -> {
            List<Cause> mine = new ArrayList<>(own.get(id));
            Set<NodeId> left = new LinkedHashSet<>();
            left(change).forEach(n -> left.add(n.id()));
            NodeId home =
                    change.assignment().assigned() ? change.assignment().node().id() : null;
            mine.sort(Comparator.comparingInt((Cause c) -> rank(c, left, home)).thenComparing(c -> -weight(c)));
            return mine;
        });
    }

    /** What began it: the first cause of the last that it goes with, as far as that means the same for all. */
    private Optional<Cause> root(Change change) {
        Map<ResourceId, Change> chain = new LinkedHashMap<>(); // may be thousands long, or a circle
        Change next = change;
        while (next != null
                && !roots.containsKey(next.instance().id())
                && !chain.containsKey(next.instance().id())) {
            chain.put(next.instance().id(), next);
            next = leader(next);
        }
        Optional<Cause> root = next == null
                ? Optional.empty()
                : roots.getOrDefault(next.instance().id(), Optional.empty());
        List<Change> back = new ArrayList<>(chain.values());
        Collections.reverse(back);
        for (Change each : back) {
            root = root.or(() -> own(each).stream().findFirst().filter(this::shared));
            roots.put(each.instance().id(), root);
        }
        return root;
    }

    /**
     * What it goes with, if that leaves its node too; else null. That is the first member of its group, which moves
     * those after it whether or not these depend on it, or what its first cause names.
     */
    private Change leader(Change change) {
        ResourceId id = change.instance().id();
        ResourceId first = leaders().getOrDefault(id, id);
        return first.equals(id)
                ? own(change).stream()
                        .findFirst()
                        .map(Cause::object)
                        .filter(o -> !o.isBlank())
                        .map(o -> leaving.get(new ResourceId(o)))
                        .orElse(null)
                : leaving.get(first);
    }

    /** Whether it means the same for all that go together: a constraint does, and so does what befalls a node. */
    private boolean shared(Cause cause) {
        boolean tie = cause.rule().equals("ORDER") || cause.rule().equals("COLOCATION");
        return SHARED.contains(cause.rule()) || tie && !names().contains(cause.object());
    }

    private Set<String> names;

    /** The ids of all instances. */
    private Set<String> names() {
        if (names == null) {
            names = instances.all().map(i -> i.id().value()).collect(Collectors.toCollection(TreeSet::new));
        }
        return names;
    }

    private Map<ResourceId, ResourceId> leaders;

    /** The first member of each group, by member. */
    private Map<ResourceId, ResourceId> leaders() {
        if (leaders == null) {
            leaders = new LinkedHashMap<>();
            instances.units().forEach(this::lead);
        }
        return leaders;
    }

    private void lead(RuntimeResource unit) {
        if (unit instanceof RuntimeResource.Clone clones) {
            clones.copies().forEach(this::lead);
        } else if (unit instanceof RuntimeResource.Group group) {
            for (RuntimeResource.Single member : group.members()) {
                if (group.group().colocated()
                        && leaving.containsKey(member.instance().id())) {
                    leaders.put(
                            member.instance().id(),
                            group.members().get(0).instance().id());
                }
            }
        }
    }

    /** Lower comes first. */
    private static int rank(Cause cause, Set<NodeId> left, NodeId home) {
        boolean bad = cause.score().startsWith("-") || cause.score().isEmpty();
        int altogether = ALTOGETHER.indexOf(cause.rule());
        if (altogether >= 0) {
            return altogether;
        }
        if (cause.rule().equals("TIE-BREAK")) {
            return cause.object().isEmpty() ? 19 : 16;
        }
        if (cause.score().equals("0") || cause.rule().equals("UNPROMOTED")) {
            return 18;
        }
        if (cause.node() == null) {
            boolean goesAlong = cause.rule().equals("ORDER") && home != null;
            return goesAlong ? 15 : bad ? 12 : 18;
        }
        if (left.contains(cause.node())) {
            return bad ? 11 : 18;
        }
        if (cause.node().equals(home)) {
            return bad ? 17 : 13;
        }
        return bad ? 14 : 18;
    }

    /** Among causes of one rank the one that counts more comes first. */
    private static int weight(Cause cause) {
        return Math.abs(org.systole.cib.view.rule.Score.of(cause.score(), 0));
    }
}
