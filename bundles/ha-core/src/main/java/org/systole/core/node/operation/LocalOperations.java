package org.systole.core.node.operation;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.systole.api.agent.ResourceAgent;
import org.systole.api.agent.ResourceAgent.Operation;
import org.systole.api.agent.ResourceAgent.Status;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.verify.Secrets;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.resource.Definition;
import org.systole.cib.view.resource.Primitive;
import org.systole.core.controller.event.Event.Execution;
import org.systole.core.controller.event.Event.MonitorKey;
import org.systole.core.executor.OperationRunner;
import org.systole.core.executor.SignsOfLife;
import org.systole.core.fencing.FencingWorker;
import org.systole.core.fencing.config.FencingDevices;
import org.systole.core.state.ClusterState;
import org.systole.core.state.machine.AddressStarts;
import org.systole.core.state.operation.Notice;
import org.systole.core.state.operation.OperationRecord.Ended;
import org.systole.core.state.operation.Restart;
import org.systole.core.state.secret.SecretReferences;
import org.systole.support.DaemonThreads;

/**
 * Operations on this node's resources: services through their agents, with what they were started with, fencing devices
 * by asking the device whether it answers.
 */
public final class LocalOperations {
    private static final int RC_ERROR = 1;
    private static final int RC_NOT_INSTALLED = 5;
    private static final int RC_NOT_RUNNING = 7;

    private final NodeId self;
    private final OperationRunner runner;
    private final FencingWorker fencing;
    private final Supplier<ClusterState> state;
    private final SignsOfLife signs;
    private final BiFunction<ResourceId, Operation, Optional<NodeId>> nodeWithCarrier;
    private final Set<ResourceId> watchedDevices = ConcurrentHashMap.newKeySet();
    private final AtomicInteger actionLimit = new AtomicInteger();

    /**
     * @param signs told of what monitors find running
     * @param state asked for secrets and fence devices when an agent or a device is called
     * @param nodeWithCarrier gives {@link ResourceAgent.Request#CARRIER_ON} for a start or a recurring monitor
     */
    public LocalOperations(
            NodeId self,
            OperationRunner runner,
            FencingWorker fencing,
            SignsOfLife signs,
            Supplier<ClusterState> state,
            BiFunction<ResourceId, Operation, Optional<NodeId>> nodeWithCarrier) {
        this.nodeWithCarrier = nodeWithCarrier;
        this.signs = signs;
        this.state = state;
        this.self = self;
        this.runner = runner;
        this.fencing = fencing;
    }

    /**
     * @param operation its name in the history
     * @param intervalMillis 0, but for a recurring monitor
     * @param probe whether a monitor only asks if the resource is there
     * @param peer the other node of a live migration; empty for none
     * @param notice what a copy of a clone is told, for {@code notify}
     * @param monitor the settings of a recurring monitor, as several may have one interval; empty to look them up
     * @param meta variables for the agent from the intent
     */
    public record Call(
            ResourceId resource,
            String operation,
            long intervalMillis,
            Duration timeout,
            boolean probe,
            String peer,
            Optional<Notice> notice,
            Optional<org.systole.cib.view.resource.Operation> monitor,
            Map<String, String> meta) {
        /** What is no recurring monitor. */
        public Call(
                ResourceId resource,
                String operation,
                long intervalMillis,
                Duration timeout,
                boolean probe,
                String peer,
                Optional<Notice> notice) {
            this(resource, operation, intervalMillis, timeout, probe, peer, notice, Optional.empty(), Map.of());
        }

        public static Call of(MonitorKey key) {
            Duration timeout = Duration.ofMillis(key.timeoutMillis());
            return new Call(
                    key.resource(),
                    "monitor",
                    key.intervalMillis(),
                    timeout,
                    false,
                    "",
                    Optional.empty(),
                    key.operation(),
                    Map.of());
        }

        /** The operation as it is configured; empty for a resource that was deleted. */
        Optional<org.systole.cib.view.resource.Operation> settings(Configuration configuration) {
            return monitor.or(() -> configuration
                    .primitive(resource)
                    .map(p -> p.operation(operation, Duration.ofMillis(intervalMillis))));
        }

        /** What concerns this node only, and is no notification. */
        public Call(ResourceId resource, String operation, long intervalMillis, Duration timeout, boolean probe) {
            this(resource, operation, intervalMillis, timeout, probe, "", Optional.empty());
        }
    }

    /**
     * Carries the call out; never fails.
     *
     * @param current the state as it stands: fence devices, time limits and what a copy is told of its clone follow it
     * @param with agent and parameters; empty where nobody wrote down what the resource was started with, and those
     * that
     *     are configured have to do
     */
    public CompletableFuture<Execution> run(ClusterState current, Optional<Definition> with, Call call) {
        Configuration read = current.view();
        int limit = Integer.parseInt(read.options().value("node-action-limit"));
        if (actionLimit.getAndSet(limit) != limit) {
            runner.limitChanges(limit);
        }
        Optional<Primitive> primitive = read.primitive(call.resource());
        Optional<Definition> definition = with.or(() -> primitive.map(Primitive::definition));
        if (definition.isEmpty()) {
            return CompletableFuture.completedFuture(new Execution(
                    false,
                    Ended.ERROR,
                    RC_NOT_INSTALLED,
                    "the configuration has no " + call.resource()
                            + ", and the parameters that it was started with are unknown",
                    0));
        }
        return definition.get().fencing()
                ? CompletableFuture.supplyAsync(() -> device(call), DaemonThreads.perTask("systole-device-call"))
                : service(
                        definition.get(),
                        request(definition.get(), read, call),
                        ownParameters(read, call),
                        hasConfiguredTimeout(current, call));
    }

    private static boolean hasConfiguredTimeout(ClusterState state, Call call) {
        return call.settings(state.view())
                .map(operation -> operation.timeoutConfigured())
                .or(() -> state.removed().of(call.resource().value()).map(was -> was.hasTimeout(call.operation())))
                .orElse(false);
    }

    /** Cancelling the answer cancels the call. */
    private CompletableFuture<Execution> service(
            Definition definition,
            ResourceAgent.Request request,
            SortedMap<String, String> own,
            boolean timeoutConfigured) {
        Map<String, String> ownRevealed = revealed(request.resource(), own);
        CompletableFuture<OperationRunner.Outcome> outcome = timeoutConfigured
                ? runner.submit(definition.agent(), request, ownRevealed)
                : runner.submitWithDefaultTimeout(definition.agent(), request, ownRevealed);
        CompletableFuture<Execution> execution = outcome.thenApply(o -> {
            if (request.operation() == Operation.MONITOR && !request.probe()) {
                watch(request.resource(), o);
            }
            String reason = Secrets.redact(o.result().reason(), definition.parameters(), request.parameters());
            return execution(o, restart(definition, o), Secrets.redact(reason, own, ownRevealed));
        });
        execution.whenComplete((e, failure) -> {
            if (execution.isCancelled()) {
                outcome.cancel(false);
            }
        });
        return execution;
    }

    private SortedMap<String, String> revealed(ResourceId resource, SortedMap<String, String> parameters) {
        return SecretReferences.forInstance(state.get(), self, resource, parameters);
    }

    private void watch(ResourceId resource, OperationRunner.Outcome outcome) {
        if (SignsOfLife.isRunning(outcome.result().status())) {
            signs.runs(resource, outcome.signOfLife());
        } else {
            signs.failed(resource);
        }
    }

    /** Nobody asks for what a monitor found any more. */
    public void unwatched(ResourceId resource) {
        signs.forget(resource);
    }

    private ResourceAgent.Request request(Definition definition, Configuration configuration, Call call) {
        Operation kind = Operation.of(call.operation())
                .orElseThrow(() -> new IllegalArgumentException(call.operation() + " is not an agent operation"));
        int checkLevel = call.settings(configuration).map(o -> o.checkLevel()).orElse(0);
        Map<String, String> meta = CallMeta.of(configuration, self, call);
        if (kind == Operation.START) {
            AddressStarts.movedFrom(state.get(), self, call.resource())
                    .ifPresent(source -> meta.put(ResourceAgent.Request.MOVED_FROM, source.value()));
        }
        if (kind == Operation.START || (kind == Operation.MONITOR && !call.probe())) {
            nodeWithCarrier
                    .apply(call.resource(), kind)
                    .ifPresent(node -> meta.put(ResourceAgent.Request.CARRIER_ON, node.value()));
        }
        return new ResourceAgent.Request(
                kind,
                call.resource(),
                self,
                revealed(call.resource(), definition.parameters()),
                call.timeout(),
                checkLevel,
                call.probe(),
                meta);
    }

    /** The operation's instance attributes, except the check level, which has a place of its own in the request. */
    private static SortedMap<String, String> ownParameters(Configuration configuration, Call call) {
        SortedMap<String, String> own = new TreeMap<>();
        call.settings(configuration).ifPresent(o -> own.putAll(o.parameters()));
        own.keySet().removeIf(name -> name.equals("OCF_CHECK_LEVEL") || !CallMeta.isVariableName(name));
        return own;
    }

    /** Of the parameters that the call was made with; a later change must not be missed. Monitors say nothing of it. */
    private static Restart restart(Definition definition, OperationRunner.Outcome outcome) {
        return outcome.restartOnly()
                .map(names -> Restart.of(names, definition.parameters()))
                .orElse(Restart.NONE);
    }

    private static Execution execution(OperationRunner.Outcome outcome, Restart restart, String reason) {
        ResourceAgent.Result result = outcome.result();
        Ended ended = switch (outcome.end()) {
            case DONE -> ended(result.status());
            case TIMED_OUT -> Ended.TIMEOUT;
            case AGENT_MISSING -> Ended.NOT_INSTALLED;
            case DEFERRED -> Ended.CANCELLED;
        };
        boolean notRun =
                outcome.end() == OperationRunner.End.AGENT_MISSING || outcome.end() == OperationRunner.End.DEFERRED;
        return new Execution(
                notRun, ended, result.status().code(), reason, outcome.took().toMillis(), restart);
    }

    private static Ended ended(Status status) {
        return switch (status) {
            case NOT_INSTALLED -> Ended.NOT_INSTALLED;
            case UNIMPLEMENTED -> Ended.NOT_SUPPORTED;
            default -> Ended.DONE;
        };
    }

    /** A fencing device "runs" where it is watched; that is remembered only here and ends with the process. */
    private Execution device(Call call) {
        long start = System.nanoTime();
        Optional<FencingDevices.Device> device =
                FencingDevices.deviceOn(self, state.get(), call.resource().value());
        Optional<String> problem = Optional.empty();
        int good = 0;
        if (call.operation().equals("stop")) {
            watchedDevices.remove(call.resource());
        } else if (call.probe()) {
            good = watchedDevices.contains(call.resource()) ? 0 : RC_NOT_RUNNING;
        } else {
            problem = device.isEmpty()
                    ? Optional.of("the configuration has no such device")
                    : fencing.reach(device.get(), call.timeout())
                            .map(reason -> Secrets.redact(
                                    reason,
                                    device.get().parameters(),
                                    device.get().parameters()));
            if (problem.isEmpty()) {
                watchedDevices.add(call.resource());
            }
        }
        long took = (System.nanoTime() - start) / 1_000_000;
        return problem.map(p -> new Execution(false, Ended.DONE, RC_ERROR, p, took))
                .orElse(new Execution(false, Ended.DONE, good, "", took));
    }
}
