package org.systole.policy.placement;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.systole.cib.view.ClusterOptions.QuorumPolicy;
import org.systole.cib.view.resource.TargetRole;
import org.systole.cib.view.rule.Score;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.state.Instance;
import org.systole.policy.state.Management;
import org.systole.policy.state.NodeStatus;
import org.systole.policy.state.NodeStatuses;
import org.systole.policy.state.ResourceState;
import org.systole.policy.state.Role;
import org.systole.policy.state.RuntimeResource;
import org.systole.policy.state.WithoutQuorum;

/**
 * Chooses which copies of a promotable clone are promoted: those whose agents say so by the highest promotion score
 * ({@code master-RES}), with constraints for the promoted role added (Pacemaker Explained, Promotable Clones).
 */
final class Promotion {
    /** What a copy scores whose agent has said nothing. */
    private static final int UNKNOWN = -1;

    private final ClusterSnapshot snapshot;
    private final NodeStatuses health;
    private final Locations locations;
    private final Assignments table;
    private final ResolvedColocations links;
    private final Causes causes;
    private final Pins pins;

    Promotion(
            ClusterSnapshot snapshot,
            NodeStatuses health,
            Locations locations,
            Assignments table,
            ResolvedColocations links,
            Causes causes,
            Pins pins) {
        this.pins = pins;
        this.snapshot = snapshot;
        this.health = health;
        this.locations = locations;
        this.table = table;
        this.links = links;
        this.causes = causes;
    }

    private record Candidate(RuntimeResource copy, NodeStatus node, int score, boolean promotedNow, int number) {
        Stream<ResourceState> running() {
            return copy.roles().flatMap(i -> i.active().stream());
        }
    }

    /** @param copies all of them; of those that score alike the first ones are promoted */
    void assign(RuntimeResource.Clone clones, List<RuntimeResource> copies, Assigner assigner) {
        if (never(copies)) {
            return;
        }
        List<Candidate> candidates = new ArrayList<>();
        for (RuntimeResource copy : copies) {
            Instance first = copy.roles().findFirst().orElse(null);
            Assignment assignment = first == null ? null : table.assignment(first);
            // nothing can be promoted inside of a container that has no place
            boolean whole = copy.instances().map(table::assignment).allMatch(s -> s != null && s.assigned());
            if (assignment != null && whole) {
                int score = score(clones, copy, assignment.node(), assigner);
                if (score >= 0 && pins.holds(first, assignment.node())) {
                    NodeStatus place = table.place(copy, assignment.node());
                    score = pinned(score, promoted(first, assignment), assigner.dependentBanned(clones, place));
                }
                score = score >= 0 && barred(copy) ? Score.MINUS_INFINITY : score;
                candidates.add(
                        new Candidate(copy, assignment.node(), score, promoted(first, assignment), candidates.size()));
            }
        }
        candidates.sort(Comparator.comparing((Candidate c) -> !keeps(c))
                .thenComparing(c -> -c.score)
                .thenComparing(c -> c.running().noneMatch(t -> t.role() == Role.PROMOTED))
                .thenComparing(c -> c.running().findAny().isEmpty())
                .thenComparing(c -> c.running().anyMatch(ResourceState::failed))
                .thenComparing(Candidate::number));
        table.rank(clones, candidates.stream().map(Candidate::copy).toList());
        promote(clones, candidates, assigner);
    }

    /**
     * The score of a pinned instance. The promoted one outranks the pull of pinned dependents, but not a move. Where a
     * dependent is banned, the score is at most 1, as it is without a pin and without other dependents.
     */
    private static int pinned(int score, boolean promoted, boolean dependentBanned) {
        if (dependentBanned && score < Score.INFINITY) {
            return Math.min(score, 1);
        }
        return promoted ? Math.max(score, Score.INFINITY - 1) : score;
    }

    /** Whether its own target role, tickets, promotion score and location constraints let it be promoted there. */
    boolean permits(Instance instance, NodeStatus node) {
        int located = Score.add(
                locations.promotion(instance.top(), instance, node),
                locations.promotion(instance.primitive().id(), instance, node));
        return instance.primitive().targetRole() != TargetRole.UNPROMOTED
                && health.tickets().lacks(instance).isEmpty()
                && Score.add(PromotionScore.of(instance, node).orElse(0), located) >= 0;
    }

    /** Whether nothing of it may be promoted, whatever its agents say. */
    private boolean never(List<RuntimeResource> copies) {
        boolean restrained = copies.stream()
                .flatMap(RuntimeResource::roles)
                .anyMatch(i -> i.primitive().targetRole() == TargetRole.UNPROMOTED);
        // Instances that cannot start without quorum keep their role in the plan, where they are blocked.
        boolean demoted = !health.quorate()
                && snapshot.configuration().options().quorumPolicy() == QuorumPolicy.DEMOTE
                && copies.stream()
                        .flatMap(RuntimeResource::roles)
                        .anyMatch(i -> !i.active().isEmpty() || !WithoutQuorum.affects(i, health));
        if (restrained) {
            copies.forEach(c -> unpromoted(c, "target-role", "it must stay unpromoted (target-role=Unpromoted)"));
        } else if (demoted) {
            copies.forEach(c ->
                    unpromoted(c, "no-quorum-policy", "without quorum nothing is promoted (no-quorum-policy=demote)"));
        }
        return restrained || demoted;
    }

    private void unpromoted(RuntimeResource copy, String object, String sentence) {
        copy.roles()
                .filter(i -> table.assignment(i) != null && table.assignment(i).assigned())
                .forEach(i -> causes.note(i, table.assignment(i).node(), "UNPROMOTED", object, sentence));
    }

    private static boolean promoted(Instance instance, Assignment assignment) {
        return instance.role(assignment.node().id()) == Role.PROMOTED;
    }

    /** What must not be touched stays promoted, whatever others score. */
    private boolean keeps(Candidate candidate) {
        return candidate.promotedNow && !managed(candidate.copy);
    }

    private void promote(RuntimeResource.Clone clones, List<Candidate> candidates, Assigner assigner) {
        int left = clones.config().promotedMax();
        int[] used = new int[health.nodes().size()];
        for (Candidate candidate : candidates) {
            boolean room =
                    left > 0 && used[candidate.node.index()] < clones.config().promotedPerNode();
            boolean keeps = keeps(candidate);
            boolean barred = barred(candidate.copy)
                    || failedPromotion(candidate.copy)
                    || adrift(candidate.node, assigner)
                    || !candidate.promotedNow && frozen(candidate.copy);
            if (keeps || room && candidate.score >= 0 && managed(candidate.copy) && !barred) {
                left--;
                used[candidate.node.index()]++;
                candidate.copy.roles().forEach(i -> promote(i, candidate));
            } else if (room && candidate.score < 0) {
                unpromoted(
                        candidate.copy,
                        "promotion-score",
                        "its promotion score there is " + Score.text(candidate.score)
                                + "; promotion requires 0 or more");
            }
        }
    }

    /**
     * Whether it is in a guest of which nobody knows yet where it will be, as what contains it goes with the clone.
     */
    private boolean adrift(NodeStatus node, Assigner assigner) {
        return node.guest()
                && !node.remote().remote().bundle()
                && assigner.waits(node.remote().remote().container().orElseThrow());
    }

    /** Whether a ticket is missing without which nothing of it may be promoted. */
    private boolean barred(RuntimeResource copy) {
        return copy.roles().anyMatch(i -> !health.tickets().lacks(i).isEmpty());
    }

    /** What could not be promoted starts anew first; another copy is promoted meanwhile. */
    private static boolean failedPromotion(RuntimeResource copy) {
        return copy.roles()
                .flatMap(i -> i.notable().stream())
                .anyMatch(t -> t.failed() && t.failure().operation().equals("promote"));
    }

    /** A partition that only keeps what it has promotes nothing (Pacemaker Explained, no-quorum-policy, freeze). */
    private boolean frozen(RuntimeResource copy) {
        return WithoutQuorum.frozen(snapshot.configuration().options())
                && copy.roles().anyMatch(i -> WithoutQuorum.affects(i, health));
    }

    private boolean managed(RuntimeResource copy) {
        return copy.roles()
                .allMatch(i -> Management.of(i, health, snapshot.configuration().options())
                        .managed());
    }

    private void promote(Instance instance, Candidate candidate) {
        Assignment assignment = table.assignment(instance);
        if (assignment.assigned()) {
            table.put(instance, assignment.promoted());
            causes.add(
                    instance,
                    candidate.node,
                    "PROMOTION",
                    "master-" + instance.name(),
                    candidate.score,
                    "its promotion score on node " + candidate.node.id() + " is " + Score.text(candidate.score));
        }
    }

    /**
     * Agents' scores and constraints for the role; a copy without a score starts just below what is fit. Inside of a
     * container constraints name the guest node, and what draws the bundle to a host says nothing of roles.
     */
    private int score(RuntimeResource.Clone clones, RuntimeResource copy, NodeStatus node, Assigner assigner) {
        NodeStatus place = table.place(copy, node);
        int sum = 0;
        List<Instance> members = copy.roles().toList();
        int wishes = locations.promotion(clones.id(), members.get(0), node); // a group's members have one role
        boolean known = false;
        for (Instance instance : members) {
            NodeStatus keeper = outside(clones) ? host(instance, copy, place) : node;
            OptionalInt score = keeper == null || links.anothers(instance, keeper)
                    ? OptionalInt.empty()
                    : PromotionScore.of(instance, keeper);
            known |= score.isPresent();
            sum = Score.add(sum, score.orElse(0));
            wishes = Score.add(wishes, locations.promotion(instance.primitive().id(), instance, node));
        }
        sum = Score.add(known ? sum : UNKNOWN, wishes);
        if (sum < 0) { // what nothing speaks for in that role, a mere liking for the node does not promote
            return Score.add(sum, colocated(copy, place, assigner, l -> ofClone(clones, l)));
        }
        int pull = assigner.pull(copy.instances().findFirst().orElseThrow(), place);
        int drawn = assigner.promoted(clones, place, Score.add(sum, pull));
        return Score.add(drawn, colocated(copy, place, assigner, l -> true));
    }

    /** Whether the constraint names the clone itself, and not what it is a clone of. */
    private boolean ofClone(RuntimeResource.Clone clones, ResolvedColocation link) {
        return snapshot.configuration().colocations().stream()
                .anyMatch(c -> c.id().equals(link.object()) && c.dependent().equals(clones.id()));
    }

    /** Whether attributes of what runs in a container are kept with its host ({@code container-attribute-target}). */
    private static boolean outside(RuntimeResource.Clone clones) {
        return clones.config().meta("container-attribute-target", "").equals("host");
    }

    /** Where the container is: of what runs where it runs now, null for nowhere; of what starts where it will. */
    private NodeStatus host(Instance inside, RuntimeResource copy, NodeStatus place) {
        return inside.active().isEmpty()
                ? place
                : copy.hosted()
                        .filter(i -> i.primitive().implied() && !i.primitive().connection())
                        .flatMap(i -> i.active().stream())
                        .map(t -> health.node(t.node()))
                        .findFirst()
                        .orElse(null);
    }

    /** The promoted role may be bound to others, and others' places to it. */
    private int colocated(
            RuntimeResource copy, NodeStatus node, Assigner assigner, Predicate<ResolvedColocation> counts) {
        int sum = 0;
        Instance leader = copy.roles().findFirst().orElseThrow();
        for (ResolvedColocation link :
                links.from(leader).stream().filter(counts).toList()) {
            if (link.dependentPromoted()) {
                sum = Score.add(sum, near(link, node, assigner));
            } else if (link.dependentUnpromoted() && near(link, node, assigner) == link.score()) {
                sum = Score.add(sum, -link.score()); // near the other one it should stay unpromoted
            }
        }
        return sum;
    }

    private int near(ResolvedColocation link, NodeStatus node, Assigner assigner) {
        if (assigner.waits(link.primary())) {
            return 0; // where constraints form a loop, the first one met is promoted without the last
        }
        assigner.assignPrimary(link.primary());
        List<Assignment> assignments = link.primary() instanceof RuntimeResource.Single single
                ? java.util.Optional.ofNullable(table.assignment(single.instance())).stream()
                        .toList()
                : table.assignments((RuntimeResource.Clone) link.primary());
        boolean near = assignments.stream()
                .filter(Assignment::assigned)
                .filter(s -> !link.primaryPromoted() || s.role() == Role.PROMOTED)
                .anyMatch(s -> assigner.alike(link, s.node(), node));
        return near ? link.score() : link.mandatory() ? Score.MINUS_INFINITY : 0;
    }
}
