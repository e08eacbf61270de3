package org.systole.policy.placement;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.rule.Score;
import org.systole.policy.state.Instance;
import org.systole.policy.state.NodeStatuses;
import org.systole.policy.state.RuntimeResource;

/**
 * What a resource would like while nothing has its place yet: its own scores, with those of all that it must or should
 * be near. Seen by experiment with Pacemaker; those that depend on it have no say here.
 */
final class InitialScores {
    private final ResolvedColocations links;
    private final OwnScores own;
    private final NodeStatuses health;

    InitialScores(NodeStatuses health, ResolvedColocations links, OwnScores own) {
        this.health = health;
        this.links = links;
        this.own = own;
    }

    /** One that is gone to, in the sense (1 or -1) in which its wishes count. */
    private record Near(Instance instance, double sense) {}

    /** Scores by node index. */
    int[] of(RuntimeResource unit) {
        Instance start = start(unit);
        int[] scores = scores(start, unit instanceof RuntimeResource.Clone).clone();
        Set<ResourceId> met = new LinkedHashSet<>(Set.of(start.id()));
        Deque<Near> open = new ArrayDeque<>(List.of(new Near(start, 1)));
        while (!open.isEmpty()) {
            Near next = open.remove();
            for (ResolvedColocation link : links.from(next.instance)) {
                boolean none = link.primary().instances().findFirst().isEmpty(); // as of a clone with clone-max=0
                if (none || link.aboutRole() || link.attribute().equals(ResolvedColocation.HOST)) {
                    continue;
                }
                Instance primary = start(link.primary());
                if (met.add(primary.id())) {
                    double factor = next.sense * link.score() / Score.INFINITY;
                    int[] wishes = possible(scores(primary, link.primary() instanceof RuntimeResource.Clone));
                    scores = ColocatedScores.merge(scores, wishes, factor);
                    open.add(new Near(primary, Math.signum(factor)));
                }
            }
        }
        return scores;
    }

    /** Where to begin: from a group's last member the way leads through all of them; of a clone any copy will do. */
    private static Instance start(RuntimeResource unit) {
        List<Instance> all = unit.instances().toList();
        return all.get(unit instanceof RuntimeResource.Group ? all.size() - 1 : 0);
    }

    /** Where nothing can run, there is nothing to be near. */
    private int[] possible(int[] wishes) {
        int[] possible = wishes.clone();
        health.nodes().stream().filter(n -> !n.canRun()).forEach(n -> possible[n.index()] = Score.MINUS_INFINITY);
        return possible;
    }

    /** A clone as a whole does not stick to where its copies run. */
    private int[] scores(Instance instance, boolean clone) {
        return clone ? own.ofCollective(instance) : own.of(instance);
    }
}
