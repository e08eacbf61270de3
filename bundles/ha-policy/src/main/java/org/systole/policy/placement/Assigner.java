package org.systole.policy.placement;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.systole.api.model.ResourceId;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.state.Instance;
import org.systole.policy.state.Instances;
import org.systole.policy.state.Management;
import org.systole.policy.state.NodeStatus;
import org.systole.policy.state.NodeStatuses;
import org.systole.policy.state.ResourceState;
import org.systole.policy.state.Role;
import org.systole.policy.state.RuntimeResource;

/**
 * Gives single instances their nodes: those they go with first, then the highest score (Pacemaker Explained,
 * Resource Constraints, Colocation; Resources, resource-stickiness).
 */
final class Assigner {
    private final ClusterSnapshot snapshot;
    private final NodeStatuses health;
    private final ResolvedColocations links;
    private final Assignments table;
    private final Causes causes;
    private final Unassignable refusal;
    private final Colocations colocations;
    private final Promotion promotion;
    private final CloneAssigner clones;
    private final BundleAssigner bundles;
    private final BestNode choice;
    private final DoubtedNodes doubted;
    private final Capacity capacity;
    private final Set<ResourceId> underWay = new LinkedHashSet<>();

    /** What the cluster adds to the configuration, so that no resource restarts endlessly. */
    record Corrections(Pins pins, CrashBans crashes) {}

    Assigner(
            ClusterSnapshot snapshot,
            Instances instances,
            NodeStatuses health,
            ResolvedColocations links,
            Assignments table,
            Causes causes,
            Corrections corrections) {
        Pins pins = corrections.pins();
        this.capacity = table.capacity();
        this.snapshot = snapshot;
        this.health = health;
        this.links = links;
        this.table = table;
        this.causes = causes;
        this.refusal = new Unassignable(snapshot, instances, health, causes);
        this.choice =
                new BestNode(health, table, causes, capacity, snapshot.origin().prefersSpareNode());
        Locations locations = new Locations(snapshot, health);
        this.doubted = new DoubtedNodes(instances, health, links, locations, capacity, causes);
        Preferences preferences = new Preferences(snapshot, instances, health, locations, causes, corrections);
        this.colocations = new Colocations(snapshot, health, links, preferences, table, causes, underWay);
        this.promotion = new Promotion(snapshot, health, locations, table, links, causes, pins);
        this.bundles = new BundleAssigner(health, this, table, promotion);
        this.clones = new CloneAssigner(health, this, table, promotion, causes);
    }

    void assign(RuntimeResource unit) {
        if (unit instanceof RuntimeResource.Clone several) {
            boolean placed = several.instances().allMatch(i -> table.assignment(i) != null); // with a connection
            if (!placed && underWay.add(several.id())) {
                Deque<Waiting> way = new ArrayDeque<>(List.of(waiting(several)));
                walk(way, way.peek());
                spread(several);
            }
        } else {
            unit.instances().forEach(i -> assign(i, null));
        }
    }

    /**
     * Decides one instance.
     *
     * @param only the nodes it may use, by index; null for all
     */
    Assignment assign(Instance instance, boolean[] only) {
        Assignment known = table.assignment(instance);
        // A deleted resource waits for nothing, and a new clone may have taken its id.
        if (known != null || !instance.orphan() && !underWay.add(instance.id())) {
            return known; // where constraints form a loop, the first one met is placed without the last
        }
        if (!instance.orphan()) {
            primaries(instance);
        }
        return settle(instance, management(instance), only);
    }

    private Management management(Instance instance) {
        return Management.of(instance, health, snapshot.configuration().options());
    }

    boolean countsUtilization() {
        return capacity.counts();
    }

    /** Whether the instance may be touched. */
    boolean managed(Instance instance) {
        return management(instance).managed();
    }

    private Assignment settle(Instance instance, Management management, boolean[] only) {
        Assignment assignment = management.managed() ? choose(instance, only) : stay(instance, management);
        table.put(instance, assignment);
        if (!instance.orphan()) {
            underWay.remove(instance.id());
        }
        return assignment;
    }

    private void spread(RuntimeResource.Clone several) {
        clones.assign(several);
        bundles.inside(several);
    }

    /** What waits for those it goes with: an instance, managed so, or a clone. */
    private record Waiting(
            Instance instance,
            RuntimeResource.Clone clones,
            Management management,
            Iterator<ResolvedColocation> open) {}

    private Waiting waiting(Instance instance, Management management) {
        return new Waiting(instance, null, management, links.from(instance).iterator());
    }

    /** A clone waits for what its copies, and what is in them, go with, but not for these themselves. */
    private Waiting waiting(RuntimeResource.Clone several) {
        Iterator<ResolvedColocation> open = several.instances()
                .flatMap(i -> links.from(i).stream())
                .filter(l -> !(l.primary() instanceof RuntimeResource.Single s
                        && s.instance().top().equals(several.id())))
                .iterator();
        return new Waiting(null, several, null, open);
    }

    /** Decides those first that the instance goes with. */
    private void primaries(Instance instance) {
        List<ResolvedColocation> bonds = links.from(instance);
        if (!bonds.isEmpty()) {
            Waiting first = waiting(instance, null);
            walk(new ArrayDeque<>(List.of(first)), first);
        }
    }

    /**
     * Decides all that what waits last goes with, and what those go with; to the rest of that one itself somebody else
     * sees. Chains may be long, so the way is kept in a list.
     */
    private void walk(Deque<Waiting> way, Waiting first) {
        while (!way.isEmpty()) {
            Waiting here = way.peek();
            if (here.open.hasNext()) {
                ResolvedColocation link = here.open.next();
                RuntimeResource primary = link.primary();
                if (primary instanceof RuntimeResource.Single single) {
                    primary(link, links.lastToPlace(link, single.instance()), way);
                } else if (!(primary instanceof RuntimeResource.Clone several)) {
                    assign(primary);
                } else if (underWay.add(several.id())) {
                    way.push(waiting(several));
                }
            } else {
                way.pop();
                if (here != first && here.clones != null) {
                    spread(here.clones);
                } else if (here != first) {
                    settle(here.instance, here.management, null);
                }
            }
        }
    }

    /** In a loop of colocations, a group member must not choose before the earlier ones: that could split the group. */
    private boolean earlierMemberWaits(Instance member) {
        return links.whole(member).takeWhile(i -> i != member).anyMatch(i -> underWay.contains(i.id()));
    }

    private void primary(ResolvedColocation link, Instance instance, Deque<Waiting> way) {
        if (table.assignment(instance) != null
                || !link.inner() && earlierMemberWaits(instance)
                || !underWay.add(instance.id())) {
            return;
        }
        way.push(waiting(instance, management(instance)));
    }

    private Assignment choose(Instance instance, boolean[] only) {
        Assignment unwanted = refusal.of(instance);
        if (unwanted != null) {
            return unwanted;
        }
        boolean[] room = instance.primitive().connection() ? null : only;
        int firstCause = causes.size();
        Assignment assignment = chooseAmong(instance, room);
        if (assignment.assigned()) {
            return assignment;
        }
        // A wish is dropped if it leaves no node. That must also hold if it leaves only nodes without capacity.
        Assignment retried = capacity.narrow(instance, table, health, room)
                .map(fitting -> chooseAmong(instance, fitting))
                .orElse(assignment);
        if (retried.assigned()) {
            causes.withdrawBans(firstCause, retried.node());
        }
        return retried;
    }

    private Assignment chooseAmong(Instance instance, boolean[] room) {
        int[] scores = colocations.scores(instance, room);
        table.scored(instance.id(), scores);
        boolean crowded = capacity.restrict(instance, links, table, health, scores, causes);
        doubted.avoid(instance, scores);
        return choice.of(instance, scores, crowded);
    }

    /** The node it gets by the scores it got one by before, now that others may be elsewhere. */
    NodeStatus chosen(Instance instance, int[] scores) {
        return choice.again(instance, scores);
    }

    /** Whether something of the resource has no place yet, as it waits for those it goes with. */
    boolean waits(RuntimeResource unit) {
        return unit.instances()
                .flatMap(links::whole)
                .anyMatch(i -> !table.decided(i) && (underWay.contains(i.id()) || underWay.contains(i.top())));
    }

    void assignPrimary(RuntimeResource primary) {
        if (primary instanceof RuntimeResource.Single single) {
            assign(single.instance(), null);
        } else {
            assign(primary);
        }
    }

    /** Whether the resource's place depends on others that are being placed. */
    boolean waits(ResourceId id) {
        return underWay.contains(id);
    }

    /** Whether the instance by itself could be on the node. */
    boolean bearable(Instance instance, NodeStatus node) {
        return node.canRun() && colocations.alone(instance, node) >= 0;
    }

    /** Whether the instance may be promoted on the node, regardless of other resources. */
    boolean promotable(Instance instance, NodeStatus node) {
        return promotion.permits(instance, node);
    }

    /** What the resource would like while nothing has its place yet, by node index. */
    int[] claim(RuntimeResource unit, NodeStatuses now) {
        return colocations.claim(unit, now);
    }

    /** What the instance by itself gives for the node. */
    int liking(Instance instance, NodeStatus node) {
        return colocations.alone(instance, node);
    }

    /** What location constraints alone give a copy of a clone, by node index. */
    int[] located(Instance copy) {
        return colocations.located(copy);
    }

    /** The highest promotion score of the instance on any node. */
    int promise(Instance instance) {
        return colocations.promise(instance);
    }

    /** What makes the node worth more to a copy than to an equal one. */
    int company(Instance copy, NodeStatus node) {
        return colocations.ofClones().company(copy, node);
    }

    /** What draws the instance to the node, but for its running there. */
    int pull(Instance instance, NodeStatus node) {
        return colocations.ofClones().pull(instance)[node.index()];
    }

    /** Whether the nodes are near in the sense of the link. */
    boolean alike(ResolvedColocation link, NodeStatus one, NodeStatus other) {
        return colocations.alike(link, one, other);
    }

    int promoted(RuntimeResource.Clone clones, NodeStatus node, int score) {
        return colocations.ofClones().promoted(clones, node, score);
    }

    /** Whether a resource that must be with a promoted instance of the clone can run only on other nodes. */
    boolean dependentBanned(RuntimeResource.Clone clones, NodeStatus node) {
        return colocations.ofClones().dependentBanned(clones, node);
    }

    private Assignment stay(Instance instance, Management management) {
        List<ResourceState> active = health.places(instance);
        causes.note(instance, null, management.rule(), "", management.sentence());
        if (management.rule().equals("BLOCKED")) {
            table.block(instance);
        }
        if (active.isEmpty()) {
            return Assignment.nowhere("unmanaged");
        }
        Assignment assignment = Assignment.at(health.node(active.get(0).node()));
        return active.get(0).role() == Role.PROMOTED ? assignment.promoted() : assignment;
    }
}
