package org.systole.policy.placement;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.resource.Primitive;
import org.systole.cib.view.rule.Score;
import org.systole.policy.state.Instance;
import org.systole.policy.state.NodeStatus;
import org.systole.policy.state.NodeStatuses;

/**
 * How those that are bound to an instance draw it to where they would rather be (Pacemaker Explained, Resource
 * Constraints, Colocation).
 */
final class ColocatedScores {
    /** How many wishes count for one instance: colocations of everything with everything must not take forever. */
    private static final int MOST_MERGES = 5_000;

    private final ResolvedColocations links;
    private final OwnScores own;
    private final Assignments table;
    private final NodeStatuses health;
    /** How many wishes may still count in this placement: those of a long chain count again for each of its members. */
    private int left = 400_000;
    /** The nodes that can run anything. */
    private final int[] able;

    /** What an instance would like by what is known so far. */
    private final Function<Instance, int[]> liking;

    ColocatedScores(
            NodeStatuses health,
            ResolvedColocations links,
            OwnScores own,
            Assignments table,
            Function<Instance, int[]> liking) {
        this.liking = liking;
        this.links = links;
        this.own = own;
        this.table = table;
        this.health = health;
        this.able = health.nodes().stream()
                .filter(NodeStatus::canRun)
                .mapToInt(NodeStatus::index)
                .toArray();
    }

    /** One instance on the way along those that draw each other, with the scores it gave so far. */
    private static final class Drawn {
        private final Drawn before;
        private final Instance instance;
        private final double strength;
        private final int[] scores;
        private final Iterator<ResolvedColocation> open;

        Drawn(Drawn before, Instance instance, double strength, int[] scores, List<ResolvedColocation> links) {
            this.before = before;
            this.instance = instance;
            this.strength = strength;
            this.scores = scores;
            this.open = links.iterator();
        }
    }

    /**
     * Adds what the dependents would like, and their dependents, each scaled by all scores along the chain. A
     * wish that would leave no node at all is dropped: who depends must not stop whom it depends on. A clone draws as a
     * whole, to where constraints want it and not to where its copies run. Chains may be long, so the way is kept in a
     * list and not on the stack.
     */
    void attract(Instance instance, List<ResolvedColocation> drawing, int[] scores) {
        int most = Math.min(MOST_MERGES, left);
        int merges = 0;
        Set<ResourceId> path = new LinkedHashSet<>(Set.of(instance.id()));
        int[] candidates = candidates(scores);
        Drawn here = new Drawn(null, instance, 1, scores, drawing);
        while (here != null) {
            ResolvedColocation link = here.open.hasNext() && merges < most ? here.open.next() : null;
            if (link == null) {
                path.remove(here.instance.id());
                if (here.before != null && possible(here.scores)) {
                    System.arraycopy(here.scores, 0, here.before.scores, 0, here.scores.length);
                    candidates = here.before.before == null ? candidates(scores) : candidates;
                }
                here = here.before;
            } else if (draws(link)
                    && !excludesAll(link, here.strength, candidates)
                    && path.add(link.dependent().id())) {
                merges++;
                double factor = here.strength * link.score() / Score.INFINITY;
                boolean several = links.copies(link) > 0;
                int[] wishes = several ? own.ofCollective(link.dependent()) : liking.apply(link.dependent());
                if (!several && !link.inner() && own.follows(link.dependent())) {
                    wishes = merge(wishes, own.ofGroup(link.dependent()), 1);
                }
                int[] merged = merge(here.scores, near(link, wishes), factor);
                makeRoom(link, wishes, factor, merged);
                List<ResolvedColocation> next =
                        several ? links.to(link.dependent().top()) : drawing(link.dependent());
                here = new Drawn(here, link.dependent(), factor, merged, next);
            }
        }
        left -= merges;
    }

    /** The indexes of the nodes that can run resources and are not banned. */
    int[] candidates(int[] scores) {
        int[] found = new int[able.length];
        int count = 0;
        for (int node : able) { // for each resource and node, so without a stream
            if (scores[node] > Score.MINUS_INFINITY) {
                found[count++] = node;
            }
        }
        return Arrays.copyOf(found, count);
    }

    /**
     * Whether the dependent is banned from all of these nodes, so that its wish would be dropped. That is usual when
     * hundreds of resources depend on one clone, each confined to a few nodes.
     */
    private boolean excludesAll(ResolvedColocation link, double strength, int[] candidates) {
        Primitive dependent = link.dependent().primitive();
        boolean plain = link.itself() && !dependent.cloned() && !dependent.implied();
        if (!plain || strength != 1 || link.score() != Score.INFINITY) {
            return false;
        }
        int[] wishes = own.of(link.dependent());
        for (int node : candidates) {
            if (wishes[node] > Score.MINUS_INFINITY) {
                return false;
            }
        }
        return true;
    }

    /** Those that may draw the instance: bound to itself, or to the clone or bundle of which it leads a copy. */
    List<ResolvedColocation> drawing(Instance instance) {
        List<ResolvedColocation> all = links.to(instance.id());
        boolean container = instance.primitive().implied()
                && !instance.id().equals(instance.top())
                && links.from(instance).stream().noneMatch(ResolvedColocation::inner);
        boolean copy = container || instance.primitive().cloned() && !own.follows(instance);
        if (!copy) {
            return all;
        }
        List<ResolvedColocation> both = new ArrayList<>(all);
        both.addAll(links.to(instance.top()));
        return both;
    }

    /** Whether its dependent is still free to draw its primary. */
    boolean draws(ResolvedColocation link) {
        return link.influence() && !link.aboutRole() && !table.decided(link.dependent());
    }

    /** What a dependent would like of each node: where nodes count as near by an attribute, the best of those near. */
    int[] near(ResolvedColocation link, int[] wishes) {
        if (link.itself() || link.attribute().equals(ResolvedColocation.HOST)) {
            return wishes;
        }
        Map<String, Integer> best = new LinkedHashMap<>();
        for (int node : able) {
            best.merge(value(link, node), wishes[node], Math::max);
        }
        int[] near = new int[wishes.length];
        Arrays.setAll(near, i -> best.getOrDefault(value(link, i), Score.MINUS_INFINITY));
        return near;
    }

    private String value(ResolvedColocation link, int node) {
        return health.nodes().get(node).report().attributes().getOrDefault(link.attribute(), "");
    }

    /** The scores with somebody's wishes, weakened by the factor; who keeps apart says nothing of nodes it dislikes. */
    static int[] merge(int[] scores, int[] wishes, double factor) {
        int[] merged = scores.clone();
        for (int i = 0; i < merged.length; i++) {
            merged[i] = merge(merged[i], wishes[i], factor);
        }
        return merged;
    }

    /** The same for one node. */
    static int merge(int score, int wish, double factor) {
        boolean apartFromBad = factor < 0 && wish < 0;
        return wish == 0 || apartFromBad ? score : Score.add(score, weakened(wish, factor));
    }

    /**
     * However weak a wish is, it breaks a tie; a dislike that comes to nothing speaks for the node then. Seen by
     * experiment with Pacemaker.
     */
    static int weakened(int wish, double factor) {
        int weak = Score.clamp(Math.round(wish * factor));
        return weak == 0 ? (int) Math.signum(factor) : weak;
    }

    /** Whether any node is left that can run anything. */
    boolean possible(int[] scores) {
        for (int node : able) {
            if (scores[node] >= 0) {
                return true;
            }
        }
        return false;
    }

    /**
     * If an anti-colocated dependent has only one possible node, its primary prefers the other nodes, unless the
     * primary's stickiness outweighs the dependent's ban.
     */
    void makeRoom(ResolvedColocation link, int[] wishes, double factor, int[] scores) {
        if (factor >= 0 || Arrays.stream(able).filter(node -> wishes[node] >= 0).count() != 1) {
            return;
        }
        int stickiness = links.stickiness(link);
        for (int node : able) {
            if (wishes[node] < 0 && stickiness < -wishes[node]) {
                scores[node] = Score.add(scores[node], weakened(wishes[node], factor));
            }
        }
    }
}
