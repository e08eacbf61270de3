package org.systole.core.command;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.CibRequest;
import org.systole.cib.Element;
import org.systole.cib.change.Increment;
import org.systole.cib.change.NodesChange;
import org.systole.cib.change.TicketChange;
import org.systole.cib.view.EvaluationTime;
import org.systole.core.console.Role;
import org.systole.core.console.Votes;
import org.systole.core.replication.ReplicatedLog.Leadership;
import org.systole.core.state.ClusterUsers;
import org.systole.core.state.NodeRecord;
import org.systole.policy.Plan;

/** What commands see of the running node: its last snapshot, and a way to ask the cluster for a change. */
public interface ClusterAccess {
    /** The last immutable snapshot; never blocks, never null. */
    Snapshot snapshot();

    /**
     * Asks the coordinator for a change and waits, off the caller's thread, until it is committed or refused. While
     * nobody leads the cluster it waits for a leader.
     *
     * @param timeout after this the answer is {@link Answer.Unknown}, or {@link Answer.Refused} if no leader came
     */
    CompletableFuture<Answer> submit(Verb verb, Duration timeout);

    /**
     * The attributes of each node that end with its life, by name: private ones too, behind {@link NodeRecord#PRIVATE},
     * and what this node has taken in and not yet seen written.
     */
    default SortedMap<NodeId, SortedMap<String, String>> attributes() {
        SortedMap<NodeId, SortedMap<String, String>> all = new TreeMap<>();
        snapshot().cib().childOrEmpty("status").children("node_state").forEach(state -> {
            SortedMap<String, String> own = new TreeMap<>();
            state.children("transient_attributes")
                    .flatMap(t -> t.children("instance_attributes"))
                    .flatMap(i -> i.children("nvpair"))
                    .forEach(p -> own.putIfAbsent(p.attribute("name", ""), p.attribute("value", "")));
            all.put(new NodeId(state.attribute("uname", state.id())), own);
        });
        return all;
    }

    /** Cluster time, where the cluster is; the machine's own where no node runs. */
    default Clock clock() {
        return Clock.systemDefaultZone();
    }

    /** The value kept for a parameter that the configuration only refers to. */
    default Optional<String> secret(ResourceId resource, String name) {
        return Optional.empty();
    }

    /** Who comes in by a password. */
    default ClusterUsers users() {
        return ClusterUsers.NONE;
    }

    /**
     * What an agent of the node that answers says of itself, as a {@code <resource-agent>} document; may run a program
     * for it.
     *
     * @param agent {@code class:provider:type}, or {@code stonith:type}
     * @return empty if this node has no such agent
     */
    default Optional<String> describe(String agent) {
        return Optional.empty();
    }

    /** The fencing drivers of the node that answers; none where no node runs. */
    default FencingTools fencing() {
        return FencingTools.NONE;
    }

    /** The agents of the node that answers, to be called past the cluster. */
    default LocalAgents agents() {
        return LocalAgents.NONE;
    }

    /** Lets new machines in, at the node that answers. */
    default Invitations invitations() {
        return Invitations.NONE;
    }

    /** Goes on without a majority that is lost for ever, from the node that answers. */
    default LostMajority lostMajority() {
        return LostMajority.NONE;
    }

    /** The plans that were carried out, as the nodes that are here remember them. */
    default PlanRecords plans() {
        return PlanRecords.NONE;
    }

    /** The versions of the configuration that the node that answers has seen; none where no node runs. */
    default ConfigurationVersions versions() {
        return ConfigurationVersions.NONE;
    }

    /** Who asked for which change, at any node. */
    default AuditTrail audit() {
        return AuditTrail.NONE;
    }

    /** What nodes hand over for a report. */
    default NodeReports reports() {
        return NodeReports.NONE;
    }

    /** The notifiers of the node that answers. */
    default TestMessages testMessages() {
        return TestMessages.NONE;
    }

    /** What the node that answers measures; never blocks. */
    default Measures measures() {
        return Measures.NONE;
    }

    /**
     * The cluster as this node knows it.
     *
     * @param cib the whole {@code <cib>} as {@code cibadmin -Q} prints it
     * @param quorate whether this node is in a majority that follows a proven leader
     * @param present the nodes in this node's view
     * @param plan the newest plan of this node, if it has made one; every node can plan for reading
     * @param agents agents each node offers, as {@code class:provider:type}
     * @param fencing the newest fencing records, oldest first
     * @param problems what keeps this node from taking part, in sentences; empty when all is well
     * @param excerpt why no report can be made of the document, where the caller sees too little of it
     * @param votes as the log counts them
     * @param time at which the node evaluates date rules; empty where no node runs
     */
    record Snapshot(
            NodeId self,
            Element cib,
            Leadership leadership,
            boolean quorate,
            SortedSet<NodeId> present,
            Optional<Plan> plan,
            SortedMap<NodeId, SortedSet<String>> agents,
            List<FencingRecord> fencing,
            List<String> problems,
            Optional<String> excerpt,
            Votes votes,
            Optional<EvaluationTime> time) {
        /** Where each node of the document has a vote. */
        public Snapshot(
                NodeId self,
                Element cib,
                Leadership leadership,
                boolean quorate,
                SortedSet<NodeId> present,
                Optional<Plan> plan,
                SortedMap<NodeId, SortedSet<String>> agents,
                List<FencingRecord> fencing,
                List<String> problems,
                Optional<String> excerpt) {
            this(
                    self,
                    cib,
                    leadership,
                    quorate,
                    present,
                    plan,
                    agents,
                    fencing,
                    problems,
                    excerpt,
                    votes(cib, present),
                    Optional.empty());
        }

        private static Votes votes(Element cib, SortedSet<NodeId> present) {
            List<NodeId> members = cib.childOrEmpty("configuration")
                    .childOrEmpty("nodes")
                    .children("node")
                    .filter(n -> n.attribute("type", "member").equals("member"))
                    .map(n -> new NodeId(n.attribute("uname", n.id())))
                    .toList();
            return new Votes((int) members.stream().filter(present::contains).count(), members.size());
        }

        /** Of the whole document. */
        public Snapshot(
                NodeId self,
                Element cib,
                Leadership leadership,
                boolean quorate,
                SortedSet<NodeId> present,
                Optional<Plan> plan,
                SortedMap<NodeId, SortedSet<String>> agents,
                List<FencingRecord> fencing,
                List<String> problems) {
            this(self, cib, leadership, quorate, present, plan, agents, fencing, problems, Optional.empty());
        }

        /** The leader, if there is quorum. */
        public Optional<NodeId> coordinator() {
            return leadership.leader().filter(leader -> quorate);
        }

        /** Whether a majority would be left if this node were lost. */
        public boolean keepsQuorumWithout(String node) {
            return votes.margin() >= (present.contains(new NodeId(node)) ? 1 : 0);
        }

        /** The same with this plan. */
        public Snapshot withPlan(Plan made) {
            return new Snapshot(
                    self,
                    cib,
                    leadership,
                    quorate,
                    present,
                    Optional.of(made),
                    agents,
                    fencing,
                    problems,
                    excerpt,
                    votes,
                    time);
        }

        /** The same with another document. */
        public Snapshot withCib(Element other) {
            return new Snapshot(
                    self, other, leadership, quorate, present, plan, agents, fencing, problems, excerpt, votes, time);
        }

        /** The same with other votes. */
        public Snapshot withVotes(Votes counted) {
            return new Snapshot(
                    self, cib, leadership, quorate, present, plan, agents, fencing, problems, excerpt, counted, time);
        }

        /** The same with the time for date rules. */
        public Snapshot withTime(Optional<EvaluationTime> at) {
            return new Snapshot(
                    self, cib, leadership, quorate, present, plan, agents, fencing, problems, excerpt, votes, at);
        }

        /** The time for date rules: that of the node, or else this machine's. */
        public EvaluationTime evaluationTime() {
            return time.orElseGet(() -> EvaluationTime.of(Instant.now(), ZoneId.systemDefault()));
        }
    }

    /**
     * One fencing, for the history.
     *
     * @param target the node fenced
     * @param how reboot or off
     * @param device id of the device used; empty before one was chosen
     * @param executor the node that drove the device
     * @param outcome pending, confirmed, failed, unknown, overtaken
     * @param reason cause, then what came of it
     * @param requester who asked for it
     * @param started wall time in seconds since the epoch when it was decided
     * @param ended the same when it ended; 0 while pending
     */
    record FencingRecord(
            NodeId target,
            String how,
            String device,
            String executor,
            String outcome,
            String reason,
            String requester,
            long started,
            long ended) {}

    /** What can be asked for. */
    sealed interface Verb {
        /** Who asks, for the audit record: user and program. */
        String origin();

        /**
         * A configuration change.
         *
         * @param force makes it although an agent refuses a value in it
         */
        record ChangeConfiguration(CibRequest request, String origin, boolean force) implements Verb {
            /** Only if no agent refuses it. */
            public ChangeConfiguration(CibRequest request, String origin) {
                this(request, origin, false);
            }
        }

        /**
         * Sets a node attribute that is forgotten when the node boots; an empty value removes it.
         *
         * @param delayMillis how long to wait for the same attribute of other nodes, so that all are written at once
         * @param increment if present, it is applied without delay to the value that the log has then; {@code value} is
         *     the result that the sender expects, and is used only while an earlier version is in the cluster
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
        }

        /** Forgets failures (and history) of a resource, everywhere or on one node, so that it is probed anew. */
        record CleanUp(ResourceId resource, Optional<NodeId> node, String origin) implements Verb {}

        /** Takes a resource for failed on a node where it is active, so that the cluster recovers it. */
        record Fail(ResourceId resource, NodeId node, String origin) implements Verb {}

        /**
         * Fences a node, {@code reboot} or {@code off}, or has its devices switch it {@code on}.
         *
         * @param delay seconds to wait first, beside what the devices say; -1 for not waiting at all
         */
        record Fence(NodeId node, String how, String reason, String origin, long delay) implements Verb {
            /** Without a delay of its own. */
            public Fence(NodeId node, String how, String reason, String origin) {
                this(node, how, reason, origin, 0);
            }
        }

        /** A human vouches that a node is down and runs nothing. */
        record ConfirmDown(NodeId node, String origin) implements Verb {}

        /** Lets fencing go on although the safety brake holds it. */
        record ReleaseBrake(String reason, String origin) implements Verb {}

        /** Forgets ended attempts to fence a node, or all. */
        record ForgetFencings(Optional<NodeId> node, String origin) implements Verb {}

        /** Has every node look at its fencing devices, changing nothing. */
        record ProveDevices(String origin) implements Verb {}

        /** Changes what the site knows of a ticket. */
        record ChangeTicket(TicketChange change, String origin) implements Verb {}

        /** Keeps the value of a parameter beside the configuration, or forgets it. Its text form does not tell it. */
        record KeepSecret(ResourceId resource, String name, Optional<String> value, String origin) implements Verb {
            @Override
            public String toString() {
                return "secret " + name + " of " + resource;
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
        }

        /** Stops everything on a node and lets it leave cleanly. */
        record Drain(NodeId node, String origin) implements Verb {}

        /**
         * Lets a machine become a node.
         *
         * @param addresses where it is reached, one for each network in the order of {@code ha.cf}
         */
        record AddNode(NodeId node, List<String> addresses, String user, String client) implements Verb {
            public AddNode {
                addresses = List.copyOf(addresses);
            }

            @Override
            public String origin() {
                return client + " for " + user;
            }
        }

        /** A node that is down belongs to the cluster no more. */
        record RemoveNode(NodeId node, String user, String client) implements Verb {
            @Override
            public String origin() {
                return client + " for " + user;
            }
        }

        /** Changes the nodes as a whole. */
        record ChangeNodes(NodesChange change, String user, String client) implements Verb {
            @Override
            public String origin() {
                return client + " for " + user;
            }
        }

        /** Any of the others, asked by somebody who may not do everything: whoever carries it out judges it again. */
        record OnBehalf(Verb verb, Caller caller) implements Verb {
            @Override
            public String origin() {
                return verb.origin();
            }
        }
    }

    /** What came of it. */
    sealed interface Answer {
        /**
         * Committed.
         *
         * @param sentence what changed
         * @param warnings what may go wrong with it, in sentences
         */
        record Done(String sentence, List<String> warnings) implements Answer {
            public Done {
                Objects.requireNonNull(sentence);
                warnings = List.copyOf(warnings);
            }

            /** Nothing is known that may go wrong. */
            public Done(String sentence) {
                this(sentence, List.of());
            }
        }

        /**
         * Certainly not done.
         *
         * @param code exit code of the field: 105 no such object, 65 bad data, 103 out of date, 78 invalid, 108 exists
         */
        record Refused(int code, String sentence) implements Answer {
            public Refused {
                Objects.requireNonNull(sentence);
            }
        }

        /** Nobody can tell: no quorum, or no answer in time. It may yet be done. */
        record Unknown(String sentence) implements Answer {
            public Unknown {
                Objects.requireNonNull(sentence);
            }
        }
    }
}
