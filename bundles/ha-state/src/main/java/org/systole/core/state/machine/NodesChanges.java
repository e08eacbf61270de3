package org.systole.core.state.machine;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedSet;
import org.systole.api.model.NodeId;
import org.systole.cib.Element;
import org.systole.cib.change.NodeMentions;
import org.systole.cib.change.NodesChange;
import org.systole.cib.change.NodesChange.Pace;
import org.systole.cib.change.NodesChange.Replace;
import org.systole.cib.change.NodesChange.Witness;
import org.systole.core.state.Capabilities;
import org.systole.core.state.ClusterState;
import org.systole.core.state.DuplicateMachines;
import org.systole.core.state.Entry;
import org.systole.core.state.Life;
import org.systole.core.state.NodeRecord;

/** The rules for what an operator changes about the nodes as a whole. */
public final class NodesChanges {
    private NodesChanges() {}

    /** Why it cannot be done; empty if it can. */
    public static Optional<String> refusal(ClusterState state, NodesChange change) {
        if (change instanceof NodesChange.AddWorkers workers) {
            return WorkerRecords.refusal(state, workers);
        }
        if (change instanceof NodesChange.AddDuplicate duplicate) {
            return DuplicateMachines.refusal(state, duplicate);
        }
        if (change instanceof NodesChange.Identify identify) {
            return DuplicateMachines.refusal(state, identify);
        }
        if (change instanceof Witness witness && state.isWorker(witness.node())) {
            return Optional.of(witness.node() + " is a worker, which has no vote");
        }
        if (change instanceof Replace replace
                && state.isWorker(replace.old())
                && !replace.addresses().isEmpty()) {
            return Optional.of(replace.old()
                    + " is a worker; start the new machine under the same name, with: systole join --worker");
        }
        if (change instanceof Replace replace) {
            return Belonging.mustStay(state, replace.old()).or(() -> unfit(state, replace));
        }
        return change instanceof Witness witness
                ? Belonging.mustStay(state, witness.node()).or(() -> awaited(state, witness))
                : underWay(state)
                        .map(
                                node -> node
                                        + " has not applied the last change of the heartbeat timings yet; try again in a moment");
    }

    /** Nothing is looked for on a witness, so nothing may turn up there. */
    private static Optional<String> awaited(ClusterState state, Witness change) {
        return LiveMigration.mayArrive(state, change.node())
                .filter(resource -> change.votesOnly())
                .map(resource -> resource + " was being migrated to " + change.node() + " and may still arrive; start "
                        + change.node() + " once, so that the resource is probed there, then drain it again");
    }

    /** A node that may run and has not taken up the cluster's times yet: only one change is reckoned with. */
    private static Optional<NodeId> underWay(ClusterState state) {
        return state.roll()
                .pace()
                .flatMap(pace -> state.nodes().values().stream()
                        .filter(n -> n.life() == Life.ONLINE || n.life() == Life.UNCLEAN)
                        .filter(n -> !n.capabilities().pace().equals(Optional.of(pace)))
                        .map(NodeRecord::node)
                        .findFirst());
    }

    /** What counts of what a node says it offers. */
    public static SortedSet<String> counting(ClusterState state, NodeId node, SortedSet<String> offered) {
        return state.roll().witnesses().contains(node) ? Capabilities.ofWitness(offered) : offered;
    }

    /** Whether the node needs no fencing. A member publishes its role only some time after it has joined. */
    static boolean isIdleWitness(ClusterState state, NodeRecord node) {
        boolean designated = node.online() && state.roll().witnesses().contains(node.node());
        return node.harmless() || (designated && node.idle());
    }

    /** Whether all nodes that may run go by the cluster's times. */
    public static boolean inStep(ClusterState state) {
        return underWay(state).isEmpty();
    }

    /**
     * After how many milliseconds alone a node is certainly off by its watchdog. While the times change it may go by
     * the old or the new ones; the longer count.
     */
    public static OptionalLong certainlyOffMillis(ClusterState state, NodeId name) {
        NodeRecord node = state.node(name);
        long said = node.capabilities().pace().map(Pace::deadtimeMillis).orElse(0L);
        long longer = state.roll()
                .pace()
                .map(pace -> Math.max(0, pace.deadtimeMillis() - said))
                .orElse(0L);
        OptionalLong needed = node.certainlyOffMillis();
        return needed.isPresent() ? OptionalLong.of(needed.getAsLong() + 2 * longer) : needed;
    }

    private static Optional<String> unfit(ClusterState state, Replace change) {
        NodeRecord next = state.nodes().get(change.next());
        boolean joins = !change.addresses().isEmpty();
        if (change.next().equals(change.old())) {
            return joins ? Optional.empty() : Optional.of(change.old() + " cannot replace itself");
        }
        if (!joins) {
            return next == null
                    ? Optional.of("there is no node " + change.next() + "; nodes are "
                            + state.nodes().keySet())
                    : Optional.empty();
        }
        return next != null && (!next.isAwaited() || state.isWorker(next.node()))
                ? Optional.of(change.next() + " is already a node of this cluster")
                : Optional.empty();
    }

    /** The state after a change that is not refused. */
    public static ClusterState made(ClusterState state, Entry.ChangeNodes entry) {
        if (entry.change() instanceof NodesChange.AddWorkers workers) {
            return WorkerRecords.added(state, workers, entry);
        }
        if (entry.change() instanceof NodesChange.AddDuplicate duplicate) {
            return DuplicateMachines.added(state, duplicate);
        }
        if (entry.change() instanceof NodesChange.Identify identify) {
            return DuplicateMachines.identified(state, identify);
        }
        if (entry.change() instanceof Replace replace) {
            return replaced(state, replace, entry);
        }
        if (entry.change() instanceof Witness witness) {
            return state.withRoll(state.roll().withWitness(witness.node(), witness.votesOnly()));
        }
        return state.withRoll(state.roll().withPace((Pace) entry.change()));
    }

    private static ClusterState replaced(ClusterState state, Replace change, Entry.ChangeNodes entry) {
        NodeId node = change.next();
        ClusterState next = Belonging.without(state, change.old());
        if (!change.addresses().isEmpty()) {
            // An old machine of that name stays barred in the boot in which it was declared dead.
            String barred = node.equals(change.old()) ? state.node(node).barredBoot() : "";
            boolean witness = state.roll().witnesses().contains(change.old());
            next = next.withNode(NodeRecord.awaited(node, barred).withLevel(state.level()))
                    .withRoll(next.roll().with(node, change.addresses()).withWitness(node, witness));
        }
        Element named = NodeMentions.renamed(state.configuration(), change.old().value(), node.value());
        Element configuration = change.standby()
                ? named.replacing(named.childOrEmpty("nodes")
                        .mapChildren(
                                n -> n.attribute("uname", n.id()).equals(node.value()) ? Belonging.inStandby(n) : n))
                : named;
        return configuration.equals(state.configuration())
                ? next
                : next.withConfiguration(
                        state.clusterId(),
                        configuration,
                        state.version().nextConfiguration(),
                        entry.user() + "\t" + entry.client() + "\t" + entry.at() + "\t" + change.sentence());
    }
}
