package org.systole.core.request;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.CibRequest;
import org.systole.cib.change.Increment;
import org.systole.cib.change.NodesChange;
import org.systole.cib.change.TicketChange;
import org.systole.core.model.Role;
import org.systole.core.plugin.PluginSet;
import org.systole.core.state.FileUpdate;
import org.systole.core.state.KeptSecrets;
import org.systole.core.state.LoginUpdate;

/** What can be asked for. */
public sealed interface Verb {
    /** Who asks, for the audit record: user and program. */
    String origin();

    /** Calls the visitor's method for this request type. */
    <R> R accept(Visitor<R> visitor);

    /**
     * One method per request type. There are no default methods, so a new type does not compile until it has a handler,
     * an encoding and an authorization rule. See {@code docs/internals/checklists/new-request.md}.
     */
    interface Visitor<R> {
        R changeConfiguration(ChangeConfiguration request);

        R setTransientAttribute(SetTransientAttribute request);

        R takeAttribute(TakeAttribute request);

        R cleanUp(CleanUp request);

        R fail(Fail request);

        R restart(Restart request);

        R fence(Fence request);

        R confirmDown(ConfirmDown request);

        R releaseBrake(ReleaseBrake request);

        R forgetFencings(ForgetFencings request);

        R proveDevices(ProveDevices request);

        R checkTargets(CheckTargets request);

        R changeTicket(ChangeTicket request);

        R keepSecret(KeepSecret request);

        R keepUser(KeepUser request);

        R storeFile(StoreFile request);

        R updateLogin(UpdateLogin request);

        R changePlugin(ChangePlugin request);

        R drain(Drain request);

        R addNode(AddNode request);

        R removeNode(RemoveNode request);

        R changeNodes(ChangeNodes request);

        R onBehalf(OnBehalf request);
    }

    /**
     * A configuration change.
     *
     * @param force makes it although an agent refuses a value in it
     */
    record ChangeConfiguration(CibRequest request, String origin, boolean force, KeptSecrets secrets) implements Verb {
        /** Without secrets to store with it. */
        public ChangeConfiguration(CibRequest request, String origin, boolean force) {
            this(request, origin, force, KeptSecrets.NONE);
        }

        /** Only if no agent refuses it. */
        public ChangeConfiguration(CibRequest request, String origin) {
            this(request, origin, false);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.changeConfiguration(this);
        }
    }

    /**
     * Sets a node attribute that is forgotten when the node boots; an empty value removes it.
     *
     * @param delayMillis how long to wait for the same attribute of other nodes, so that all are written at once
     * @param increment if present, it is applied without delay to the value that the log has then; {@code value} is
     *     the result that the sender expects, which only the replay of the first releases uses
     */
    record SetTransientAttribute(
            NodeId node,
            String name,
            Optional<String> value,
            String origin,
            long delayMillis,
            Optional<Increment> increment)
            implements Verb {
        /** Sets an absolute value. */
        public SetTransientAttribute(
                NodeId node, String name, Optional<String> value, String origin, long delayMillis) {
            this(node, name, value, origin, delayMillis, Optional.empty());
        }

        /** At once. */
        public SetTransientAttribute(NodeId node, String name, Optional<String> value, String origin) {
            this(node, name, value, origin, 0);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.setTransientAttribute(this);
        }
    }

    /**
     * The same, said by an agent: it is done as soon as this node has taken it in, which then sees to it that it is
     * written. An agent must not wait for an election, nor fail for want of a majority.
     *
     * @param delay as above; empty for what was said last of this attribute
     * @param increment as above; it cannot be retried safely, so it is acknowledged only when it is committed
     */
    record TakeAttribute(
            NodeId node,
            String name,
            Optional<String> value,
            String origin,
            Optional<Duration> delay,
            Optional<Increment> increment)
            implements Verb {
        /** Sets an absolute value. */
        public TakeAttribute(
                NodeId node, String name, Optional<String> value, String origin, Optional<Duration> delay) {
            this(node, name, value, origin, delay, Optional.empty());
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.takeAttribute(this);
        }
    }

    /** Forgets failures (and history) of a resource, everywhere or on one node, so that it is probed anew. */
    record CleanUp(ResourceId resource, Optional<NodeId> node, String origin) implements Verb {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.cleanUp(this);
        }
    }

    /** Takes a resource for failed on a node where it is active, so that the cluster recovers it. */
    record Fail(ResourceId resource, NodeId node, String origin) implements Verb {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.fail(this);
        }
    }

    /** Stops the active instances of a primitive, group or clone, everywhere or on one node, and starts them again. */
    record Restart(ResourceId resource, Optional<NodeId> node, String origin) implements Verb {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.restart(this);
        }
    }

    /**
     * Fences a node, {@code reboot} or {@code off}, or has its devices switch it {@code on}.
     *
     * @param delay seconds to wait first, beside what the devices say; -1 for not waiting at all
     * @param rebooted with {@code on}: the operator confirms that the node has rebooted since it was fenced
     */
    record Fence(NodeId node, String how, String reason, String origin, long delay, boolean rebooted) implements Verb {
        /** Without a delay of its own. */
        public Fence(NodeId node, String how, String reason, String origin) {
            this(node, how, reason, origin, 0, false);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.fence(this);
        }
    }

    /** A human vouches that a node is down and runs nothing. */
    record ConfirmDown(NodeId node, String origin) implements Verb {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.confirmDown(this);
        }
    }

    /** Lets fencing go on although the safety brake holds it. */
    record ReleaseBrake(String reason, String origin) implements Verb {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.releaseBrake(this);
        }
    }

    /** Forgets ended attempts to fence a node, or all. */
    record ForgetFencings(Optional<NodeId> node, String origin) implements Verb {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.forgetFencings(this);
        }
    }

    /** Has every node look at its fencing devices, changing nothing. */
    record ProveDevices(String origin) implements Verb {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.proveDevices(this);
        }
    }

    /** Has the nodes validate the services of these resources, or all if the list is empty. Changes nothing. */
    record CheckTargets(List<ResourceId> resources, String origin) implements Verb {
        public CheckTargets {
            resources = List.copyOf(resources);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.checkTargets(this);
        }
    }

    /** Changes what the site knows of a ticket. */
    record ChangeTicket(TicketChange change, String origin) implements Verb {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.changeTicket(this);
        }
    }

    /** Keeps the value of a parameter beside the configuration, or forgets it. Its text form does not tell it. */
    record KeepSecret(ResourceId resource, String name, Optional<String> value, String origin) implements Verb {
        @Override
        public String toString() {
            return "secret " + name + " of " + resource;
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.keepSecret(this);
        }
    }

    /**
     * Changes what is known of a user of the cluster.
     *
     * @param role empty for the one he has
     * @param digest of his password; empty for the one he has. With neither he is forgotten
     */
    record KeepUser(String name, Optional<Role> role, Optional<String> digest, String origin) implements Verb {
        @Override
        public String toString() {
            return "user " + name;
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.keepUser(this);
        }
    }

    /** Stores a file that must be identical on all nodes, and restarts resources with it. */
    record StoreFile(FileUpdate update, String origin) implements Verb {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.storeFile(this);
        }
    }

    /**
     * Starts to install or remove a set of plug-ins on all nodes.
     *
     * @param id unique; the result of the rollout is stored under it
     * @param holders the nodes that have confirmed that all its jars are on their disk
     */
    record ChangePlugin(String id, PluginSet set, List<NodeId> holders, String origin) implements Verb {
        public ChangePlugin {
            holders = List.copyOf(holders);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.changePlugin(this);
        }
    }

    /** Sent by a node on which a user has logged in or out. */
    record UpdateLogin(LoginUpdate update, String origin) implements Verb {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.updateLogin(this);
        }
    }

    /** Stops everything on a node and lets it leave cleanly. */
    record Drain(NodeId node, String origin) implements Verb {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.drain(this);
        }
    }

    /**
     * Lets a machine become a node.
     *
     * @param addresses where it is reached, one for each network in the order of {@code ha.cf}
     * @param witness whether it only votes
     */
    record AddNode(NodeId node, List<String> addresses, boolean witness, String user, String client) implements Verb {
        public AddNode {
            addresses = List.copyOf(addresses);
        }

        public AddNode(NodeId node, List<String> addresses, String user, String client) {
            this(node, addresses, false, user, client);
        }

        @Override
        public String origin() {
            return client + " for " + user;
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.addNode(this);
        }
    }

    /** A node that is down belongs to the cluster no more. */
    record RemoveNode(NodeId node, String user, String client) implements Verb {
        @Override
        public String origin() {
            return client + " for " + user;
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.removeNode(this);
        }
    }

    /** Changes the nodes as a whole. */
    record ChangeNodes(NodesChange change, String user, String client) implements Verb {
        @Override
        public String origin() {
            return client + " for " + user;
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.changeNodes(this);
        }
    }

    /** Any of the others, asked by somebody who may not do everything: whoever carries it out judges it again. */
    record OnBehalf(Verb verb, Caller caller) implements Verb {
        @Override
        public String origin() {
            return verb.origin();
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.onBehalf(this);
        }
    }
}
