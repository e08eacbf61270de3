package org.systole.policy.placement;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.systole.cib.view.rule.Score;
import org.systole.policy.state.Instance;
import org.systole.policy.state.NodeStatus;
import org.systole.policy.state.ResourceState;

/** Collects causes while a placement is made. */
final class Causes {
    private final Set<Cause> known;
    /** The same in order: a list is handed on as it is, and there are thousands. */
    private final List<Cause> all;

    /**
     * An empty collection.
     *
     * @param instances how many instances it will be about
     */
    Causes(int instances) {
        this.known = new LinkedHashSet<>(8 * instances);
        this.all = new ArrayList<>(5 * instances);
    }

    void add(Instance instance, NodeStatus node, String rule, String object, int score, String sentence) {
        add(new Cause(instance.id(), node == null ? null : node.id(), rule, object, Score.text(score), sentence));
    }

    void note(Instance instance, NodeStatus node, String rule, String object, String sentence) {
        add(new Cause(instance.id(), node == null ? null : node.id(), rule, object, "", sentence));
    }

    /** A failure on a node whose answer keeps the instance from running. */
    void failed(Instance instance, ResourceState state) {
        add(new Cause(
                instance.id(),
                state.node(),
                "FAIL-COUNT",
                state.failure().key(),
                "",
                state.failure().operation() + " failed on node " + state.node() + " and its on-fail is "
                        + state.answer().name().toLowerCase(java.util.Locale.ROOT)));
    }

    private void add(Cause cause) {
        if (known.add(cause)) {
            all.add(cause);
        }
    }

    /** Removes the causes from this index on that exclude the node, because it was chosen after all. */
    void withdrawBans(int from, NodeStatus node) {
        String ban = Score.text(Score.MINUS_INFINITY);
        all.subList(from, all.size())
                .removeIf(cause -> node.id().equals(cause.node()) && ban.equals(cause.score()) && known.remove(cause));
    }

    /** How many there are so far. */
    int size() {
        return all.size();
    }

    /** Those that came since there were so many. */
    List<Cause> since(int size) {
        return List.copyOf(all.subList(size, all.size()));
    }

    /** Adds what led to an earlier placement and holds, of instances of which nothing was said yet. */
    void again(List<Cause> causes) {
        all.addAll(causes);
    }

    List<Cause> all() {
        return Collections.unmodifiableList(all);
    }
}
