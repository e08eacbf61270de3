package org.systole.policy.placement;

import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.rule.Score;
import org.systole.policy.state.Instance;
import org.systole.policy.state.NodeStatus;
import org.systole.policy.state.NodeStatuses;
import org.systole.policy.state.ResourceState;
import org.systole.policy.state.RuntimeResource;

/**
 * Spreads the copies of a clone: first those that can stay where they run, then the others, never more on a node than
 * allowed (Pacemaker Explained, Clones).
 */
final class CloneAssigner {
    private final NodeStatuses health;
    private final Assigner assigner;
    private final Assignments table;
    private final Promotion promotion;
    private final Causes causes;

    CloneAssigner(NodeStatuses health, Assigner assigner, Assignments table, Promotion promotion, Causes causes) {
        this.health = health;
        this.assigner = assigner;
        this.table = table;
        this.causes = causes;
        this.promotion = promotion;
    }

    void assign(RuntimeResource.Clone clones) {
        int left = max(clones);
        int able = (int) health.nodes().stream().filter(NodeStatus::canRun).count();
        Places places = new Places(clones.config().perNode(), left / Math.max(1, able), avoided(clones));
        boolean contested = isContested(clones, left, able);
        List<RuntimeResource> copies = inTurn(clones);
        table.rank(clones, copies);
        Set<ResourceId> last = new LinkedHashSet<>();
        for (RuntimeResource copy : copies) {
            NodeStatus home = nodes(copy).stream().findFirst().map(health::node).orElse(null);
            boolean room = home != null
                    && !failed(copy) // which has to stop anyway
                    && left > 0
                    && places.fair(home)
                    && places.room()[home.index()]
                    && placed(copy).allMatch(i -> assigner.bearable(i, home) || cannotStartAnywhere(i));
            if (room && stays(copy, home, places, contested ? places.room() : places.only(home), left, last)) {
                places.take(home);
                left--;
            }
        }
        for (RuntimeResource copy : copies.stream()
                .sorted(Comparator.comparing(c -> last.contains(c.id())))
                .toList()) {
            if (!choosing(copy).allMatch(table::decided)) {
                left -= place(copy, left, places);
            }
        }
        clones.copies().stream()
                .flatMap(RuntimeResource::hosted)
                .forEach(i -> assigner.assign(i, null)); // by their numbers
        for (RuntimeResource copy : copies) {
            boolean seated = decided(copy) && !unseated(copy);
            if (!seated || moved(copy)) {
                limited(copy, seated ? 1 : left(clones), places);
            }
        }
        boolean bundle = clones.copies().stream().anyMatch(RuntimeResource.Replica.class::isInstance);
        if (clones.config().promotable() && !bundle) {
            promotion.assign(clones, copies, assigner);
        }
    }

    /** Such a member is no reason for its group to leave: the instances would only swap their nodes. */
    private boolean cannotStartAnywhere(Instance member) {
        return member.active().isEmpty()
                && health.nodes().stream()
                        .filter(NodeStatus::canRun)
                        .noneMatch(node -> assigner.bearable(member, node));
    }

    /**
     * Whether a running instance must be compared with the other nodes. With an instance for every node, that
     * comparison ends on its own node, after a try for each better one, unless utilization rules nodes out. Small
     * clusters make it anyway, to show Pacemaker's scores.
     */
    private boolean isContested(RuntimeResource.Clone clones, int instances, int ableNodes) {
        return health.nodes().size() <= Preferences.MAX_NODES_WITH_CAUSES
                || assigner.countsUtilization()
                || instances < (long) ableNodes * clones.config().perNode();
    }

    /** How many copies each node has got. */
    private static final class Places {
        private final int perNode;
        private final int share;
        private final boolean[] avoided;
        private final int[] used;

        /** @param share how many copies each node would have if all had the same number */
        Places(int perNode, int share, boolean[] avoided) {
            this.perNode = perNode;
            this.share = Math.max(1, share);
            this.avoided = avoided;
            this.used = new int[avoided.length];
        }

        void take(NodeStatus node) {
            used[node.index()]++;
        }

        int free(NodeStatus node) {
            return perNode - used[node.index()];
        }

        /** Whether the node has less than its share, so that a copy need not leave it for one with less to do. */
        boolean fair(NodeStatus node) {
            return used[node.index()] < share;
        }

        boolean full(NodeStatus node) {
            return used[node.index()] >= perNode;
        }

        boolean[] only(NodeStatus node) {
            boolean[] room = new boolean[used.length];
            room[node.index()] = true;
            return room;
        }

        /** The nodes that may take another copy, by index. */
        boolean[] room() {
            boolean[] room = new boolean[used.length];
            for (int i = 0; i < room.length; i++) {
                room[i] = used[i] < perNode && !avoided[i];
            }
            return room;
        }
    }

    /**
     * The nodes to which location constraints give less than 0 for the clone as a whole. They take no copy, not even
     * one that runs there and would rather stay. Seen by experiment with Pacemaker.
     */
    private boolean[] avoided(RuntimeResource.Clone clones) {
        int[] sum = new int[health.nodes().size()];
        for (Instance member : clones.copies().stream()
                .limit(1)
                .flatMap(RuntimeResource::hosted)
                .toList()) {
            int[] located = assigner.located(member);
            Arrays.setAll(sum, i -> Score.add(sum[i], located[i]));
        }
        boolean[] avoided = new boolean[sum.length];
        for (int i = 0; i < sum.length; i++) {
            avoided[i] = sum[i] < 0;
        }
        return avoided;
    }

    private int max(RuntimeResource.Clone clones) {
        int most = clones.config().max((int) health.nodes().stream()
                .filter(n -> !n.report().node().type().equals("ping"))
                .count());
        return Math.min(most, clones.copies().size()); // there may be guests that it does not count
    }

    /**
     * The order in which instances choose: those that are banned from their node last, then by promotion score, then
     * running before stopped and healthy before failed, then by how much colocated resources prefer their node.
     */
    private record Turn(
            RuntimeResource copy, boolean banned, int promise, NodeStatus home, boolean failed, int company) {
        static final Comparator<Turn> ORDER = Comparator.comparing(Turn::banned)
                .thenComparing(t -> -t.promise)
                .thenComparing(t -> t.home == null)
                .thenComparing(t -> nodes(t.copy).size())
                .thenComparing(t -> t.home != null && !t.home.canRun())
                .thenComparing(t -> t.home != null && !t.home.online())
                .thenComparing(Turn::failed)
                .thenComparing(t -> -t.company);
    }

    private List<RuntimeResource> inTurn(RuntimeResource.Clone clones) {
        return clones.copies().stream()
                .map(this::turn)
                .sorted(Turn.ORDER)
                .map(Turn::copy)
                .toList();
    }

    private Turn turn(RuntimeResource copy) {
        NodeStatus home = nodes(copy).stream().findFirst().map(health::node).orElse(null);
        boolean failed = failed(copy);
        // a group that must not be touched has its place already; any other copy takes it in its turn
        boolean chooses =
                !(copy instanceof RuntimeResource.Group) || placed(copy).allMatch(assigner::managed);
        boolean banned = home != null
                && chooses
                && placed(copy)
                        .filter(i -> i == placed(copy).findFirst().orElseThrow()
                                || i.primitive().anonymous() && i.inside() == null)
                        .anyMatch(i -> assigner.liking(i, home) < 0);

        int promise = copy.instances().findFirst().map(assigner::promise).orElse(0);
        int company =
                home == null ? 0 : assigner.company(copy.instances().findFirst().orElseThrow(), home);
        return new Turn(copy, banned, promise, home, failed && !banned, company);
    }

    private static boolean failed(RuntimeResource copy) {
        return !(copy instanceof RuntimeResource.Group)
                && placed(copy).flatMap(i -> i.active().stream()).anyMatch(ResourceState::failed);
    }

    private boolean decided(RuntimeResource copy) {
        return copy.hosted().allMatch(table::decided);
    }

    /** What takes a node for the copy; what comes with a container follows once all containers have theirs. */
    private static Stream<Instance> choosing(RuntimeResource copy) {
        return copy instanceof RuntimeResource.Replica ? copy.hosted().limit(1) : copy.hosted();
    }

    /** What is on the copy's own node; the connection into a container on a remote node is made from another one. */
    private static Stream<Instance> placed(RuntimeResource copy) {
        return copy.hosted()
                .filter(i -> !(copy instanceof RuntimeResource.Replica
                        && i.primitive().connection()));
    }

    /** The one node on which the copy runs; null for none or several. */
    private NodeStatus home(RuntimeResource copy) {
        List<NodeId> nodes = nodes(copy);
        return nodes.size() == 1 ? health.node(nodes.get(0)) : null;
    }

    private static List<NodeId> nodes(RuntimeResource copy) {
        return placed(copy)
                .flatMap(i -> i.active().stream())
                .map(ResourceState::node)
                .distinct()
                .toList();
    }

    /**
     * Keeps the instance on its node if the other instances can fill all better nodes.
     *
     * @param room the nodes to compare, by index; is changed
     * @param last collects the groups that cannot stay in any case; a stopped instance replaces such a group
     */
    private boolean stays(
            RuntimeResource copy, NodeStatus home, Places places, boolean[] room, int left, Set<ResourceId> last) {
        int reserved = 0;
        while (reserved < left) {
            choosing(copy).forEach(i -> assigner.assign(i, room));
            NodeStatus chosen = copy.hosted()
                    .findFirst()
                    .map(table::assignment)
                    .map(Assignment::node)
                    .orElse(null);
            if (chosen != null && chosen.index() == home.index()) {
                return true;
            }
            copy.hosted().forEach(table::forget);
            if (chosen == null) {
                if (copy instanceof RuntimeResource.Group) {
                    last.add(copy.id());
                }
                return false;
            }
            if (better(copy, chosen, home)) {
                reserved += places.free(chosen);
                room[chosen.index()] = false;
            } else {
                Arrays.fill(room, false);
                room[home.index()] = true;
            }
        }
        return false;
    }

    private boolean better(RuntimeResource copy, NodeStatus node, NodeStatus home) {
        int[] scores =
                table.scores().get(copy.hosted().findFirst().orElseThrow().id());
        return scores[node.index()] > scores[home.index()];
    }

    private boolean unseated(RuntimeResource copy) {
        return copy.hosted().map(table::assignment).anyMatch(s -> s == null || !s.assigned());
    }

    /** How many copies may still be placed. */
    private int left(RuntimeResource.Clone clones) {
        long seated = clones.copies().stream().filter(c -> !unseated(c)).count();
        return max(clones) - (int) seated;
    }

    private boolean moved(RuntimeResource copy) {
        NodeStatus home = home(copy);
        return home != null
                && placed(copy).map(table::assignment).noneMatch(s -> s.node().index() == home.index());
    }

    /** Says where a limit, and not a node, is why an active copy has no place, or another one. */
    private void limited(RuntimeResource copy, int left, Places places) {
        NodeStatus home = home(copy);
        boolean full = home != null && places.full(home);
        if (home == null || home.unclean() || left > 0 && !full) {
            return; // a copy on a node that is lost stops because of that
        }
        if (left <= 0) {
            limited(copy, "clone-max", "the clone already has as many instances as clone-max allows");
        }
        if (full) {
            String sentence = "node " + home.id() + " already has as many instances as clone-node-max allows";
            limited(copy, "clone-node-max", sentence);
        }
    }

    private void limited(RuntimeResource copy, String limit, String sentence) {
        copy.hosted()
                .forEach(i -> causes.note(i, null, "CLONE-MAX", limit, i.id() + " exceeds the limit: " + sentence));
    }

    /** Gives the copy a node with room, or none; returns how many places it took. */
    private int place(RuntimeResource copy, int left, Places places) {
        boolean[] only = left > 0 ? places.room() : new boolean[places.used.length];
        choosing(copy).forEach(i -> assigner.assign(i, only));
        Assignment assignment = copy.hosted().findFirst().map(table::assignment).orElse(null);
        if (assignment == null || !assignment.assigned()) {
            return 0;
        }
        places.take(assignment.node());
        return 1;
    }
}
