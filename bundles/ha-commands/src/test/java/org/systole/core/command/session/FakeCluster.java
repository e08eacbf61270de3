package org.systole.core.command.session;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.CibVersion;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.change.Alterations;
import org.systole.cib.change.CibChanges;
import org.systole.cib.change.NodesChange.Replace;
import org.systole.cib.change.Outcome;
import org.systole.cib.report.UnreachableAddresses;
import org.systole.core.command.ClusterAccess;
import org.systole.core.command.ConfigurationVersions;
import org.systole.core.command.Invitations;
import org.systole.core.command.LocalAgents;
import org.systole.core.command.LostMajority;
import org.systole.core.command.NodeReports;
import org.systole.core.command.PendingActions;
import org.systole.core.command.PlanRecords;
import org.systole.core.command.SetAsideLogs;
import org.systole.core.model.Leadership;
import org.systole.core.model.ProblemCode;
import org.systole.core.request.Answer;
import org.systole.core.request.Rights;
import org.systole.core.request.Verb;
import org.systole.core.state.ClusterUsers;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.Plan;
import org.systole.policy.Scheduler;
import org.systole.policy.SnapshotInput;

/** A cluster that evaluates configuration changes at once, and remembers what else was asked of it. */
public final class FakeCluster implements ClusterAccess {
    /** The time at which everything in these tests happens. */
    public static final Instant NOW = Instant.parse("2026-11-23T12:00:00Z");

    /** Stands still at that time, in the zone of the transcripts. */
    public static final Clock CLOCK = Clock.fixed(NOW, ZoneOffset.UTC);

    private final List<Verb> asked = new ArrayList<>();
    private Optional<Snapshot> afterNextRequest = Optional.empty();
    private String nextFencingOutcome = "confirmed";
    private final TreeSet<NodeId> givenUp = new TreeSet<>();
    private final SortedMap<String, String> secrets = new TreeMap<>();
    private final SortedMap<CibVersion, Element> configurations = new TreeMap<>();
    private final List<ConfigurationVersions.Version> versions = new ArrayList<>();
    private volatile Snapshot snapshot;
    private Optional<Replace> invited = Optional.empty();
    private volatile ClusterUsers users = ClusterUsers.NONE;
    private SetAsideLogs setAside = SetAsideLogs.NONE;
    private volatile UnreachableAddresses unreachable = UnreachableAddresses.NONE;
    private boolean planning;
    private boolean storesSecretsWithChanges;
    private CompletableFuture<Boolean> caughtUp = CompletableFuture.completedFuture(false);
    private Optional<PendingActions> pending = Optional.empty();
    private LocalAgents agents = LocalAgents.NONE;
    private PlanRecords plans = PlanRecords.NONE;
    private NodeReports reports = NodeReports.NONE;
    private UnaryOperator<Element> reaction = UnaryOperator.identity();
    private volatile Optional<Answer> next = Optional.empty();

    private FakeCluster(Snapshot snapshot) {
        this.snapshot = snapshot;
        remember(snapshot.cib(), "ana", "cibadmin", "", "");
    }

    /** Seen from node1, with everything well as far as the document tells. */
    public static FakeCluster of(Element cib) {
        TreeSet<NodeId> present = new TreeSet<>();
        cib.childOrEmpty("configuration")
                .childOrEmpty("nodes")
                .children("node")
                .forEach(n -> present.add(new NodeId(n.attribute("uname", ""))));
        return new FakeCluster(new Snapshot(
                new NodeId("node1"),
                cib,
                new Leadership(7, Optional.of(new NodeId("node1")), true),
                true,
                present,
                Optional.empty(),
                new TreeMap<>(),
                List.of(),
                List.of()));
    }

    /** The document in a test resource. */
    public static Element document(String resource) {
        try (InputStream in = FakeCluster.class.getResourceAsStream(resource)) {
            if (in == null) {
                throw new IllegalArgumentException("no test resource " + resource);
            }
            return Xml.parse(resource, new String(in.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException | Xml.Malformed e) {
            throw new IllegalStateException(resource, e);
        }
    }

    public FakeCluster catchingUp(CompletableFuture<Boolean> result) {
        caughtUp = result;
        return this;
    }

    @Override
    public CompletableFuture<Boolean> catchUp(Duration timeout) {
        return caughtUp;
    }

    /** What the coordinator responds. */
    public FakeCluster withPending(PendingActions actions) {
        pending = Optional.of(actions);
        return this;
    }

    @Override
    public CompletableFuture<Optional<PendingActions>> pendingActions(Duration timeout) {
        return CompletableFuture.completedFuture(pending);
    }

    @Override
    public LostMajority lostMajority() {
        return (lost, who) -> givenUp.addAll(lost);
    }

    @Override
    public SetAsideLogs setAsideLogs() {
        return setAside;
    }

    public FakeCluster withSetAside(SetAsideLogs.Log log) {
        setAside = () -> Optional.of(log);
        return this;
    }

    /** The nodes without which the cluster was told to go on. */
    public SortedSet<NodeId> givenUp() {
        return givenUp;
    }

    public FakeCluster with(Snapshot other) {
        snapshot = other;
        return this;
    }

    /** What happens to the document after every change of the configuration. */
    public FakeCluster then(UnaryOperator<Element> reaction) {
        this.reaction = reaction;
        return this;
    }

    /** With a plan by the planner of the product, now and after every change. */
    public FakeCluster planning() {
        planning = true;
        replan();
        return this;
    }

    private void replan() {
        Snapshot s = snapshot;
        if (planning) {
            SnapshotInput input = new SnapshotInput(s.cib(), s.quorate(), NOW);
            withPlan(new Scheduler().plan(ClusterSnapshot.of(input)));
        }
    }

    public FakeCluster withPlan(Plan plan) {
        Snapshot s = snapshot;
        return with(new Snapshot(
                s.self(),
                s.cib(),
                s.leadership(),
                s.quorate(),
                s.present(),
                Optional.of(plan),
                s.agents(),
                s.fencing(),
                s.problems()));
    }

    public FakeCluster withFencing(List<FencingRecord> fencing) {
        Snapshot s = snapshot;
        return with(new Snapshot(
                s.self(),
                s.cib(),
                s.leadership(),
                s.quorate(),
                s.present(),
                s.plan(),
                s.agents(),
                fencing,
                s.problems()));
    }

    public FakeCluster withoutQuorum() {
        Snapshot s = snapshot;
        return with(new Snapshot(
                s.self(),
                s.cib().with("have-quorum", "0"),
                Leadership.NONE,
                false,
                s.present(),
                s.plan(),
                s.agents(),
                s.fencing(),
                List.of(ProblemCode.RECOVERY_BLOCKED.of("", "2 of 5 nodes are here, 3 are needed"))));
    }

    /** The answer to the next thing asked. */
    public FakeCluster answering(Answer answer) {
        next = Optional.of(answer);
        return this;
    }

    public List<Verb> asked() {
        return List.copyOf(asked);
    }

    private void remember(Element cib, String user, String client, String reason, String what) {
        CibVersion now = CibVersion.of(cib);
        CibVersion version = new CibVersion(now.adminEpoch(), now.epoch(), 0);
        configurations.put(version, cib.childOrEmpty("configuration"));
        versions.add(new ConfigurationVersions.Version(version, NOW.getEpochSecond(), user, client, reason, what));
    }

    /** Whose agents are called. */
    public FakeCluster calling(LocalAgents local) {
        agents = local;
        return this;
    }

    @Override
    public LocalAgents agents() {
        return agents;
    }

    /** Whose place the machine takes that was invited last. */
    public Optional<Replace> invited() {
        return invited;
    }

    @Override
    public Invitations invitations() {
        return (valid, place) -> {
            invited = place;
            return "10.0.0.1:3535/2Q7AB3CD4EF5GH6JK7MN8PQ9RS2TV3WX4";
        };
    }

    /** Whose nodes answer so when a report is made. */
    public FakeCluster reporting(NodeReports answers) {
        reports = answers;
        return this;
    }

    @Override
    public NodeReports reports() {
        return reports;
    }

    /** With these plans. */
    public FakeCluster remembering(PlanRecords records) {
        plans = records;
        return this;
    }

    @Override
    public PlanRecords plans() {
        return plans;
    }

    /** All versions since this cluster was made. */
    @Override
    public ConfigurationVersions versions() {
        return new ConfigurationVersions() {
            @Override
            public List<Version> all() {
                return List.copyOf(versions);
            }

            @Override
            public Optional<Element> configuration(CibVersion version) {
                return Optional.ofNullable(configurations.get(version));
            }
        };
    }

    @Override
    public Snapshot snapshot() {
        Snapshot s = snapshot;
        return unreachable.isEmpty()
                ? s
                : new Snapshot(
                        s.self(),
                        s.cib(),
                        s.leadership(),
                        s.quorate(),
                        s.present(),
                        s.plan(),
                        s.plugins(),
                        s.keepsResources(),
                        s.source().with(unreachable));
    }

    /** The device eth0 of the node, which this address needs, has no carrier from now on. */
    public FakeCluster withoutCarrier(String node, String address) {
        unreachable = new UnreachableAddresses(Map.of(node, Map.of(address, "eth0")));
        return this;
    }

    /** Judges as a coordinator does. */
    @Override
    public CompletableFuture<Answer> submit(Verb verb, Duration timeout) {
        if (verb instanceof Verb.OnBehalf other) {
            Optional<Answer.Refused> no =
                    Rights.of(other.caller(), snapshot.cib()).refusal(other.verb());
            return no.isPresent() ? CompletableFuture.completedFuture(no.get()) : submit(other.verb(), timeout);
        }
        asked.add(verb);
        afterNextRequest.ifPresent(this::with);
        afterNextRequest = Optional.empty();
        Optional<Answer> prepared = next;
        next = Optional.empty();
        return CompletableFuture.completedFuture(prepared.orElseGet(() -> act(verb)));
    }

    @Override
    public long quorumLostAt() {
        return snapshot.quorate() ? 0 : NOW.minusSeconds(1800).toEpochMilli();
    }

    @Override
    public ClusterUsers users() {
        return users;
    }

    /** What the log would make of it. */
    private void keep(Verb.KeepUser verb) {
        SortedMap<String, ClusterUsers.User> all = new TreeMap<>(users.all());
        if (verb.role().isEmpty() && verb.digest().isEmpty()) {
            all.remove(verb.name());
        } else {
            Optional<ClusterUsers.User> before = users.user(verb.name());
            all.put(
                    verb.name(),
                    new ClusterUsers.User(
                            verb.role()
                                    .or(() -> before.map(ClusterUsers.User::role))
                                    .orElseThrow(),
                            verb.digest()
                                    .or(() -> before.map(ClusterUsers.User::digest))
                                    .orElseThrow()));
        }
        users = new ClusterUsers(all);
    }

    public FakeCluster withSecretsInChanges() {
        storesSecretsWithChanges = true;
        return this;
    }

    @Override
    public boolean storesSecretsWithChanges() {
        return storesSecretsWithChanges;
    }

    @Override
    public Optional<String> secret(ResourceId resource, String name) {
        return Optional.ofNullable(secrets.get(resource + " " + name));
    }

    public FakeCluster endingNextFencingAs(String outcome) {
        nextFencingOutcome = outcome;
        return this;
    }

    /** The next request has no other effect. */
    public FakeCluster showingAfterNextRequest(Snapshot later) {
        afterNextRequest = Optional.of(later);
        return answering(new Answer.Done("accepted"));
    }

    private Answer act(Verb verb) {
        if (verb instanceof Verb.KeepSecret secret) {
            String key = secret.resource() + " " + secret.name();
            secret.value().ifPresentOrElse(v -> secrets.put(key, v), () -> secrets.remove(key));
        }
        if (verb instanceof Verb.UpdateLogin login) {
            users = login.update().applyTo(users, 0);
        }
        if (verb instanceof Verb.KeepUser user) {
            keep(user);
        }
        if (verb instanceof Verb.Fence fence) {
            List<FencingRecord> all = new ArrayList<>(snapshot.fencing());
            long now = NOW.getEpochSecond();
            Optional<FencingRecord> begun = all.stream()
                    .filter(f -> f.target().equals(fence.node()) && f.outcome().equals("pending"))
                    .findFirst();
            begun.ifPresent(all::remove);
            all.add(new FencingRecord(
                    fence.node(),
                    begun.map(FencingRecord::how).orElse(fence.how()),
                    "strip",
                    "node1",
                    nextFencingOutcome,
                    fence.reason(),
                    fence.origin(),
                    now - 2,
                    now));
            withFencing(all);
            nextFencingOutcome = "confirmed";
        }
        if (!(verb instanceof Verb.ChangeConfiguration change)) {
            return new Answer.Done("asked for " + verb);
        }
        Outcome outcome = CibChanges.apply(snapshot.cib(), change.request());
        if (outcome instanceof Outcome.Refused refused) {
            return new Answer.Refused(refused.exitCode(), refused.sentence());
        }
        if (outcome instanceof Outcome.Unchanged unchanged) {
            return new Answer.Done(unchanged.sentence());
        }
        Outcome.Changed changed = (Outcome.Changed) outcome;
        Snapshot s = snapshot;
        remember(
                changed.cib(),
                change.request().user(),
                change.request().client(),
                change.request().reason(),
                String.join(", ", Alterations.objects(s.cib(), changed.cib())));
        snapshot = new Snapshot(
                s.self(),
                reaction.apply(changed.cib()),
                s.leadership(),
                s.quorate(),
                s.present(),
                s.plan(),
                s.agents(),
                s.fencing(),
                s.problems());
        replan();
        return new Answer.Done(changed.sentence());
    }
}
