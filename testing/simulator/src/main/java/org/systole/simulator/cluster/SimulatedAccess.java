package org.systole.simulator.cluster;

import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.systole.api.fencing.FencingDriver;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.resource.Definition;
import org.systole.core.command.AuditTrail;
import org.systole.core.command.AuditTrail.Change;
import org.systole.core.command.AuditTrail.Kept;
import org.systole.core.command.ClusterAccess;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.ConfigurationVersions;
import org.systole.core.command.FencingTools;
import org.systole.core.command.LostMajority;
import org.systole.core.command.PendingActions;
import org.systole.core.command.session.Session;
import org.systole.core.controller.event.Event;
import org.systole.core.model.Problem;
import org.systole.core.model.Wait;
import org.systole.core.node.RequestPath;
import org.systole.core.node.WorkerRights;
import org.systole.core.node.membership.Outliving;
import org.systole.core.node.membership.RebootTurnMonitor;
import org.systole.core.node.rpc.Dispatch;
import org.systole.core.node.rpc.OwnChanges;
import org.systole.core.node.service.NodeServices;
import org.systole.core.node.snapshot.ClusterTime;
import org.systole.core.node.snapshot.NodeSnapshot;
import org.systole.core.node.snapshot.SnapshotCache;
import org.systole.core.node.validation.ChangeCheck;
import org.systole.core.node.validation.LocalCheck;
import org.systole.core.node.validation.TargetChecker;
import org.systole.core.registry.AgentDocument;
import org.systole.core.request.Answer;
import org.systole.core.request.Verb;
import org.systole.core.state.AttributeWriters;
import org.systole.core.state.ClusterState;
import org.systole.core.state.ClusterUsers;

/** What the commands see of one process: the product's request path and checks, on the virtual clock. */
public final class SimulatedAccess implements ClusterAccess {
    /** For the validation of a dry run. */
    private static final Duration DRY_RUN_LIMIT = Duration.ofSeconds(10);

    private final SimulatedCluster cluster;
    private final NodeProcess process;
    private final SnapshotCache snapshots;

    private final NodeServices services;
    private final OwnChanges own;
    private final RequestPath requests;
    private final LostMajority lostMajority;
    private final SortedMap<Long, CompletableFuture<Answer>> questions = new TreeMap<>();
    private long tickets;
    private NodeSnapshot now;
    private String user = "";

    SimulatedAccess(SimulatedCluster cluster, NodeProcess process) {
        NodeId self = process.node();
        VirtualTimer timer = new VirtualTimer(cluster, process);
        this.cluster = cluster;
        this.process = process;
        this.snapshots = new SnapshotCache(this::reportedProblems, this::reportedWaits);

        this.services = new NodeServices(self, timer);
        this.own = new OwnChanges(OwnChanges.PATIENCE, timer);
        // NodeProcess proposes the entries, so the dispatcher needs no Raft log.
        Dispatch dispatch = new Dispatch(self, null, process.link().messenger(services::answer));
        // Only stories set script-agents. The findings of a script refuse fewer changes.
        LocalCheck agents = services.add(new LocalCheck(
                        self,
                        new AgentValidation(cluster, process),
                        type -> cluster.setup.has("script-agents"),
                        SimulatedAccess::driver,
                        timer,
                        timer)
                .revealing(() -> now().state().secrets()));
        ChangeCheck changeCheck = services.add(new ChangeCheck(self, agents, dispatch, timer, timer));
        this.requests = new RequestPath(self, this::now, services, dispatch, own, changeCheck, this::askController);
        services.add(new TargetChecker(self, this::now, agents, requests.leader()::submit, timer, TargetChecker.LIMIT));
        services.add(new RebootTurnMonitor(
                this::now,
                process::incarnation,
                requests.leader()::submit,
                client -> process.machine().clients.contains(client)));
        this.lostMajority = process.voter()
                .<LostMajority>map(voter ->
                        services.add(new Outliving(self, voter.settings.nodes(), this::now, dispatch, voter, timer)))
                .orElse(LostMajority.NONE);
        services.onState(process.machine().versions::applied);

        // None of these services follows the membership.
        services.start(null);
    }

    private List<Problem> reportedProblems(NodeSnapshot own) {
        return cluster.processes().stream()
                .filter(other -> !other.equals(process) && cluster.network.reaches(process.node(), other.node()))
                .flatMap(other -> other.access().now().problems().stream())
                .toList();
    }

    private List<Wait> reportedWaits(NodeSnapshot own) {
        return own.leadership()
                .leader()
                .filter(leader -> cluster.network.reaches(process.node(), leader))
                .flatMap(cluster::process)
                .map(leader -> leader.controller().waits())
                .orElse(own.waits());
    }

    private NodeSnapshot now() {
        if (now == null) {
            now = NodeSnapshot.of(process.node(), process.controller());
        }
        return now;
    }

    void applied(ClusterState state) {
        services.applied(state);
    }

    /** The controller has handled an event. */
    void stepped() {
        now = null;
        own.shows(process.controller().position().index());
        services.stepped();
    }

    private CompletableFuture<Answer> askController(Verb verb) {
        long ticket = ++tickets;
        questions.put(ticket, new CompletableFuture<>());
        process.after(0, () -> process.tell(new Event.Asked(ticket, verb)));
        return questions.get(ticket);
    }

    void replied(long ticket, Answer answer) {
        Optional.ofNullable(questions.remove(ticket))
                .ifPresent(question -> process.after(1, () -> question.complete(answer)));
    }

    /** What an agent does with {@code crm_attribute}. */
    void setOwnAttribute(String resource, String name, Optional<String> value) {
        process.run(() -> {
            SortedMap<String, String> before = attributes().getOrDefault(process.node(), new TreeMap<>());
            if (!value.equals(Optional.ofNullable(before.get(name)))) {
                take(name, value);
            }
            AttributeWriters.record(before, name, value, () -> Optional.of(resource))
                    .ifPresent(record -> take(record.getKey(), Optional.of(record.getValue())));
        });
    }

    private void take(String name, Optional<String> value) {
        var _ = requests.submit(
                new Verb.TakeAttribute(process.node(), name, value, "agent", Optional.empty()), Session.PATIENCE);
    }

    /** Runs a command. Another one may begin and end while it waits. */
    <T> T runAs(String caller, Supplier<T> command) {
        String outer = user;
        user = caller;
        try {
            return command.get();
        } finally {
            user = outer;
        }
    }

    /** Blocks the command while virtual time advances. */
    private CompletableFuture<Answer> await(CompletableFuture<Answer> answer, Duration timeout) {
        return await(answer, timeout, new Answer.Unknown("the connection was closed"));
    }

    private <T> CompletableFuture<T> await(CompletableFuture<T> answer, Duration timeout, T otherwise) {
        cluster.advanceUntil(timeout.toMillis() + 1, () -> answer.isDone() || !process.isAlive());
        cluster.advanceUntil(Integer.MAX_VALUE, () -> !process.isPaused() || !process.isAlive());
        return answer.isDone() ? answer : CompletableFuture.completedFuture(otherwise);
    }

    @Override
    public Snapshot snapshot() {
        return snapshots.current(now());
    }

    @Override
    public CompletableFuture<Answer> submit(Verb verb, Duration timeout) {
        if (!process.isAlive()) {
            return await(new CompletableFuture<>(), timeout);
        }
        cluster.requests.add(verb);
        CompletableFuture<Answer> answer = await(requests.submit(verb, timeout), timeout);
        if (answer.join() instanceof Answer.Done) {
            cluster.records.listeners.forEach(listener -> listener.accepted(user, verb));
        }
        return answer;
    }

    @Override
    public CompletableFuture<Answer> dryRun(Verb verb) {
        return Optional.of(process.node())
                .filter(cluster::hasWorkersKey)
                .flatMap(worker -> WorkerRights.refusal(worker, now().state(), verb))
                .map(CompletableFuture::completedFuture)
                .orElseGet(() -> await(requests.dryRun(verb), DRY_RUN_LIMIT));
    }

    @Override
    public CompletableFuture<Optional<PendingActions>> pendingActions(Duration timeout) {
        CompletableFuture<Optional<PendingActions>> response = requests.pendingActions(timeout);
        return await(response, timeout, Optional.of(PendingActions.waitingFor("the node")));
    }

    @Override
    public CompletableFuture<Boolean> catchUp(Duration timeout) {
        return requests.leader().catchUp(timeout);
    }

    @Override
    public SortedMap<NodeId, SortedMap<String, String>> attributes() {
        return requests.attributes();
    }

    @Override
    public FencingTools fencing() {
        return process.fencing();
    }

    @Override
    public LostMajority lostMajority() {
        return lostMajority;
    }

    @Override
    public Clock clock() {
        return new ClusterTime(this::now);
    }

    @Override
    public Optional<String> describe(String agent) {
        String type = agent.substring(agent.indexOf(':') + 1);
        return agent.startsWith(Definition.FENCING)
                ? driver(type).map(metadata -> AgentDocument.of(type, metadata))
                : SimulatedAgent.describe(agent);
    }

    private static Optional<FencingDriver.Metadata> driver(String type) {
        return Optional.ofNullable(SimulatedDrivers.TYPES.get(type));
    }

    @Override
    public boolean storesSecretsWithChanges() {
        return true;
    }

    @Override
    public Optional<String> secret(ResourceId resource, String name) {
        return now().state().secrets().value(resource, name);
    }

    @Override
    public ClusterUsers users() {
        return now().state().users();
    }

    @Override
    public ConfigurationVersions versions() {
        return process.machine().versions;
    }

    @Override
    public AuditTrail audit() {
        return new AuditTrail() {
            @Override
            public void keep(Change change) {
                cluster.records.audit.add(new Kept(process.node(), change));
                cluster.records.logged(process.node(), change.toString());
            }

            @Override
            public List<Kept> all() {
                return List.copyOf(cluster.records.audit);
            }
        };
    }
}
