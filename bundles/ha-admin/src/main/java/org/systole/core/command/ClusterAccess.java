package org.systole.core.command;

import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.report.ClusterReport;
import org.systole.cib.report.UnreachableAddresses;
import org.systole.cib.view.WorkerDeclarations;
import org.systole.cib.view.rule.EvaluationTime;
import org.systole.core.console.PluginView;
import org.systole.core.controller.FailoverReadiness;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Leadership;
import org.systole.core.model.Problem;
import org.systole.core.model.Votes;
import org.systole.core.model.Wait;
import org.systole.core.request.Answer;
import org.systole.core.request.Verb;
import org.systole.core.state.ClusterState;
import org.systole.core.state.ClusterUsers;
import org.systole.core.state.KeptSecrets;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.OutageHistory;
import org.systole.core.state.machine.LastingFailures;
import org.systole.core.state.secret.MissingSecrets;
import org.systole.core.status.AssumedCluster;
import org.systole.core.status.StatusModel;
import org.systole.policy.Plan;

/** What commands see of the running node: its last snapshot, and a way to ask the cluster for a change. */
public interface ClusterAccess {
    /** The last immutable snapshot; never blocks, never null. */
    Snapshot snapshot();

    /**
     * A cheaper {@link #snapshot} for readers that poll. It shows every change of the cluster state, the view and the
     * quorum at once, but its list of problems can be two seconds old.
     */
    default Snapshot polledSnapshot() {
        return snapshot();
    }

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

    /**
     * Completes with true when this node shows all that the coordinator shows now. It completes with false if the
     * coordinator cannot be asked, and after the timeout.
     */
    default CompletableFuture<Boolean> catchUp(Duration timeout) {
        return CompletableFuture.completedFuture(false);
    }

    /**
     * What the coordinator still has to do, including for every change that any node has acknowledged. When it
     * completes, this node shows the state that it refers to. An election or a timeout counts as pending. Never fails.
     *
     * @return empty if no coordinator can tell: for a file, without a majority, and under a coordinator of 0.3.0
     */
    default CompletableFuture<Optional<PendingActions>> pendingActions(Duration timeout) {
        return CompletableFuture.completedFuture(Optional.empty());
    }

    /** That of the node that answers, as the cluster has recorded it; empty unless that node is online. */
    default Optional<Incarnation> incarnation() {
        Snapshot now = snapshot();
        return now.live().flatMap(live -> live.incarnation(now.self()));
    }

    /** The answer that {@link #submit} would give, with the agents' warnings. Changes nothing, and never fails. */
    default CompletableFuture<Answer> dryRun(Verb verb) {
        return CompletableFuture.completedFuture(new Answer.Done(""));
    }

    /** The CIB without its status, and within it the rest of a backup; empty where no node runs. */
    default Optional<Element> backup() {
        return Optional.empty();
    }

    /** Cluster time, where the cluster is; the machine's own where no node runs. */
    default Clock clock() {
        return Clock.systemDefaultZone();
    }

    /** Whether a configuration change can bring secrets. A change of a file cannot. */
    default boolean storesSecretsWithChanges() {
        return false;
    }

    /** The value kept for a parameter that the configuration only refers to. */
    default Optional<String> secret(ResourceId resource, String name) {
        return Optional.empty();
    }

    /** Whether this is a CIB in a file, which can be changed without quorum. */
    default boolean isFile() {
        return false;
    }

    /** Whether the node that answers lacks the user accounts, and the secrets outside its scope. */
    default boolean hasOnlyWorkersKey() {
        return false;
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

    /** The Raft logs that the node that answers has set aside. */
    default SetAsideLogs setAsideLogs() {
        return SetAsideLogs.NONE;
    }

    /** Empty where no node runs. */
    default Optional<LogLevels> logLevels() {
        return Optional.empty();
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

    /** The notifiers of the node that answers, by name. It calls each of them. */
    default List<NotifierType> notifiers() {
        return List.of();
    }

    /** Sends test alerts. */
    default TestMessages testMessages() {
        return TestMessages.NONE;
    }

    /** The store of plug-in jars; empty where no node runs. */
    default Optional<PluginJars> pluginJars() {
        return Optional.empty();
    }

    /** The result of {@link PluginJars#describe}, which unlike the rest of that interface is open to every reader. */
    default Element describePlugin(NodeId node, String name) throws IOException, InterruptedException {
        return pluginJars()
                .orElseThrow(() -> new IOException("no node is running"))
                .describe(node, name);
    }

    /** The files that must be identical on all nodes; empty where no node runs, and except for administrators. */
    default Optional<SharedFiles> sharedFiles() {
        return Optional.empty();
    }

    /**
     * Whether the node that answers has not yet had quorum and a pause in the cluster's operations. Work that is not
     * urgent polls this, with a time limit of its own. Unlike {@link #snapshot}, it does not render the CIB.
     */
    default boolean isStarting() {
        return false;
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
     * @param plugins of all nodes
     * @param keepsResources whether {@code no-quorum-policy} leaves this node's resources alone at the moment
     */
    record Snapshot(
            NodeId self,
            Element cib,
            Leadership leadership,
            boolean quorate,
            SortedSet<NodeId> present,
            Optional<Plan> plan,
            PluginView plugins,
            boolean keepsResources,
            LazyStatus source) {

        /** Where only a CIB is known, in which each node has a vote. */
        public Snapshot(
                NodeId self,
                Element cib,
                Leadership leadership,
                boolean quorate,
                SortedSet<NodeId> present,
                Optional<Plan> plan,
                SortedMap<NodeId, SortedSet<String>> agents,
                List<FencingRecord> fencing,
                List<Problem> problems) {
            this(
                    self,
                    cib,
                    leadership,
                    quorate,
                    present,
                    plan,
                    PluginView.NONE,
                    quorate,
                    new LazyStatus(
                            new StatusModel.Input(
                                    cib,
                                    EvaluationTime.of(Instant.now(), ZoneId.systemDefault()),
                                    votes(cib, present),
                                    problems,
                                    agents,
                                    Optional.empty()),
                            fencing));
        }

        private static Votes votes(Element cib, SortedSet<NodeId> present) {
            List<NodeId> members = AssumedCluster.members(cib);
            return new Votes((int) members.stream().filter(present::contains).count(), members.size());
        }

        public ClusterReport report() {
            return source.report();
        }

        public StatusModel status() {
            return source.status();
        }

        /** The agents that each node offers, as {@code class:provider:type}. */
        public SortedMap<NodeId, SortedSet<String>> agents() {
            return source.input().agents();
        }

        /** The newest fencing records, oldest first. */
        public List<FencingRecord> fencing() {
            return source.fencing();
        }

        /** Whether a request to fence the node, or else to unfence it, is outstanding. False if that is hidden. */
        public boolean hasFencingRequest(NodeId node, boolean cuts) {
            return source.input()
                    .readiness()
                    .filter(live -> live.get().hasFencingRequest(node, cuts))
                    .isPresent();
        }

        /** Where clients could not reach an address. The {@link #report} shows that for those that are active. */
        public UnreachableAddresses unreachable() {
            return source.unreachable();
        }

        /** The recorded outages of the services; costs nothing. */
        public OutageHistory outages() {
            return source.input().outages();
        }

        /** What the members have reported. {@link #status} has all problems. */
        public List<Problem> problems() {
            return source.input().reported().stream()
                    .sorted(Problem.CAUSES_FIRST)
                    .toList();
        }

        /** What the coordinator postpones, and why. */
        public List<Wait> waits() {
            return source.input().waits();
        }

        /** The resources that a failed first probe keeps from starting, which the CIB does not show. */
        public List<String> blockedResources() {
            return failedFirstProbes().stream().map(Problem::subject).toList();
        }

        /** The primitives with a failure that only a cleanup clears, on this node or on any. */
        public List<String> withLastingFailure(Optional<NodeId> only) {
            return state().flatMap(state -> state.nodes().values().stream()
                            .filter(node -> only.orElse(node.node()).equals(node.node()))
                            .flatMap(node -> node.resources().keySet().stream()
                                    .filter(id -> LastingFailures.exist(state, node, id))))
                    .map(id -> id.value().replaceFirst(":[0-9]+$", ""))
                    .toList();
        }

        public List<Problem> failedFirstProbes() {
            return source.input().readiness().stream()
                    .flatMap(readiness -> readiness.get().blockedResources().stream())
                    .toList();
        }

        /** Whether a clone is being notified. */
        public boolean isNotifying() {
            return state().anyMatch(ClusterState::isNotifying);
        }

        /** The stored secrets; none for a snapshot that is not from a running cluster, or that ACLs restrict. */
        public KeptSecrets secrets() {
            return state().map(ClusterState::secrets).findFirst().orElse(KeptSecrets.NONE);
        }

        /** Those that would be missing with this CIB and these further secrets; empty where they are not known. */
        public Optional<MissingSecrets> missingSecrets(Element proposed, KeptSecrets given) {
            return state().findFirst()
                    .map(state -> MissingSecrets.after(state, proposed.childOrEmpty("configuration"), given));
        }

        /** Empty for a snapshot that is not from a running cluster, or that ACLs restrict. */
        public Optional<FailoverReadiness> live() {
            return source.input().readiness().map(Supplier::get);
        }

        private Stream<ClusterState> state() {
            return source.input().readiness().stream()
                    .map(readiness -> readiness.get().state());
        }

        public List<NodeId> presentWithoutWorkers() {
            Set<String> workers = WorkerDeclarations.registered(cib());
            return present().stream()
                    .filter(node -> !workers.contains(node.value()))
                    .toList();
        }

        public Votes votes() {
            return source.input().votes();
        }

        /** The time for date rules. */
        public EvaluationTime evaluationTime() {
            return source.input().time();
        }

        /** The leader, if there is quorum. */
        public Optional<NodeId> coordinator() {
            return leadership.leader().filter(leader -> quorate);
        }

        /** Whether a majority would be left if this node were lost. */
        public boolean keepsQuorumWithout(String node) {
            NodeId lost = new NodeId(node);
            return votes().hasMajorityWithout(present.contains(lost) ? List.of(lost) : List.of())
                    || votes().twoNode()
                            .filter(nodes -> nodes.onFailure().contains(lost))
                            .isPresent();
        }

        /** One of two nodes hands its vote over when it shuts down. */
        public boolean keepsQuorumAfterShutdownOf(NodeId node) {
            return votes().twoNode()
                    .map(nodes -> nodes.onShutdown().contains(node))
                    .orElseGet(() -> keepsQuorumWithout(node.value()));
        }

        /** The same with this plan. */
        public Snapshot withPlan(Plan made) {
            return new Snapshot(
                    self, cib, leadership, quorate, present, Optional.of(made), plugins, keepsResources, source);
        }

        /** The same with a CIB in which secrets are masked. */
        public Snapshot withCib(Element masked) {
            return new Snapshot(
                    self, masked, leadership, quorate, present, plan, plugins, keepsResources, source.showing(masked));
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
}
