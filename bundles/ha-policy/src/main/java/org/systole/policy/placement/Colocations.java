package org.systole.policy.placement;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.rule.Score;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.state.Instance;
import org.systole.policy.state.NodeStatus;
import org.systole.policy.state.NodeStatuses;
import org.systole.policy.state.Role;
import org.systole.policy.state.RuntimeResource;

/**
 * An instance's scores with everybody's wishes in: it goes where those it is bound to are, and those bound to it may
 * draw it to where they would rather be (Pacemaker Explained, Resource Constraints, Colocation).
 */
final class Colocations {
    private final ClusterSnapshot snapshot;
    private final NodeStatuses health;
    private final ResolvedColocations links;
    private final Assignments table;
    private final Causes causes;
    private final OwnScores own;
    private final ColocatedScores attraction;
    private final CloneColocatedScores ofClones;
    private final Set<ResourceId> underWay;

    /**
     * Begins with nothing placed.
     *
     * @param underWay what is being placed, and waits for those it goes with
     */
    Colocations(
            ClusterSnapshot snapshot,
            NodeStatuses health,
            ResolvedColocations links,
            Preferences preferences,
            Assignments table,
            Causes causes,
            Set<ResourceId> underWay) {
        this.snapshot = snapshot;
        this.underWay = underWay;
        this.health = health;
        this.links = links;
        this.table = table;
        this.causes = causes;
        this.own = new OwnScores(health, links, preferences);
        this.attraction = new ColocatedScores(health, links, own, table, this::soFar);
        this.ofClones = new CloneColocatedScores(health, links, own, table, attraction);
    }

    /**
     * Final scores by node index; nodes that cannot run anything are not excluded yet.
     *
     * @param only the nodes it may use, by index; null for all
     */
    int[] scores(Instance instance, boolean[] only) {
        int[] scores = own.of(instance).clone();
        for (int i = 0; only != null && i < scores.length; i++) {
            scores[i] = only[i] ? scores[i] : Score.MINUS_INFINITY;
        }
        int[] alone = null;
        for (ResolvedColocation link : inTurn(links.from(instance))) {
            if (mandatory(link) && !link.aboutRole()) {
                follow(link, scores);
            } else {
                if (alone == null) {
                    alone = scores.clone();
                    addColocatedScores(
                            instance, true,
                            scores); // a group wishes as a whole, and before it wishes to be near others
                }
                if (!link.aboutRole()) {
                    consider(link, scores, alone);
                } else if (mandatory(link) && link.dependentPromoted()) {
                    enable(link, scores);
                }
            }
        }
        if (alone == null) {
            addColocatedScores(instance, true, scores);
        }
        addColocatedScores(instance, false, scores);
        return scores;
    }

    /** All that must be comes first, so that a wish that clashes with it is dropped. */
    private List<ResolvedColocation> inTurn(List<ResolvedColocation> bonds) {
        return bonds.size() < 2
                ? bonds
                : bonds.stream()
                        .sorted(Comparator.comparing(l -> !mandatory(l)))
                        .toList();
    }

    /**
     * Where copies can be promoted only near another clone's copies, or away from them, some go there, as long as there
     * is such a place. Seen by experiment with Pacemaker, where a single resource or a promoted copy draws nothing.
     */
    private void enable(ResolvedColocation link, int[] scores) {
        if (link.primary() instanceof RuntimeResource.Clone && !link.primaryPromoted()) {
            int[] wished = scores.clone();
            near(link, places(link), wished);
            if (attraction.possible(wished)) {
                System.arraycopy(wished, 0, scores, 0, scores.length);
            }
        }
    }

    /** Adds what those bound to it would like, in its group or by constraints, and notes what that was. */
    private void addColocatedScores(Instance instance, boolean inner, int[] scores) {
        if (isConfinedCopy(instance, scores)) {
            return;
        }
        List<ResolvedColocation> drawing = attraction.drawing(instance).stream()
                .filter(l -> l.inner() == inner)
                .toList();
        if (drawing.stream().noneMatch(attraction::draws)) {
            return;
        }
        int[] alone = scores.clone();
        attraction.attract(instance, drawing, scores);
        for (int i = 0; i < scores.length; i++) {
            if (alone[i] != scores[i]) {
                boolean lost = scores[i] <= Score.MINUS_INFINITY;
                int gain = lost ? Score.MINUS_INFINITY : Score.clamp((long) scores[i] - alone[i]);
                NodeStatus node = health.nodes().get(i);
                causes.add(
                        instance,
                        node,
                        "COLOCATION",
                        bound(instance),
                        gain,
                        "resources colocated with " + instance.id() + " give node " + node.id() + " "
                                + Score.text(gain));
            }
        }
    }

    /**
     * Whether a clone's instance has at most one possible node, so that no dependent can draw it. A large cluster skips
     * their scores, which would cost one pass over all dependents for each instance.
     */
    private boolean isConfinedCopy(Instance instance, int[] scores) {
        if (scores.length <= Preferences.MAX_NODES_WITH_CAUSES
                || !instance.primitive().cloned()
                || instance.primitive().promotable()) {
            return false;
        }
        int[] possible = attraction.candidates(scores);
        return possible.length == 0 || (possible.length == 1 && scores[possible[0]] >= 0);
    }

    private String bound(Instance instance) {
        List<ResolvedColocation> all = links.to(instance.id());
        return all.isEmpty() ? "" : all.get(0).drawing();
    }

    /** The instance's own score of the node. */
    int alone(Instance instance, NodeStatus node) {
        return own.alone(instance, node);
    }

    /** What location constraints alone give a copy of a clone, by node index. */
    int[] located(Instance copy) {
        return own.located(copy);
    }

    /** The highest promotion score of the instance on any node. */
    int promise(Instance instance) {
        return own.promise(instance);
    }

    /** What the resource would like while nothing has its place yet. */
    int[] claim(RuntimeResource unit, NodeStatuses now) {
        return new InitialScores(now, links, own).of(unit);
    }

    /** What those would like that go with a clone, or that it goes with. */
    CloneColocatedScores ofClones() {
        return ofClones;
    }

    /**
     * A mere wish to be near or apart is dropped where it would leave no node at all; of a clone each copy counts by
     * itself, and may be the only one that counts ({@link #peer}).
     *
     * @param alone the scores without the wishes of others
     */
    private void consider(ResolvedColocation link, int[] scores, int[] alone) {
        boolean followsRole = link.primaryPromoted() || link.primaryUnpromoted();
        if (followsRole && link.dependent().active().size() == 1 && restarts(link.primary())) {
            stay(link, scores);
            return;
        }
        List<NodeStatus> places = places(link);
        for (NodeStatus place : pairs(link) ? compatibleInstance(link, places, alone) : ownNodeLast(link, places)) {
            int[] wished = scores.clone();
            near(link, List.of(place), wished);
            if (attraction.possible(wished)) {
                System.arraycopy(wished, 0, scores, 0, scores.length);
            }
        }
    }

    /** The last wish is the one that is dropped, so a running dependent stays however the instances are numbered. */
    private List<NodeStatus> ownNodeLast(ResolvedColocation link, List<NodeStatus> places) {
        if (!link.apart() || !snapshot.origin().staysWithoutStickiness()) {
            return places;
        }
        return places.stream()
                .sorted(Comparator.comparing(node -> link.dependent().active().stream()
                        .anyMatch(state -> state.node().equals(node.id()))))
                .toList();
    }

    /** A requested restart is recorded only until its start begins. */
    private boolean restarts(RuntimeResource primary) {
        return snapshot.origin().staysWithoutStickiness()
                && primary.instances()
                        .anyMatch(one -> !snapshot.restarts(one.name()).isEmpty() || isStarting(one));
    }

    private static boolean isStarting(Instance instance) {
        return instance.active().stream()
                .anyMatch(state -> state.busy() && state.pending().operation().equals("start"));
    }

    /** Promotion scores vanish and return during a restart, so only its end shows where the roles will be. */
    private void stay(ResolvedColocation link, int[] scores) {
        NodeStatus node = health.node(link.dependent().active().getFirst().node());
        int score = Math.abs(link.score());
        scores[node.index()] = Score.add(scores[node.index()], score);
        causes.add(
                link.dependent(),
                node,
                "COLOCATION",
                link.responsible(),
                score,
                "it stays on node " + node.id() + " until " + link.primary().id() + " has started");
    }

    /** Whether a copy goes with one copy of the other clone. It keeps away from all that it must not be with. */
    private boolean pairs(ResolvedColocation link) {
        return links.pairs(link) && !links.avoidsAll(link);
    }

    /** Whether constraints form a loop, in which the first one met is placed without the last. */
    private boolean loops(ResolvedColocation link) {
        return link.primary().instances().findFirst().isPresent()
                && link.primary().instances().noneMatch(table::decided);
    }

    /** Applies where the primary must be, or must not be, to the dependent's scores. */
    private void follow(ResolvedColocation link, int[] scores) {
        if (loops(link)) {
            return;
        }
        List<NodeStatus> places = places(link);
        near(link, pairs(link) ? compatibleInstance(link, places, scores.clone()) : places, scores);
        if (places.isEmpty() && link.mandatory()) {
            causes.add(
                    link.dependent(),
                    null,
                    "COLOCATION",
                    link.responsible(),
                    Score.MINUS_INFINITY,
                    link.dependent().id() + " must be colocated with "
                            + link.primary().id() + ", which is not assigned to any node");
        }
    }

    /** Where the primary is, or its copies are, in the role that counts. */
    private List<NodeStatus> places(ResolvedColocation link) {
        List<Assignment> assignments = link.primary() instanceof RuntimeResource.Single single
                ? Stream.ofNullable(table.assignment(single.instance()))
                        .filter(Assignment::assigned)
                        .toList()
                : link.primary() instanceof RuntimeResource.Clone clones
                        ? table.assignments(
                                clones,
                                List.of(link.apart(), link.mandatory(), links.pairs(link)),
                                i -> counts(link, i))
                        : List.of();
        List<NodeStatus> places = new ArrayList<>(assignments.size());
        for (Assignment assignment : assignments) {
            boolean otherRole = link.primaryPromoted() && assignment.role() != Role.PROMOTED
                    || link.primaryUnpromoted() && assignment.role() != Role.STARTED;
            if (!otherRole) {
                places.add(assignment.node());
            }
        }
        return places;
    }

    /**
     * What the instance would like by itself; while it waits for those it goes with, also by where the first of them
     * are: the others are drawn there too.
     */
    private int[] soFar(Instance instance) {
        int[] scores = own.of(instance);
        if (!underWay.contains(instance.id())) {
            return scores;
        }
        scores = scores.clone();
        for (ResolvedColocation link : links.from(instance)) {
            if (!link.primary().instances().allMatch(table::decided)) {
                break;
            }
            if (!link.aboutRole()) {
                apply(link, nodes(link, places(link)), scores);
            }
        }
        return scores;
    }

    private void apply(ResolvedColocation link, boolean[] near, int[] scores) {
        boolean excludesOthers = mandatory(link) && !link.apart();
        for (int i = 0; i < near.length; i++) {
            if (near[i]) {
                scores[i] = Score.add(scores[i], gain(link, health.nodes().get(i)));
            } else if (excludesOthers) {
                scores[i] = Score.MINUS_INFINITY;
            }
        }
    }

    /**
     * Who keeps apart does so from all that may run; who must be near can only use what works, and is to stay. Copies
     * that go in pairs need all of the other one, also of a group that stops half way.
     */
    private boolean counts(ResolvedColocation link, Instance copy) {
        Assignment assignment = table.assignment(copy);
        boolean missing = links.pairs(link) && (assignment == null || !assignment.assigned());
        return link.apart() || !copy.orphan() && !missing && !(link.mandatory() && table.blocked(copy));
    }

    /** Gives the nodes that are near the places what the link gives them. */
    private void near(ResolvedColocation link, List<NodeStatus> places, int[] scores) {
        boolean[] near = nodes(link, places);
        apply(link, near, scores);
        // An instance of a clone on a node that the dependent cannot use explains nothing, and there may be hundreds.
        int[] usable = link.primary() instanceof RuntimeResource.Clone ? own.of(link.dependent()) : null;
        for (int i = 0; i < near.length; i++) {
            if (near[i] && (usable == null || usable[i] > Score.MINUS_INFINITY)) {
                NodeStatus node = health.nodes().get(i);
                causes.add(
                        link.dependent(),
                        node,
                        "COLOCATION",
                        link.responsible(),
                        link.primary() instanceof RuntimeResource.Single ? link.score() : gain(link, node),
                        sentence(link, node));
            }
        }
    }

    /**
     * A copy of an interleaved clone goes with one copy of the other clone (Pacemaker Explained, Clones, interleave):
     * the one on the node it would itself rather be on, whatever others wish. Where it must be with a replica of a
     * bundle, that is the first one on equal nodes. Seen by experiment with Pacemaker.
     */
    private List<NodeStatus> compatibleInstance(ResolvedColocation link, List<NodeStatus> places, int[] alone) {
        Comparator<NodeStatus> order =
                Comparator.comparing((NodeStatus n) -> -(long) alone[n.index()]).thenComparing(table::roomier);
        if (!links.bundle(link.primary()) || !mandatory(link) || link.apart()) {
            order = order.thenComparing(table::assigned).thenComparing(NodeStatus::id);
        }
        return places.stream()
                .filter(NodeStatus::canRun)
                .min(order)
                .map(List::of)
                .orElse(places);
    }

    /** Which nodes are near one of the places, by node index. */
    private boolean[] nodes(ResolvedColocation link, List<NodeStatus> places) {
        boolean[] near = new boolean[health.nodes().size()];
        boolean itself = link.itself();
        for (NodeStatus place : places) {
            if (itself) {
                near[place.index()] = true;
            } else {
                health.nodes().forEach(node -> near[node.index()] |= alike(link, place, node));
            }
        }
        return near;
    }

    /** What must be near rules nodes out, and makes none better but by what a clone's promoted copy likes there. */
    private int gain(ResolvedColocation link, NodeStatus node) {
        if (link.apart() || !mandatory(link)) {
            return link.score();
        }
        return link.primaryPromoted() && link.primary() instanceof RuntimeResource.Clone clones
                ? table.liking(clones, node)
                : 0;
    }

    private static String sentence(ResolvedColocation link, NodeStatus node) {
        return link.dependent().id() + (link.apart() ? " should not be colocated" : " is colocated") + " with "
                + link.primary().id() + " on node " + node.id() + " (" + link.object() + ")";
    }

    /** Whether it must be so; into what is on a remote node, only the member that reaches the node can reach. */
    private boolean mandatory(ResolvedColocation link) {
        boolean through = link.attribute().equals(ResolvedColocation.HOST)
                && places(link).stream().anyMatch(p -> p.remote() != null);
        return link.binding() || through;
    }

    /** The member of the cluster that stands for the node: itself, or for a remote node the one that reaches it. */
    private int host(NodeStatus place) {
        Assignment connection = place.remote() == null
                ? null
                : table.assignment(place.remote().remote().connection());
        return connection == null
                ? place.index()
                : connection.assigned() ? connection.node().index() : -1;
    }

    boolean alike(ResolvedColocation link, NodeStatus place, NodeStatus node) {
        if (link.attribute().equals(ResolvedColocation.HOST)) {
            return host(place) == node.index();
        }
        if (link.itself()) {
            return place.index() == node.index();
        }
        String there = place.report().attributes().get(link.attribute());
        return Objects.equals(there, node.report().attributes().get(link.attribute()));
    }
}
