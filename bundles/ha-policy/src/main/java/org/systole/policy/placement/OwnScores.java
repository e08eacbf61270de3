package org.systole.policy.placement;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.rule.Score;
import org.systole.policy.state.Instance;
import org.systole.policy.state.NodeStatus;
import org.systole.policy.state.NodeStatuses;

/** What each instance itself gives the nodes, with what it stands for and where it could be promoted. */
final class OwnScores {
    private final NodeStatuses health;
    private final ResolvedColocations links;
    private final Preferences preferences;
    private final Map<ResourceId, int[]> own = new LinkedHashMap<>();

    OwnScores(NodeStatuses health, ResolvedColocations links, Preferences preferences) {
        this.health = health;
        this.links = links;
        this.preferences = preferences;
    }

    /** The instance's own score of the node. */
    int alone(Instance instance, NodeStatus node) {
        return of(instance)[node.index()];
    }

    /** The highest promotion score of the instance on any node where it may be; at least its priority. */
    int promise(Instance instance) {
        if (!instance.primitive().promotable()) {
            return 0;
        }
        int[] scores = of(instance);
        int best = Math.max(0, instance.primitive().priority());
        for (NodeStatus node : health.nodes()) {
            boolean possible = node.canRun() && scores[node.index()] >= 0;
            best = possible ? Math.max(best, promotion(instance, node)) : best;
        }
        return best;
    }

    /** Scores by node index, which the caller must not change. */
    int[] of(Instance instance) {
        return own.computeIfAbsent(instance.id(), id -> {
            int[] scores = preferences.of(instance, owners(instance));
            if (instance.primitive().promotable()) {
                promotable(instance, scores);
            }
            return scores;
        });
    }

    /** Where a copy could be promoted it would rather be (Pacemaker Explained, Promotable Clones). */
    private void promotable(Instance instance, int[] scores) {
        for (NodeStatus node : health.nodes()) {
            if (scores[node.index()] >= 0) { // a copy that may not be there is not promoted there either
                scores[node.index()] = Score.add(scores[node.index()], Math.max(0, promotion(instance, node)));
            }
        }
    }

    /** What location constraints alone give a copy of a clone, which the caller may change. */
    int[] located(Instance copy) {
        of(copy);
        return copy.primitive().implied() || copy.inside() != null
                ? new int[health.nodes().size()]
                : preferences.located(copy);
    }

    private int promotion(Instance instance, NodeStatus node) {
        int score = PromotionScore.of(instance, node).orElse(0);
        return score != 0 && links.anothers(instance, node) ? 0 : score;
    }

    /** A group's or clone's location constraints count once: for the first member, and for each copy. */
    private List<ResourceId> owners(Instance instance) {
        List<ResourceId> owners = new ArrayList<>();
        owners.add(instance.primitive().id());
        // the connection into a container is made from where the container is reached, wherever a bundle may be
        boolean leads = !(instance.primitive().implied() && instance.primitive().connection()) && !follows(instance);
        Optional<ResourceId> parent = instance.primitive().parent();
        if (leads && parent.isPresent()) {
            owners.add(parent.get());
            if (!parent.get().equals(instance.top())) {
                owners.add(instance.top());
            }
        }
        return owners;
    }

    /** Whether it is a member of a group and not the first. */
    boolean follows(Instance instance) {
        for (ResolvedColocation link : links.from(instance)) {
            if (insideGroup(link)) {
                return true;
            }
        }
        return false;
    }

    private static boolean insideGroup(ResolvedColocation link) {
        Optional<ResourceId> parent = link.dependent().primitive().parent();
        return parent.isPresent() && parent.get().value().equals(link.object());
    }

    /** What the location constraints of a member's group give each node. */
    int[] ofGroup(Instance member) {
        return preferences.ofGroup(member);
    }

    /** The location scores of the clone or bundle of an instance, as colocated resources see them. */
    int[] ofCollective(Instance instance) {
        of(instance);
        return preferences.located(instance);
    }
}
