package org.systole.core.node.crash;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.model.NodeId;
import org.systole.boot.NodePlugins.Plugin;
import org.systole.cib.CibRequest;
import org.systole.cib.Element;
import org.systole.core.membership.Membership;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.core.node.rpc.ClusterLink;
import org.systole.core.node.rpc.Dispatch;
import org.systole.core.node.service.BackgroundTask;
import org.systole.core.node.service.NodeServices;
import org.systole.core.node.snapshot.NodeSnapshot;
import org.systole.core.registry.CallSupervisor;
import org.systole.core.registry.CallTarget;
import org.systole.core.registry.Offers;
import org.systole.core.registry.PluginCall;
import org.systole.core.request.Answer;
import org.systole.core.request.Verb;
import org.systole.core.state.ClusterState;
import org.systole.core.status.PluginCrash;
import org.systole.core.status.PluginCrash.Evidence;

/**
 * Reports each call into a site plug-in to the voters before it starts, and suspends the calls during which a node has
 * crashed. Every node applies what it knows at once; the coordinator stores it in the configuration.
 */
public final class PluginSupervisor implements NodeServices.Service, CallSupervisor {
    /** The first byte of these messages, in addition to those in {@link Dispatch}. */
    public static final byte KIND = 'x';

    private static final Logger log = LoggerFactory.getLogger(PluginSupervisor.class);
    private static final Duration INTERVAL = Duration.ofMillis(250);
    private static final Duration REPORT_LIMIT = Duration.ofSeconds(1);

    /** The node that is being fenced may still be in the view. */
    private static final Duration FENCING_REPORT_LIMIT = Duration.ofMillis(200);

    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);

    /** Further monitors are reported only if they are in progress at the next {@link #INTERVAL}. */
    private static final int MONITORS_PER_INTERVAL = 3;

    private static final int MOST_CALLS = 64;
    private static final double FULL_HEAP = 0.8;

    private final Supplier<NodeSnapshot> now;
    private final List<Offers<?>> registries;
    private final PluginNames names;
    private final BiFunction<Verb, Duration, CompletableFuture<Answer>> cluster;
    private final ClusterLink link;
    private final String process = UUID.randomUUID().toString().substring(0, 8);
    private final CrashRecords records = new CrashRecords();
    private final PeerCalls peers = new PeerCalls();
    private final FirstCalls firstCalls = new FirstCalls(peers);
    private final CallJournal journal;
    private final CallReporter reporter;
    private final AtomicInteger monitors = new AtomicInteger();
    private volatile boolean ending;

    /** Set before the first call is supervised. */
    private BackgroundTask task;

    /** Used only by the thread that applies the Raft log. */
    private Element configuration;

    /** Used only by the timer. */
    private CompletableFuture<?> storing = CompletableFuture.completedFuture(null);

    public PluginSupervisor(
            Path base,
            ClusterLink link,
            Supplier<NodeSnapshot> now,
            List<Offers<?>> registries,
            Supplier<List<Plugin>> plugins,
            BiFunction<Verb, Duration, CompletableFuture<Answer>> cluster) {
        this.link = link;
        this.now = now;
        this.registries = registries;
        this.names = new PluginNames(plugins);
        this.cluster = cluster;
        this.journal = new CallJournal(
                base.resolve("run/plugin-calls"), link.incarnation().boot());
        this.reporter = new CallReporter(
                this::report,
                this::recipients,
                (node, message) -> link.messenger().ask(node, Dispatch.prefixed(KIND, message), REQUEST_TIMEOUT),
                journal);
    }

    @Override
    public void register(NodeServices services) {
        task = services.repeatWhile("systole-plugin-supervisor", INTERVAL, this::tick);
        services.onJoin(this::start);
        services.onState(this::applied);
        services.onRequest(KIND, (from, body) -> {
            records.add(peers.receive(from, new String(body, StandardCharsets.UTF_8)));
            return CompletableFuture.completedFuture(new byte[0]);
        });
        services.onStep(() -> {
            if (hasNews()) {
                task.request();
            }
        });
        services.reportProblems(this::problems);
        services.onClose(this::close);
    }

    private void start(Membership membership) {
        CallReport left = journal.read();
        records.add(left.crashes());
        records.add(left.calls().stream()
                .map(call -> call.with(Evidence.CRASH, time()))
                .toList());
        membership.onExit(node -> peers.exited(node, System.nanoTime()));
        membership.listen(view -> {
            // A call that has waited for a lost node must find its crash.
            synchronized (peers) {
                records.add(peers.viewChanged(view.members(), System.nanoTime(), time()));
            }
        });
        registries.forEach(registry -> registry.guard().superviseWith(this));
        var _ = reporter.publish(); // allocates the journal, and starts the threads while that is possible
    }

    /** Cluster time is unknown until the Raft log has been read. */
    private long time() {
        long cluster = now.get().time();
        return cluster > 0 ? cluster : TimeUnit.MILLISECONDS.toSeconds(System.currentTimeMillis());
    }

    @SuppressWarnings("ReferenceEquality") // an unchanged configuration is the same object
    private void applied(ClusterState state) {
        if (state.configuration() != configuration) {
            configuration = state.configuration();
            records.stored(state.options().get(PluginCrash.OPTION, ""));
        }
    }

    private SuspensionRules rules() {
        return new SuspensionRules(records.all(), now.get().votes().toleratedFailures() > 0, time());
    }

    @Override
    public Optional<String> suspension(CallTarget target) {
        if (records.all().isEmpty()) {
            return Optional.empty();
        }
        NodeSnapshot snapshot = now.get();
        return rules().cause(target, names.of(target.kind(), target.type()).checksum())
                .filter(crash -> !target.operation().equals("off")
                        || FencingAlternatives.exist(snapshot.state(), snapshot.self(), target))
                .map(crash -> "suspended, because " + crash.describe());
    }

    @Override
    public void starting(CallTarget target) throws InterruptedException {
        task.request();
        firstCalls.awaitTurn(target, now.get());
        String operation = target.operation();
        boolean frequent = target.subject().isEmpty()
                || operation.equals("liveness")
                || operation.equals("poll")
                || (target.kind().equals(SuspensionRules.AGENT)
                        && operation.equals("monitor")
                        && monitors.incrementAndGet() > MONITORS_PER_INTERVAL);
        if (!frequent) {
            reporter.publishWithin(operation.equals("off") ? FENCING_REPORT_LIMIT : REPORT_LIMIT);
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
        }
    }

    @Override
    public void ended(CallTarget target) {
        firstCalls.ended(target);
        if (reporter.hasReported(target)) {
            var _ = reporter.publish();
        }
    }

    private Stream<PluginCall<?>> siteCalls() {
        return registries.stream()
                .flatMap(registry -> registry.guard().inProgress().stream())
                .filter(PluginCall::isSitePlugin);
    }

    /** A call that was abandoned long ago would be blamed for every later crash. */
    private CallReport report() {
        List<PluginCrash> calls = siteCalls()
                .filter(call -> !ending && !call.isStuck(System.nanoTime()))
                .map(PluginCall::target)
                .distinct()
                .limit(MOST_CALLS)
                .map(target -> crash(target, Evidence.CRASH, 0))
                .toList();
        Runtime heap = Runtime.getRuntime();
        boolean full = !calls.isEmpty() && heap.totalMemory() - heap.freeMemory() > FULL_HEAP * heap.maxMemory();
        return new CallReport(calls, full, records.unstored());
    }

    private PluginCrash crash(CallTarget call, Evidence evidence, long time) {
        PluginNames.Identity plugin = names.of(call.kind(), call.type());
        String node = now.get().self().value();
        return new PluginCrash(
                call.kind(),
                call.type(),
                call.operation(),
                call.subject(),
                plugin.name(),
                plugin.checksum(),
                node,
                process,
                evidence,
                time);
    }

    private CallReporter.Recipients recipients() {
        NodeSnapshot snapshot = now.get();
        Map<NodeId, Incarnation> others = snapshot.fullMembers();
        others.remove(snapshot.self());
        return new CallReporter.Recipients(link.incarnation(), others);
    }

    /** Records the call that has called {@code System.exit}, if that is why the node is shutting down. */
    public void checkForExit() {
        List<PluginCall<?>> calls = siteCalls().toList();
        if (calls.isEmpty()) {
            return;
        }
        Thread.getAllStackTraces().forEach((thread, stack) -> {
            if (Stream.of(stack).anyMatch(PluginSupervisor::isExit)) {
                boolean direct = calls.stream().anyMatch(call -> call.runsOn(thread));
                records.add(calls.stream()
                        .filter(call -> direct ? call.runsOn(thread) : call.sharesPluginWith(thread))
                        .map(call -> crash(call.target(), direct ? Evidence.EXIT : Evidence.CRASH, time()))
                        .toList());
                ending = true;
                reporter.publishWithin(REPORT_LIMIT);
            }
        });
    }

    private static boolean isExit(StackTraceElement frame) {
        return frame.getClassName().equals("java.lang.Runtime")
                && frame.getMethodName().equals("exit");
    }

    private boolean hasNews() {
        return !reporter.isIdle() || !records.all().isEmpty();
    }

    /** Returns whether to repeat it. */
    private boolean tick() {
        monitors.set(0);
        if (!reporter.isIdle() || !report().equals(CallReport.EMPTY)) {
            var _ = reporter.publish();
        }
        if (!records.all().isEmpty() && storing.isDone()) {
            records.expire(time());
            storing =
                    store().thenCompose(done -> new CompletableFuture<>().completeOnTimeout(null, 1, TimeUnit.SECONDS));
        }
        return hasNews() || siteCalls().findAny().isPresent() || monitors.get() > 0;
    }

    private CompletableFuture<?> store() {
        NodeSnapshot snapshot = now.get();
        ClusterState state = snapshot.state();
        if (!snapshot.quorate() || !snapshot.leadership().self()) {
            return CompletableFuture.completedFuture(null);
        }
        List<PluginCrash> wanted = records.wanted(state, rules());
        if (records.isStored(wanted)) {
            return CompletableFuture.completedFuture(null);
        }
        CibRequest request = new CibRequest(
                CibRequest.Operation.MODIFY_OR_CREATE,
                "",
                Optional.of(PluginCrash.setting(state.configuration(), wanted)),
                "root",
                "systole",
                "the record of crashes in plug-ins has changed");
        return cluster.apply(new Verb.ChangeConfiguration(request, "the cluster", true), REQUEST_TIMEOUT)
                .handle((answer, failure) -> {
                    log.debug("Storing the crashes in plug-ins: {}", answer, failure);
                    return null;
                });
    }

    /** The coordinator's problems reach all nodes. */
    private List<Problem> problems() {
        NodeSnapshot snapshot = now.get();
        if (records.all().isEmpty()
                || (snapshot.quorate() && !snapshot.leadership().self())) {
            return List.of();
        }
        SuspensionRules rules = rules();
        return rules.crashes().stream()
                .filter(crash -> crash.evidence() != Evidence.SILENCE || rules.suspends(crash))
                .map(crash -> problem(crash, rules.suspends(crash)))
                .toList();
    }

    private static Problem problem(PluginCrash crash, boolean suspended) {
        String name = crash.subject().isEmpty() ? crash.type() : crash.subject();
        String effect = crash.operation().equals("off")
                ? "; other fencing levels are tried first"
                : "; that call is suspended on all nodes with this version";
        return ProblemCode.PLUGIN
                .of(name, crash.describe() + (suspended ? effect : ""))
                .withRemedy(
                        crash.evidence() == Evidence.SILENCE
                                ? "It resumes by itself within two minutes."
                                : "Update the plug-in, or run: systole plugin resume " + name);
    }

    /** Calls that a clean shutdown interrupts are not to blame for it. */
    private void close() {
        ending = true;
        registries.forEach(registry -> registry.guard().superviseWith(CallSupervisor.NONE));
        reporter.publishWithin(REPORT_LIMIT);
        reporter.close();
    }
}
