package org.systole.core.state;

import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.change.Increment;
import org.systole.cib.change.NodesChange;
import org.systole.cib.change.TicketChange;
import org.systole.core.model.Incarnation;
import org.systole.core.plugin.PluginChange;
import org.systole.core.state.operation.Intent;
import org.systole.core.state.operation.IntentId;
import org.systole.core.state.operation.OperationRecord;
import org.systole.core.state.operation.Restart;

/**
 * What is written into the log. Entries with a {@code term} are a coordinator's decisions: they count only if the log
 * committed them in that very term. {@code at} is cluster time in seconds since the epoch as the proposer knows it, and
 * a lower bound of it for those who apply the entry.
 */
public sealed interface Entry {
    long at();

    <R> R accept(Visitor<R> visitor);

    /** One method per kind, so that a new kind is noticed everywhere. */
    interface Visitor<R> {
        R seed(Seed entry);

        R barrier(Barrier entry);

        R joined(Joined entry);

        R lost(Lost entry);

        R drained(Drained entry);

        R agents(Agents entry);

        R intents(Intents entry);

        R results(Results entry);

        R claim(Claim entry);

        R fenceIntent(FenceIntent entry);

        R fenceResult(FenceResult entry);

        R configure(Configure entry);

        R setAttribute(SetAttribute entry);

        R setAttributes(SetAttributes entry);

        R cleanUp(CleanUp entry);

        R fenceRequest(FenceRequest entry);

        R confirmDown(ConfirmDown entry);

        R releaseBrake(ReleaseBrake entry);

        R forgetFencings(ForgetFencings entry);

        R devicesProved(DevicesProved entry);

        R proveDevices(ProveDevices entry);

        R ticket(Ticket entry);

        R secret(Secret entry);

        R user(User entry);

        R storeFile(StoreFile entry);

        R login(Login entry);

        R plugins(Plugins entry);

        R addNode(AddNode entry);

        R removeNode(RemoveNode entry);

        R voters(Voters entry);

        R changeNodes(ChangeNodes entry);
    }

    /** The first configuration of an empty log, and the {@link LogLevel} at which the cluster starts. */
    record Seed(String clusterId, Element cib, List<NodeId> voters, long at, int level) implements Entry {
        public Seed(String clusterId, Element cib, List<NodeId> voters, long at) {
            this(clusterId, cib, voters, at, LogLevel.NEWEST);
        }

        public Seed {
            voters = List.copyOf(voters);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.seed(this);
        }
    }

    /**
     * A leader's proof that it leads: nothing is decided in a term before its barrier is applied.
     *
     * @param setsBack whether cluster time is set back to {@code at}, because a wrong clock had driven the log ahead
     * @param level the {@link LogLevel} to which all nodes are raised, also the absent ones; 0 for none. Release 0.3.0
     *     ignores it, so no such node may be in the view
     */
    record Barrier(long term, NodeId leader, long at, boolean setsBack, int level) implements Entry {
        public Barrier(long term, NodeId leader, long at, boolean setsBack) {
            this(term, leader, at, setsBack, 0);
        }

        public Barrier(long term, NodeId leader, long at) {
            this(term, leader, at, false);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.barrier(this);
        }
    }

    /** A node is in the leader's view in a new life. */
    record Joined(long term, NodeId node, Incarnation incarnation, long at) implements Entry {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.joined(this);
        }
    }

    /**
     * A node is given up: not in the leader's view any more, never seen at all, or to be fenced for what failed there.
     *
     * @param running whether the node is known to be running, so that only a fencing can free its resources
     */
    record Lost(long term, NodeId node, Optional<Incarnation> incarnation, String why, long at, boolean running)
            implements Entry {
        public Lost(long term, NodeId node, Optional<Incarnation> incarnation, String why, long at) {
            this(term, node, incarnation, why, at, false);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.lost(this);
        }
    }

    /** A node that was asked to leave runs nothing any more. */
    record Drained(long term, NodeId node, Incarnation incarnation, long at) implements Entry {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.drained(this);
        }
    }

    /** Identifies what a resource uses exclusively on a node. */
    record Claim(NodeId node, Incarnation incarnation, ResourceId resource, IntentId intent, String identity, long at)
            implements Entry {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.claim(this);
        }
    }

    /** The agents and drivers a node offers now, as {@code class:provider:type}. */
    record Agents(NodeId node, Incarnation incarnation, SortedSet<String> offered, long at) implements Entry {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.agents(this);
        }
    }

    /**
     * Operations to carry out; each is admitted or refused by itself.
     *
     * @param seen up to which place the coordinator knew the log when it decided; 0 where it does not say. What was
     *     decided about a resource after that is not decided again.
     */
    record Intents(long term, List<Intent> intents, long at, long seen) implements Entry {
        /** Without a word about what was known. */
        public Intents(long term, List<Intent> intents, long at) {
            this(term, intents, at, 0);
        }

        public Intents {
            intents = List.copyOf(intents);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.intents(this);
        }
    }

    /** What a node's operations came to. */
    record Results(NodeId node, Incarnation incarnation, List<Result> results, long at) implements Entry {
        public Results {
            results = List.copyOf(results);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.results(this);
        }
    }

    /**
     * One operation's result.
     *
     * @param intent the intent it settles; of a recurring monitor, the newest intent before it, so that a result that
     *     was overtaken by a later operation is noticed
     * @param notRun the operation was certainly not carried out, because its agent is missing
     * @param restart which of the parameters it was carried out with only a restart takes up
     */
    record Result(
            ResourceId resource,
            String operation,
            long intervalMillis,
            IntentId intent,
            boolean notRun,
            OperationRecord.Ended ended,
            int rc,
            String reason,
            String digest,
            long tookMillis,
            Restart restart) {
        /** Of an agent that cannot reload. */
        public Result(
                ResourceId resource,
                String operation,
                long intervalMillis,
                IntentId intent,
                boolean notRun,
                OperationRecord.Ended ended,
                int rc,
                String reason,
                String digest,
                long tookMillis) {
            this(
                    resource,
                    operation,
                    intervalMillis,
                    intent,
                    notRun,
                    ended,
                    rc,
                    reason,
                    digest,
                    tookMillis,
                    Restart.NONE);
        }
    }

    /** An attempt to fence a node. */
    record FenceIntent(long term, FencingOrder order) implements Entry {
        @Override
        public long at() {
            return order.at();
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.fenceIntent(this);
        }
    }

    /** What an attempt came to, by its executor. */
    record FenceResult(NodeId target, IntentId attempt, NodeId executor, Fencing.Outcome outcome, String said, long at)
            implements Entry {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.fenceResult(this);
        }
    }

    /**
     * A configuration change, as a patch to exactly the configuration it was made from: base version, what is touched
     * and the digest of the result stand in it, so that nodes of different versions apply alike, or refuse alike.
     */
    record Configure(Element patch, String user, String client, String reason, long at, KeptSecrets secrets)
            implements Entry {
        public Configure(Element patch, String user, String client, String reason, long at) {
            this(patch, user, client, reason, at, KeptSecrets.NONE);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.configure(this);
        }
    }

    /**
     * Sets or removes a transient attribute of a node.
     *
     * @param increment if present, it replaces {@code value} once all nodes know increments
     */
    record SetAttribute(NodeId node, String name, Optional<String> value, long at, Optional<Increment> increment)
            implements Entry {
        /** Sets an absolute value. */
        public SetAttribute(NodeId node, String name, Optional<String> value, long at) {
            this(node, name, value, at, Optional.empty());
        }

        /** The attribute's value after this entry is applied to the state. */
        public Optional<String> valueIn(ClusterState state) {
            return increment
                    .map(i -> i.applyTo(
                            Optional.ofNullable(state.node(node).attributes().get(name))))
                    .or(() -> value);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.setAttribute(this);
        }
    }

    /** Sets or removes transient attributes of several nodes at once; a node that is not there is left out. */
    record SetAttributes(List<SetAttribute> all, long at) implements Entry {
        public SetAttributes {
            all = List.copyOf(all);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.setAttributes(this);
        }
    }

    /**
     * Forgets a resource's history and failures, everywhere or on one node.
     *
     * @param retry whether the cluster decided it in order to try again; the last failure then stays visible
     */
    record CleanUp(ResourceId resource, Optional<NodeId> node, long at, boolean retry) implements Entry {
        public CleanUp(ResourceId resource, Optional<NodeId> node, long at) {
            this(resource, node, at, false);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.cleanUp(this);
        }
    }

    /**
     * An operator wants a node fenced.
     *
     * @param how {@code reboot}, {@code off} or {@code on}
     * @param who user and program
     * @param delay as that of {@link Demand}
     */
    record FenceRequest(NodeId node, String how, String who, String reason, long at, long delay) implements Entry {
        /** Without a delay of its own. */
        public FenceRequest(NodeId node, String how, String who, String reason, long at) {
            this(node, how, who, reason, at, 0);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.fenceRequest(this);
        }
    }

    /** An operator vouches that a node is down. */
    record ConfirmDown(NodeId node, String who, long at) implements Entry {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.confirmDown(this);
        }
    }

    /** An operator lets fencing go on although {@link Brake} holds it. */
    record ReleaseBrake(String who, String reason, long at) implements Entry {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.releaseBrake(this);
        }
    }

    /** Forgets ended attempts to fence the node, or any node. */
    record ForgetFencings(Optional<NodeId> node, long at) implements Entry {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.forgetFencings(this);
        }
    }

    /** What a node found when it looked at fencing devices. */
    record DevicesProved(NodeId node, Incarnation incarnation, List<DeviceReport> reports, long at) implements Entry {
        public DevicesProved {
            reports = List.copyOf(reports);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.devicesProved(this);
        }
    }

    /** Changes what the site knows of a ticket. */
    record Ticket(TicketChange change, long at) implements Entry {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.ticket(this);
        }
    }

    /**
     * Keeps a value that the configuration only refers to, or forgets it. Its text
     * form does not tell the value.
     */
    record Secret(ResourceId resource, String name, Optional<String> value, long at) implements Entry {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.secret(this);
        }

        @Override
        public String toString() {
            return "secret " + name + " of " + resource;
        }
    }

    /** Says what is known of a user of the cluster, or forgets him. */
    record User(String name, Optional<ClusterUsers.User> user, long at) implements Entry {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.user(this);
        }
    }

    /** Stores a shared file, and requests the restarts that belong to it. */
    record StoreFile(FileUpdate update, String origin, long at) implements Entry {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.storeFile(this);
        }
    }

    /** Records a logout, or a stronger password hash. */
    record Login(LoginUpdate update, long at) implements Entry {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.login(this);
        }
    }

    /** Changes the state of plug-ins. */
    record Plugins(PluginChange change, long at) implements Entry {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.plugins(this);
        }
    }

    /**
     * Lets a machine become a node. It is down until it comes.
     *
     * @param addresses where it is reached, one for each network in the order of {@code ha.cf}
     * @param standby whether it runs nothing at first
     */
    record AddNode(NodeId node, List<String> addresses, boolean standby, String user, String client, long at)
            implements Entry {
        public AddNode {
            addresses = List.copyOf(addresses);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.addNode(this);
        }
    }

    /** A node that is certainly down belongs to the cluster no more. */
    record RemoveNode(NodeId node, String user, String client, long at) implements Entry {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.removeNode(this);
        }
    }

    /**
     * Whose votes count as soon as this stands in a log, committed or not. It follows
     * {@link AddNode} and {@link RemoveNode}, one node at a time.
     */
    record Voters(long term, SortedSet<NodeId> voters, long at) implements Entry {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.voters(this);
        }
    }

    /** Changes the nodes as a whole. */
    record ChangeNodes(NodesChange change, String user, String client, long at) implements Entry {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.changeNodes(this);
        }
    }

    /** An operator wants every node to look at its fencing devices now. */
    record ProveDevices(long at) implements Entry {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.proveDevices(this);
        }
    }
}
