package org.systole.policy.placement;

import org.systole.cib.view.rule.Score;
import org.systole.policy.state.Instance;
import org.systole.policy.state.NodeStatus;
import org.systole.policy.state.NodeStatuses;
import org.systole.policy.state.RuntimeResource;

/**
 * What those would like that go with a clone, or that it goes with: it decides which copy chooses first and which is
 * promoted (Pacemaker Explained, Promotable Clones).
 */
final class CloneColocatedScores {
    private final NodeStatuses health;
    private final ResolvedColocations links;
    private final OwnScores own;
    private final Assignments table;
    private final ColocatedScores attraction;

    CloneColocatedScores(
            NodeStatuses health,
            ResolvedColocations links,
            OwnScores own,
            Assignments table,
            ColocatedScores attraction) {
        this.health = health;
        this.links = links;
        this.own = own;
        this.table = table;
        this.attraction = attraction;
    }

    /** What location constraints and those bound to the clone give its copies; a mere dislike rules no node out. */
    int[] pull(Instance copy) {
        int[] scores = own.located(copy);
        links.to(copy.top()).forEach(l -> lean(l, scores));
        return scores;
    }

    /** The score of a promotion on the node, with the wishes of those that must be near a promoted copy. */
    int promoted(RuntimeResource.Clone clones, NodeStatus node, int score) {
        int[] scores = new int[health.nodes().size()];
        scores[node.index()] = score;
        links.to(clones.id()).stream()
                .filter(ResolvedColocation::primaryPromoted)
                .forEach(l -> lean(l, scores));
        return scores[node.index()];
    }

    /** Whether one dependent of the promoted role alone cancels even the highest finite score of the node. */
    boolean dependentBanned(RuntimeResource.Clone clones, NodeStatus node) {
        return links.to(clones.id()).stream()
                .filter(ResolvedColocation::primaryPromoted)
                .anyMatch(link -> {
                    int[] scores = new int[health.nodes().size()];
                    scores[node.index()] = Score.INFINITY - 1;
                    lean(link, scores);
                    return scores[node.index()] <= 1;
                });
    }

    /**
     * What makes the node worth more to a copy than to an equal one: what those would like that go with its clone, and
     * those it goes with itself. Another clone would like what constraints give it, and where a copy is promoted. Seen
     * by experiment with Pacemaker.
     */
    int company(Instance copy, NodeStatus node) {
        int score = 0;
        for (ResolvedColocation link : links.to(copy.top())) {
            if (attraction.draws(link)) {
                boolean several = links.copies(link) > 0;
                int[] wishes = several ? own.located(link.dependent()) : own.of(link.dependent());
                score = ColocatedScores.merge(
                        score, attraction.near(link, wishes)[node.index()], (double) link.score() / Score.INFINITY);
            }
        }
        for (ResolvedColocation link : links.from(copy)) {
            Instance primary = link.primary().instances().findFirst().orElse(null);
            if (primary != null && !link.inner() && !link.aboutRole()) {
                int[] wishes = link.primary() instanceof RuntimeResource.Clone several
                        ? whole(several, primary)
                        : own.of(primary);
                score = ColocatedScores.merge(score, wishes[node.index()], (double) link.score() / Score.INFINITY);
            }
        }
        return score;
    }

    private int[] whole(RuntimeResource.Clone clones, Instance copy) {
        int[] wishes = own.located(copy);
        health.nodes().forEach(n -> wishes[n.index()] = Score.add(wishes[n.index()], table.liking(clones, n)));
        return wishes;
    }

    private void lean(ResolvedColocation link, int[] scores) {
        Instance dependent = link.dependent();
        boolean bothPromoted =
                link.dependentPromoted() && link.primaryPromoted() && link.influence() && !table.decided(dependent);
        if (!attraction.draws(link) && !bothPromoted) {
            return;
        }
        double factor = (double) link.score() / Score.INFINITY;
        boolean several = links.copies(link) > 0; // a clone as a whole does not stick to where its copies run
        int[] wishes = several ? own.located(dependent) : own.of(dependent).clone();
        attraction.attract(dependent, several ? links.to(dependent.top()) : attraction.drawing(dependent), wishes);
        wishes = attraction.near(link, wishes);
        boolean possible = attraction.possible(wishes);
        for (int i = 0; possible && i < scores.length; i++) {
            boolean apartFromBad = factor < 0 && wishes[i] < 0;
            int sum = apartFromBad
                    ? scores[i]
                    : Score.add(scores[i], wishes[i] == 0 ? 0 : ColocatedScores.weakened(wishes[i], factor));
            boolean worse = sum < scores[i] && sum < 1;
            scores[i] = worse ? Math.min(scores[i], 1) : sum;
        }
        attraction.makeRoom(link, wishes, factor, scores);
    }
}
