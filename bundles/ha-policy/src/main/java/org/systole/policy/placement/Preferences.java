package org.systole.policy.placement;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.Location;
import org.systole.cib.view.rule.Score;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.state.Instance;
import org.systole.policy.state.Instances;
import org.systole.policy.state.Management;
import org.systole.policy.state.NodeStatus;
import org.systole.policy.state.NodeStatuses;

/**
 * What each instance by itself would like, node by node: location constraints, stickiness, failures, missing agents.
 * What others want of it comes later.
 */
final class Preferences {
    /** Above the usual preferences, and below that of a move. */
    private static final int MIGRATION_SCORE = 10_000;

    static final int MAX_NODES_WITH_CAUSES = 32;

    private final ClusterSnapshot snapshot;
    /** Whether what runs stays for want of a reason to move; a placement strategy is one. */
    private final boolean sticky;

    private final NodeStatuses health;
    private final Causes causes;
    private final Failures failures;
    private final NodeCriteria circumstances;
    private final Locations locations;
    private final Pins pins;
    private final InterleavedMoves interleavedMoves;
    private final Map<ResourceId, int[]> located = new LinkedHashMap<>();
    /** The nodes without an agent, by agent. */
    private final Map<String, List<NodeStatus>> lacking = new LinkedHashMap<>();

    Preferences(
            ClusterSnapshot snapshot,
            Instances instances,
            NodeStatuses health,
            Locations locations,
            Causes causes,
            Assigner.Corrections corrections) {
        this.pins = corrections.pins();
        this.snapshot = snapshot;
        this.sticky = snapshot.origin().staysWithoutStickiness();
        this.health = health;
        this.locations = locations;
        this.causes = causes;
        this.failures = new Failures(snapshot, instances, health, causes, corrections.crashes());
        this.circumstances = new NodeCriteria(snapshot, health, causes);
        this.interleavedMoves = new InterleavedMoves(snapshot, instances, health, causes);
    }

    /**
     * Scores by node index.
     *
     * @param owners the ids whose location constraints count for it: its own, and those of its group or clone if it
     *     stands for them
     */
    int[] of(Instance instance, List<ResourceId> owners) {
        int[] scores = new int[health.nodes().size()];
        if (instance.inside() != null) {
            circumstances.remotes(instance, scores); // the container has chosen already
            circumstances.tickets(instance, scores);
            failures.rule(instance, scores);
            secrets(instance, scores);
            return scores;
        }
        base(instance, scores);
        circumstances.addNodeScores(instance, scores);
        permitted(instance, owners, scores);
        int[] wellbeing = circumstances.wellbeing(instance, owners);
        for (int i = 0; i < wellbeing.length; i++) {
            if (wellbeing[i] != 0) {
                wish(instance, i, wellbeing[i], scores);
            }
        }
        owners.forEach(owner -> locate(instance, owner, scores));
        if (instance.primitive().cloned() || instance.primitive().implied()) {
            located.put(instance.id(), located(instance, scores.clone()));
        }
        stick(instance, scores);
        circumstances.tickets(instance, scores);
        circumstances.remotes(instance, scores);
        circumstances.locks(instance, scores);
        failures.rule(instance, scores);
        agents(instance, scores);
        secrets(instance, scores);
        interleavedMoves.restrict(instance, scores);
        return scores;
    }

    /** A failure counts for all copies of an anonymous clone, and so for the clone as a whole. */
    private int[] located(Instance instance, int[] scores) {
        circumstances.remotes(instance, scores);
        if (instance.primitive().anonymous()) {
            failures.rule(instance, scores);
        }
        return scores;
    }

    /** What location constraints alone, and failures, give a copy of a clone, once {@link #of} was asked. */
    int[] located(Instance instance) {
        return located.get(instance.id()).clone();
    }

    private void base(Instance instance, int[] scores) {
        if (!snapshot.configuration().options().symmetric() && !implied(instance)) {
            Arrays.fill(scores, Score.MINUS_INFINITY);
            causes.add(
                    instance,
                    null,
                    "LOCATION",
                    "symmetric-cluster",
                    Score.MINUS_INFINITY,
                    "a resource can run only on nodes that a location constraint allows (symmetric-cluster=false)");
        }
    }

    /** In an opt-in cluster what permits a group or clone a node permits it to every member. */
    private void permitted(Instance instance, List<ResourceId> owners, int[] scores) {
        if (snapshot.configuration().options().symmetric()) {
            return;
        }
        Set<ResourceId> above = new LinkedHashSet<>(List.of(instance.top()));
        instance.primitive().parent().ifPresent(above::add);
        above.removeAll(owners);
        int[] healthScores = circumstances.wellbeing(instance, List.copyOf(above));
        for (int i = 0; i < healthScores.length; i++) {
            scores[i] = healthScores[i] > 0 ? Math.max(scores[i], 0) : scores[i];
        }
        for (ResourceId owner : above) {
            for (Location location : locations.of(owner)) {
                int[] wish = location.promotedOnly() ? new int[0] : locations.scores(location, instance);
                for (int i = 0; i < wish.length; i++) {
                    scores[i] = wish[i] == Locations.ABSENT ? scores[i] : Math.max(scores[i], 0);
                }
            }
        }
    }

    /** The connection to a guest goes where what contains it goes, and needs no permission of its own. */
    private boolean implied(Instance instance) {
        boolean intoContainer =
                instance.primitive().implied() && instance.primitive().connection();
        return intoContainer
                || snapshot.configuration().implied().stream().anyMatch(r -> r.id().equals(instance.top()));
    }

    /** Pacemaker Explained, Resource Constraints, "Deciding Which Nodes a Resource Can Run On". */
    private void locate(Instance instance, ResourceId owner, int[] scores) {
        for (Location location : locations.of(owner)) {
            if (location.promotedOnly()) {
                continue;
            }
            int[] wish = locations.scores(location, instance);
            for (int i = 0; i < wish.length; i++) {
                int score = wish[i];
                if (score != Locations.ABSENT) {
                    NodeStatus node = health.nodes().get(i);
                    wish(instance, i, score, scores);
                    causes.add(
                            instance,
                            node,
                            "LOCATION",
                            location.id(),
                            score,
                            "location constraint " + location.id() + " gives node " + node.id() + " "
                                    + Score.text(score));
                }
            }
        }
        if (owner.equals(instance.top())) {
            exclusive(instance, scores);
        }
    }

    /** Nodes some constraint forbids; in an opt-in cluster another constraint must not enable them again. */
    private final Map<ResourceId, boolean[]> forbidden = new LinkedHashMap<>();

    /** Adds a wish; in an opt-in cluster the first one that names a node enables it. */
    private void wish(Instance instance, int node, int score, int[] scores) {
        boolean optIn = !snapshot.configuration().options().symmetric();
        boolean enabled = optIn && scores[node] == Score.MINUS_INFINITY && !barred(instance, node);
        scores[node] = enabled ? score : Score.add(scores[node], score);
        bar(instance, node, score);
    }

    private boolean barred(Instance instance, int node) {
        boolean[] nodes = forbidden.get(instance.id());
        return nodes != null && nodes[node];
    }

    private void bar(Instance instance, int node, int score) {
        if (score <= Score.MINUS_INFINITY) {
            forbidden
                    .computeIfAbsent(
                            instance.id(), i -> new boolean[health.nodes().size()])[node] = true;
        }
    }

    /**
     * With exclusive discovery, the nodes the constraint does not name are out of the question. Not so for a
     * group's member, which is only not looked for there. Seen by experiment with Pacemaker.
     */
    private void exclusive(Instance instance, int[] scores) {
        List<Location> excluding = locations.of(instance.top()).stream()
                .filter(l -> l.discovery().equals("exclusive") && !l.promotedOnly())
                .toList();
        if (excluding.isEmpty()) {
            return;
        }
        boolean[] named = namedExclusively(instance);
        // In a large cluster, a cause for each excluded node would cost more than the rest of the plan.
        boolean perNode = scores.length <= MAX_NODES_WITH_CAUSES;
        for (int i = 0; i < scores.length; i++) {
            if (!named[i]) {
                scores[i] = Score.MINUS_INFINITY;
                NodeStatus node = health.nodes().get(i);
                if (perNode) {
                    excluding.forEach(location -> excluded(instance, node, location, "node " + node.id()));
                }
            }
        }
        if (!perNode) {
            excluded(instance, null, excluding.get(0), "the nodes that no such constraint names");
        }
    }

    private void excluded(Instance instance, NodeStatus node, Location location, String nodes) {
        causes.add(
                instance,
                node,
                "LOCATION",
                location.id(),
                Score.MINUS_INFINITY,
                "resource-discovery=exclusive of " + location.id() + " excludes " + nodes);
    }

    private boolean[] namedExclusively(Instance instance) {
        boolean[] named = new boolean[health.nodes().size()];
        Stream.of(instance.top(), instance.primitive().id())
                .flatMap(owner -> locations.of(owner).stream())
                .filter(l -> l.discovery().equals("exclusive"))
                .map(l -> locations.scores(l, instance))
                .forEach(wish -> {
                    for (int i = 0; i < wish.length; i++) {
                        named[i] |= wish[i] != Locations.ABSENT;
                    }
                });
        return named;
    }

    /**
     * Pacemaker Explained, Resources, resource-stickiness; an instance of a clone sticks a little by default. What must
     * not be touched sticks for good, and what goes with it can only come to it.
     */
    private void stick(Instance instance, int[] scores) {
        Optional<NodeId> target = Stream.concat(health.migrationTargets(instance), arrival(instance).stream())
                .filter(_ -> snapshot.origin().staysWithoutStickiness())
                .filter(_ -> instance.active().stream()
                        .noneMatch(state ->
                                state.failed() || health.node(state.node()).unclean()))
                .findFirst();
        target.map(health::node).ifPresent(node -> completeMigration(instance, node, scores));
        Optional<NodeStatus> returning = target.or(() -> snapshot.returning(instance.id()))
                .filter(n -> !pins.all().contains(instance))
                .filter(n -> instance.active().size() != 1
                        || !instance.active().get(0).node().equals(n))
                .map(health::node);
        if (returning.isPresent()) {
            returnTo(instance, returning.get(), scores);
            return;
        }
        if (instance.active().isEmpty() && instance.primitive().anonymous()) { // any of them can take such a place
            snapshot.restarts(instance.name()).keySet().forEach(node -> returnTo(instance, health.node(node), scores));
        }
        if (instance.active().size() != 1) {
            return;
        }
        Management management =
                Management.of(instance, health, snapshot.configuration().options());
        int stickiness = management.managed() ? instance.primitive().stickiness() : Score.INFINITY;
        NodeStatus node = health.node(instance.active().get(0).node());
        scores[node.index()] = Score.add(scores[node.index()], stickiness + little(instance));
        if (pins.holds(instance, node)) {
            scores[node.index()] = Score.add(scores[node.index()], pins.score());
            causes.add(
                    instance,
                    node,
                    "PINNED",
                    "",
                    pins.score(),
                    "it is pinned on node " + node.id() + ", because the placement did not settle");
        }
        if (stickiness != 0 && management.managed()) {
            causes.add(
                    instance,
                    node,
                    "STICKINESS",
                    "resource-stickiness",
                    stickiness,
                    "it runs on node " + node.id() + " and resource-stickiness " + Score.text(stickiness)
                            + " keeps it there");
        }
    }

    /** The node on which a live migration has arrived, until the stop on its source completes it. */
    private Optional<NodeId> arrival(Instance instance) {
        boolean awaitsStop = instance.active().size() == 1
                && instance.notable().stream()
                        .anyMatch(state -> state.leftover()
                                && !state.active()
                                && health.node(state.node()).reachable());
        return awaitsStop ? Optional.of(instance.active().getFirst().node()) : Optional.empty();
    }

    /** Any other node would cost it a restart. It can migrate again when this migration is complete. */
    private void completeMigration(Instance instance, NodeStatus node, int[] scores) {
        scores[node.index()] = Score.add(scores[node.index()], MIGRATION_SCORE);
        causes.add(instance, node, "STICKINESS", "", MIGRATION_SCORE, "it is being migrated to node " + node.id());
    }

    private void returnTo(Instance instance, NodeStatus node, int[] scores) {
        int stickiness = instance.primitive().stickiness();
        scores[node.index()] = Score.add(scores[node.index()], stickiness + little(instance));
        causes.add(
                instance,
                node,
                "STICKINESS",
                "resource-stickiness",
                stickiness,
                "it is about to start again on node " + node.id());
    }

    /** What staying is worth where nothing is configured: enough to decide among nodes that are equal otherwise. */
    private int little(Instance instance) {
        boolean free =
                instance.primitive().stickiness() == 0 && !instance.primitive().cloned();
        return free && sticky ? 1 : 0;
    }

    /** Without its secret, an instance can only stay where it runs and has not failed. */
    private void secrets(Instance instance, int[] scores) {
        if (!snapshot.lacksSecret(instance.primitive())) {
            return;
        }
        for (NodeStatus node : health.nodes()) {
            if (instance.active().stream().noneMatch(state -> state.node().equals(node.id()) && !state.failed())) {
                scores[node.index()] = Score.MINUS_INFINITY;
            }
        }
        String id = instance.primitive().id().value();
        causes.note(
                instance,
                null,
                "SECRET-MISSING",
                id,
                id + " cannot start, because a secret of it is not stored; systole diagnose names it");
    }

    private void agents(Instance instance, int[] scores) {
        if (!snapshot.agentsMatter()) {
            return;
        }
        String agent = instance.primitive().agent();
        List<NodeStatus> without = lacking.computeIfAbsent(
                agent,
                a -> health.nodes().stream()
                        .filter(n -> !snapshot.offers(n.id(), instance.primitive()))
                        .toList());
        for (NodeStatus node : without) {
            if (scores.length > MAX_NODES_WITH_CAUSES && scores[node.index()] == Score.MINUS_INFINITY) {
                continue;
            }

            scores[node.index()] = Score.MINUS_INFINITY;
            causes.add(
                    instance,
                    node,
                    "AGENT-MISSING",
                    agent,
                    Score.MINUS_INFINITY,
                    "node " + node.id() + " has no agent " + agent);
        }
    }

    /** What the location constraints of a member's group give each node. */
    int[] ofGroup(Instance member) {
        int[] sum = new int[health.nodes().size()];
        for (Location location : locations.of(member.top())) {
            int[] scores = locations.scores(location, member);
            Arrays.setAll(sum, i -> scores[i] == Locations.ABSENT ? sum[i] : Score.add(sum[i], scores[i]));
        }
        return sum;
    }
}
