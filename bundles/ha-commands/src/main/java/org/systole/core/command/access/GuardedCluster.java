package org.systole.core.command.access;

import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.systole.api.fencing.FencingDriver.Kind;
import org.systole.api.fencing.FencingDriver.Metadata;
import org.systole.api.fencing.FencingDriver.Outcome;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.CibRequest;
import org.systole.cib.CibVersion;
import org.systole.cib.Element;
import org.systole.cib.path.Selector;
import org.systole.cib.path.Selector.Selection;
import org.systole.cib.verify.Secrets;
import org.systole.core.command.AuditTrail;
import org.systole.core.command.ClusterAccess;
import org.systole.core.command.ConfigurationVersions;
import org.systole.core.command.ExitCode;
import org.systole.core.command.FencingTools;
import org.systole.core.command.Invitations;
import org.systole.core.command.LocalAgents;
import org.systole.core.command.LogLevels;
import org.systole.core.command.LostMajority;
import org.systole.core.command.Measures;
import org.systole.core.command.NodeReports;
import org.systole.core.command.NotifierType;
import org.systole.core.command.PendingActions;
import org.systole.core.command.PlanRecords;
import org.systole.core.command.PluginJars;
import org.systole.core.command.SetAsideLogs;
import org.systole.core.command.SharedFiles;
import org.systole.core.command.TestMessages;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Stall;
import org.systole.core.request.Answer;
import org.systole.core.request.Caller;
import org.systole.core.request.NotAllowed;
import org.systole.core.request.Rights;
import org.systole.core.request.Verb;
import org.systole.core.state.ClusterUsers;
import org.systole.core.state.DeviceReports;

/**
 * The cluster as one caller may see and change it. Every command of somebody who is no administrator has this in place
 * of the cluster, so that none can forget to ask. Used by one thread.
 */
public final class GuardedCluster implements ClusterAccess {
    private final ClusterAccess cluster;
    private final Caller caller;
    private Seen last;

    /** What the caller sees of a snapshot. */
    private record Seen(Snapshot whole, Rights rights, Snapshot shown) {}

    public GuardedCluster(ClusterAccess cluster, Caller caller) {
        this.cluster = cluster;
        this.caller = caller;
    }

    private Seen seen() {
        Snapshot whole = cluster.snapshot();
        if (last == null || last.whole() != whole) {
            Rights rights = Rights.of(caller, whole.cib());
            Element readable = rights.readable();
            last = new Seen(
                    whole,
                    rights,
                    rights.readsAll() ? whole.withCib(readable) : Excerpt.of(whole, readable, caller.name()));
        }
        return last;
    }

    /**
     * The snapshot with nothing left out, for plans: they would be others without what is hidden.
     *
     * @throws NotAllowed if the caller may read only a part, as a plan speaks of everything
     */
    public Snapshot whole() {
        Seen seen = seen();
        if (!seen.rights().readsAll()) {
            throw new NotAllowed(caller.name()
                    + " may read only a part of the configuration; this requires read access to all of it.");
        }
        return seen.whole();
    }

    /** The same for any caller, who must not be shown it. */
    public Snapshot unrestricted() {
        return seen().whole();
    }

    public boolean readsAll() {
        return seen().rights().readsAll();
    }

    @Override
    public Snapshot snapshot() {
        return seen().shown();
    }

    @Override
    public Snapshot polledSnapshot() {
        return snapshot();
    }

    /** Why the cluster would not do this for the caller. */
    public Optional<Answer.Refused> refusal(Verb verb) {
        // An XPath that fails on what the caller sees may succeed on the rest, and so reveal it.
        if (selection(verb).orElse(null) instanceof Selection.Unusable unusable) {
            return Optional.of(new Answer.Refused(ExitCode.DATA.number(), unusable.sentence()));
        }
        return seen().rights().refusal(verb);
    }

    /** What the XPath of a change selects in the part that the caller sees; empty if it has none or only a scope. */
    private Optional<Selection> selection(Verb verb) {
        return verb instanceof Verb.ChangeConfiguration change
                        && !change.request().target().matches("(/[a-z_-]+)*")
                ? Optional.of(
                        Selector.select(seen().shown().cib(), change.request().target()))
                : Optional.empty();
    }

    @Override
    public CompletableFuture<Answer> submit(Verb verb, Duration timeout) {
        Verb meant = meant(verb);
        Optional<Answer.Refused> refusal = refusal(meant);
        if (refusal.isPresent()) {
            return CompletableFuture.completedFuture(refusal.get());
        }
        // What an agent says counts at once, so it is judged here alone.
        Verb asked = verb instanceof Verb.TakeAttribute ? verb : new Verb.OnBehalf(meant, caller);
        CompletableFuture<Answer> answer = cluster.submit(asked, timeout);
        return seen().rights().readsAll() ? answer : answer.thenApply(GuardedCluster::shortened);
    }

    /** What may go wrong with a change may speak of anything. */
    private static Answer shortened(Answer answer) {
        return answer instanceof Answer.Done done
                ? new Answer.Done(done.sentence().lines().findFirst().orElse(""))
                : answer;
    }

    /**
     * The change with its XPath looked up in what the caller sees: otherwise one could ask whether a secret begins with
     * an {@code a}.
     */
    public Verb meant(Verb verb) {
        if (!(verb instanceof Verb.ChangeConfiguration change)
                || !(selection(verb).orElse(null) instanceof Selection.Found found)) {
            return verb;
        }
        CibRequest request = change.request();
        Element readable = seen().shown().cib();
        String places = found.places().isEmpty()
                ? "/cib/configuration/nothing-that-" + caller.name().replaceAll("[^A-Za-z0-9]", "") + "-may-read"
                : found.places().stream().map(p -> p.path(readable)).collect(Collectors.joining(" | "));
        return new Verb.ChangeConfiguration(
                new CibRequest(
                        request.operation(),
                        places,
                        request.payload(),
                        request.user(),
                        request.client(),
                        request.reason()),
                change.origin(),
                change.force(),
                change.secrets());
    }

    @Override
    public SortedMap<NodeId, SortedMap<String, String>> attributes() {
        if (!seen().rights().readsAll()) {
            return ClusterAccess.super.attributes();
        }
        SortedMap<NodeId, SortedMap<String, String>> all = new TreeMap<>();
        cluster.attributes().forEach((node, attributes) -> {
            SortedMap<String, String> covered = new TreeMap<>(attributes);
            covered.replaceAll(Secrets::shown);
            all.put(node, covered);
        });
        return all;
    }

    @Override
    public Clock clock() {
        return cluster.clock();
    }

    @Override
    public CompletableFuture<Optional<PendingActions>> pendingActions(Duration timeout) {
        CompletableFuture<Optional<PendingActions>> all = cluster.pendingActions(timeout);
        return readsAll()
                ? all
                : all.thenApply(told -> told.map(pending -> new PendingActions(
                        pending.resources(),
                        pending.other(),
                        "",
                        pending.stall().map(stall -> new Stall("see systole status", stall.failedRounds())))));
    }

    @Override
    public Optional<Incarnation> incarnation() {
        return cluster.incarnation();
    }

    @Override
    public CompletableFuture<Boolean> catchUp(Duration timeout) {
        return cluster.catchUp(timeout);
    }

    @Override
    public boolean isFile() {
        return cluster.isFile();
    }

    @Override
    public boolean hasOnlyWorkersKey() {
        return cluster.hasOnlyWorkersKey();
    }

    @Override
    public boolean storesSecretsWithChanges() {
        return cluster.storesSecretsWithChanges();
    }

    @Override
    public Optional<String> secret(ResourceId resource, String name) {
        if (!seen().rights().tells(resource)) {
            throw new NotAllowed(
                    "permission denied: " + caller.name() + " may not read the secrets of " + resource + ".");
        }
        return cluster.secret(resource, name);
    }

    @Override
    public Optional<String> describe(String agent) {
        seen();
        return cluster.describe(agent);
    }

    @Override
    public FencingTools fencing() {
        FencingTools tools = cluster.fencing();
        return new FencingTools() {
            @Override
            public DeviceReports reports() {
                whole();
                return tools.reports();
            }

            @Override
            public SortedSet<String> types() {
                return tools.types();
            }

            @Override
            public Optional<Metadata> metadata(String type) {
                return tools.metadata(type);
            }

            @Override
            public Optional<Outcome> look(String device, Kind kind, Duration timeout) {
                whole();
                return tools.look(device, kind, timeout);
            }
        };
    }

    @Override
    public CompletableFuture<Answer> dryRun(Verb verb) {
        whole();
        Verb meant = meant(verb);
        return refusal(meant).map(CompletableFuture::<Answer>completedFuture).orElseGet(() -> cluster.dryRun(meant));
    }

    @Override
    public Optional<Element> backup() {
        throw new NotAllowed("permission denied: a backup contains all secrets; this requires root.");
    }

    @Override
    public ClusterUsers users() {
        throw new NotAllowed("permission denied: " + caller.name()
                + " may not view user accounts; this requires the administrator role.");
    }

    /** Whoever calls an agent by hand gives it what he likes, and could as well set its secrets. */
    @Override
    public LocalAgents agents() {
        LocalAgents agents = cluster.agents();
        return call -> {
            Optional<String> no = refusal(new Verb.KeepSecret(call.resource(), "", Optional.empty(), ""))
                    .map(Answer.Refused::sentence)
                    .or(() -> Secrets.anyMasked(call.definition().parameters())
                            ? Optional.of(call.resource() + " has a secret that " + caller.name()
                                    + " may not read, so this user cannot call its agent")
                            : Optional.empty());
            return no.map(why -> new LocalAgents.Outcome(LocalAgents.End.REFUSED, 0, why, ""))
                    .orElseGet(() -> agents.run(call));
        };
    }

    @Override
    public boolean isStarting() {
        return cluster.isStarting();
    }

    @Override
    public Measures measures() {
        whole();
        return cluster.measures();
    }

    /** Logs speak of everything, also in the words of agents and devices. */
    @Override
    public NodeReports reports() {
        throw new NotAllowed(
                caller.name()
                        + " may not create a report, which contains the log files of all nodes; this requires the administrator role.");
    }

    /** A plug-in runs as root on every node, so only administrators may store a jar. */
    @Override
    public Optional<PluginJars> pluginJars() {
        return Optional.empty();
    }

    /** Any setting may be a secret, whatever its name. */
    @Override
    public Element describePlugin(NodeId node, String name) throws IOException, InterruptedException {
        whole();
        return cluster.describePlugin(node, name)
                .mapChildren(row -> row.name().equals("setting") ? row.with("value", Secrets.STARS) : row);
    }

    /** Only administrators may read or replace a file on other nodes. */
    @Override
    public Optional<SharedFiles> sharedFiles() {
        return Optional.empty();
    }

    @Override
    public List<NotifierType> notifiers() {
        return cluster.notifiers();
    }

    /** Messages wake people, and their outcome tells of servers. */
    @Override
    public TestMessages testMessages() {
        throw new NotAllowed("permission denied: " + caller.name()
                + " may not send test alerts; this requires the administrator role.");
    }

    /** A machine that joins gets the cluster's keys. */
    @Override
    public Invitations invitations() {
        return (valid, place) -> {
            throw new NotAllowed(
                    "permission denied: " + caller.name() + " may not invite nodes; this requires root or hacluster.");
        };
    }

    /** Whoever vouches that nodes are off answers for their data. */
    @Override
    public LostMajority lostMajority() {
        return (lost, who) -> {
            throw new NotAllowed(
                    "permission denied: " + caller.name() + " may not give up nodes; this requires root or hacluster.");
        };
    }

    /** Such a log contains secrets and password hashes. */
    @Override
    public SetAsideLogs setAsideLogs() {
        return () -> {
            throw new NotAllowed("permission denied: " + caller.name()
                    + " may not use a set-aside Raft log; this requires root or hacluster.");
        };
    }

    /** Debug messages can fill the journal, and a higher level hides warnings. */
    @Override
    public Optional<LogLevels> logLevels() {
        throw new NotAllowed("permission denied: " + caller.name()
                + " may not view or change log levels; this requires the administrator role.");
    }

    /** What plans were made of is kept as it was, secrets included. */
    @Override
    public PlanRecords plans() {
        PlanRecords plans = cluster.plans();
        return new PlanRecords() {
            @Override
            public List<Made> all() {
                whole();
                return plans.all();
            }

            @Override
            public Optional<byte[]> file(NodeId node, String name) {
                throw new NotAllowed(
                        caller.name()
                                + " may not read scheduler inputs, which contain secrets; this requires the administrator role.");
            }
        };
    }

    /** Whoever sees the configuration sees who changes it. */
    @Override
    public AuditTrail audit() {
        whole();
        return cluster.audit();
    }

    @Override
    public ConfigurationVersions versions() {
        ConfigurationVersions versions = cluster.versions();
        return new ConfigurationVersions() {
            @Override
            public List<Version> all() {
                whole();
                return versions.all();
            }

            @Override
            public Optional<Element> configuration(CibVersion version) {
                whole();
                return versions.configuration(version).map(Secrets::masked);
            }
        };
    }
}
