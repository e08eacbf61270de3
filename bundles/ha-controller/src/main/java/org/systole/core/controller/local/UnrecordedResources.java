package org.systole.core.controller.local;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.systole.api.agent.AgentTemplate;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.resource.Definition;
import org.systole.core.controller.event.Effect;
import org.systole.core.controller.event.Event;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.core.state.Entry;
import org.systole.core.state.KeptSecrets;
import org.systole.core.state.machine.ActiveResource;
import org.systole.core.state.operation.Intent;
import org.systole.core.state.operation.IntentId;
import org.systole.core.state.operation.Known;
import org.systole.core.state.operation.ResourceRecord;
import org.systole.policy.Action;

/**
 * Handles the resources that {@link LocalActivity} has and the Raft log lacks. A configured one is probed with the
 * parameters that it was started with, after which the cluster manages it. The others keep running until the node
 * shuts down, and are probed locally, so that the record of one that has stopped blocks nothing.
 */
public final class UnrecordedResources {
    private static final int NOT_RUNNING = 7;
    private static final long RETRY_MILLIS = 1000;
    private static final long LOCAL_PROBE_MILLIS = 10_000;
    /** A stop can fail because its order is not known, so it is repeated after the others. */
    private static final int STOP_ATTEMPTS = 2;

    private final Knowledge known;
    private final LocalActivity activity;
    private final SortedMap<ResourceId, Integer> stopAttempts = new TreeMap<>();
    private Optional<IntentId> stopping = Optional.empty();
    private final SortedSet<IntentId> localProbes = new TreeSet<>();
    private int localOperations;
    private long nextLocalProbe = Long.MIN_VALUE;
    private long nextProbe = Long.MIN_VALUE;

    public UnrecordedResources(Knowledge known, LocalActivity activity) {
        this.known = known;
        this.activity = activity;
    }

    public void decide(boolean leaves) {
        if (!activity.unrecorded().isEmpty()
                && known.quorate()
                && known.me().isLiving(known.incarnation)
                && known.nowMillis >= nextProbe) {
            probe();
        }
        if (!leaves && known.nowMillis >= nextLocalProbe && known.me().isLiving(known.incarnation)) {
            activity.unrecorded().stream()
                    .filter(record -> !isConfigured(record) && !activity.isOperating(record.id()))
                    // This log may lack the secret, and an agent may then miss an instance that runs.
                    .filter(record -> !record.definition().parameters().containsValue(KeptSecrets.REFERENCE))
                    .forEach(this::probeLocally);
        }
        if (leaves && stopping.isEmpty()) {
            toStop().stream()
                    .filter(record -> attempts(record) < STOP_ATTEMPTS && !activity.isOperating(record.id()))
                    .max(Comparator.comparingInt((ActiveResource record) -> -attempts(record))
                            .thenComparingLong(ActiveResource::order))
                    .ifPresent(this::stop);
        }
    }

    private void probe() {
        List<Intent> probes = activity.unrecorded().stream()
                .filter(record -> isConfigured(record) && canProbe(record))
                .map(this::probeOf)
                .toList();
        if (!probes.isEmpty()) {
            nextProbe = known.nowMillis + RETRY_MILLIS;
            known.submit(
                    new Entry.Intents(known.leadership.term(), probes, known.at(), known.position.index()),
                    result -> {});
        }
    }

    private boolean isConfigured(ActiveResource record) {
        return known.state.view().primitive(record.id()).isPresent();
    }

    /** A record that may be active has its own parameters, so the cluster must stop that instance first. */
    private boolean canProbe(ActiveResource own) {
        ResourceRecord record = known.me().resources().get(own.id());
        boolean free = record == null
                || (record.pending().isEmpty() && (record.certainlyInactive() || record.known() == Known.UNHEARD));
        return free
                && !known.me().capabilities().isInconclusive(own.id())
                && AgentTemplate.covers(known.me().agents(), own.definition().agent());
    }

    private Intent probeOf(ActiveResource record) {
        Optional<Definition> definition = Optional.of(record.definition());
        Duration timeout = known.state
                .view()
                .primitive(record.id())
                .orElseThrow()
                .operation("monitor", Duration.ZERO)
                .timeout();
        known.brain.configuration(known.state.view());
        String digest = known.brain.of(
                new Action.ResourceAction(
                        Action.Operation.PROBE,
                        record.id(),
                        record.id(),
                        known.self(),
                        Duration.ZERO,
                        timeout,
                        definition),
                definition);
        return new Intent(
                "monitor",
                record.id(),
                known.self(),
                known.incarnation,
                timeout.toMillis(),
                NOT_RUNNING,
                digest,
                known.at(),
                "",
                Optional.empty(),
                definition);
    }

    /** What a shutdown must stop, and no plan will. */
    private List<ActiveResource> toStop() {
        return activity.unrecorded().stream()
                .filter(record -> !known.inMaintenance() && !known.me().hasLeftResources())
                .filter(record -> known.inMajority()
                        ? !isConfigured(record) && known.me().isLiving(known.incarnation)
                        : record.managed())
                .toList();
    }

    private int attempts(ActiveResource record) {
        return stopAttempts.getOrDefault(record.id(), 0);
    }

    private void stop(ActiveResource record) {
        stopAttempts.merge(record.id(), 1, Integer::sum);
        known.info("SY-1125 stopping " + record.id() + ", which this node started before its restart");
        stopping = Optional.of(operate("stop", record, 0));
    }

    private void probeLocally(ActiveResource record) {
        nextLocalProbe = known.nowMillis + LOCAL_PROBE_MILLIS;
        localProbes.add(operate("monitor", record, NOT_RUNNING));
    }

    private IntentId operate(String operation, ActiveResource record, int expected) {
        // No log has this index.
        IntentId id = new IntentId(Long.MAX_VALUE, localOperations++);
        Intent intent = new Intent(
                operation, record.id(), known.self(), known.incarnation, record.stopMillis(), expected, "", known.at());
        known.effect(new Effect.Operate(id, intent, Optional.of(record.definition())));
        return id;
    }

    /** Returns whether the operation was one of these stops or local probes. */
    public boolean ended(Event.OperationEnded event) {
        if (stopping.filter(event.id()::equals).isEmpty()) {
            return localProbes.remove(event.id());
        }
        stopping = Optional.empty();
        if (event.execution().notRun() || event.execution().rc() != 0) {
            known.warn("SY-1126 the stop has failed, so the resource may still be running: "
                    + event.execution().reason());
        }
        return true;
    }

    /** Whether a shutdown must wait. After a failed stop it waits for ever, because an exit would claim success. */
    public boolean delaysExit() {
        return stopping.isPresent() || !toStop().isEmpty();
    }

    /** An addition to the last log line, for what a shutdown has left running. */
    public String leftRunning() {
        return activity.unrecorded().isEmpty()
                ? ""
                : "; these unmanaged resources were not stopped: " + names(activity.unrecorded());
    }

    /** With quorum, the coordinator reports them. */
    public Optional<Problem> problem() {
        return known.inMajority() || activity.unrecorded().isEmpty()
                ? Optional.empty()
                : Optional.of(ProblemCode.UNRECORDED_RESOURCE
                        .of(
                                known.self(),
                                known.self()
                                        + " has restarted without quorum, and does not monitor what it may still be"
                                        + " running: " + names(activity.unrecorded()))
                        .withRemedy("Start or reconnect the voters. To stop these resources, stop Systole on "
                                + known.self() + "."));
    }

    private static String names(List<ActiveResource> records) {
        return records.stream().map(record -> record.id().value()).collect(Collectors.joining(", "));
    }
}
