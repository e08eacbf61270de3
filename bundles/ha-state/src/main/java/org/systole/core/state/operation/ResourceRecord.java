package org.systole.core.state.operation;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.systole.api.agent.ResourceAgent;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.resource.Definition;

/**
 * One resource on one node, in that node's present life.
 *
 * @param agent {@code class:provider:type} or {@code class:type} it was operated with
 * @param known what the settled operations say
 * @param last the newest settled intent; in a {@link Known#STRAY} record, the {@code migrate_to} that did not succeed;
 *     while an outdated probe is pending, that probe; a record that awaits a probe keeps it only to mark the end of a
 *     hold, see {@link #ranBeforeHold} and {@link #isPossibleTargetOfMove}
 * @param pending an intent whose outcome is not known; while there is one, the resource is possibly active
 * @param history lines by their id in the operation history, such as {@code web_last_0}
 * @param definition what it was started with, or found with, and is watched and stopped with; empty while it does not
 *     run, and where an earlier version did not write it down
 * @param lockedSince when the node was shut down that it waits for, in seconds; 0 while it waits for none
 * @param claim what it uses exclusively, or is waiting to use; see {@code ExclusiveClaims}
 */
public record ResourceRecord(
        String agent,
        Known known,
        IntentId last,
        Optional<Pending> pending,
        SortedMap<String, OperationRecord> history,
        Optional<Definition> definition,
        long lockedSince,
        Optional<Claim> claim) {
    public ResourceRecord {
        Objects.requireNonNull(definition);
        Objects.requireNonNull(agent);
        Objects.requireNonNull(known);
        Objects.requireNonNull(last);
        Objects.requireNonNull(pending);
        history = Collections.unmodifiableSortedMap(new TreeMap<>(history));
    }

    /** What it was started with is not known. */
    public ResourceRecord(
            String agent,
            Known known,
            IntentId last,
            Optional<Pending> pending,
            SortedMap<String, OperationRecord> history) {
        this(agent, known, last, pending, history, Optional.empty());
    }

    /** It waits for no node. */
    public ResourceRecord(
            String agent,
            Known known,
            IntentId last,
            Optional<Pending> pending,
            SortedMap<String, OperationRecord> history,
            Optional<Definition> definition) {
        this(agent, known, last, pending, history, definition, 0, Optional.empty());
    }

    /**
     * An intent under way.
     *
     * @param definition what it is carried out with; empty where that is not known
     */
    public record Pending(IntentId id, Intent intent, Optional<Definition> definition) {}

    /**
     * Something that only one node may use.
     *
     * @param identity as the agent reports it
     * @param digest of the parameters of the operation that reported it; empty for a recurring monitor
     */
    public record Claim(String identity, String digest) {}

    public ResourceRecord withClaim(Optional<Claim> next) {
        return new ResourceRecord(agent, known, last, pending, history, definition, lockedSince, next);
    }

    public boolean isFenceDevice() {
        return agent.startsWith(Definition.FENCING);
    }

    /** Whether a start is pending. */
    public boolean isStarting() {
        return pending.filter(p -> p.intent().operation().equals("start")).isPresent();
    }

    /** Whether a probe is pending. */
    public boolean isProbing() {
        return pending.filter(p -> p.intent().isProbe()).isPresent();
    }

    /** The same, but the pending probe proves nothing if it finds the resource stopped. */
    public ResourceRecord withOutdatedProbe() {
        IntentId probe = pending.orElseThrow().id();
        return known == Known.STRAY
                ? this
                : new ResourceRecord(agent, known, probe, pending, history, definition, lockedSince, claim);
    }

    public boolean hasOutdatedProbe() {
        return isProbing() && last.equals(pending.orElseThrow().id());
    }

    /** It counts as stopped unless a further probe finds it running. Plans probe where no history is. */
    public ResourceRecord awaitingOptionalProbe() {
        return new ResourceRecord(agent, Known.STOPPED, last, Optional.empty(), new TreeMap<>());
    }

    public ResourceRecord withLast(IntentId intent) {
        return new ResourceRecord(agent, known, intent, pending, history, definition, lockedSince, claim);
    }

    /** Whether it was active here until a hold ended, and has not been probed since. */
    public boolean ranBeforeHold() {
        return known == Known.UNKNOWN && history.isEmpty() && isMarked();
    }

    /** Whether it was stopped here until a hold ended, where an operator could have moved it, and awaits a probe. */
    public boolean isPossibleTargetOfMove() {
        return awaitsFirstProbe() && isMarked();
    }

    /** Whether it was stopped here and deleted during a hold. It counts as stopped unless a probe finds it running. */
    public boolean awaitsProbeAfterDeletion() {
        return known == Known.UNHEARD && definition.isPresent();
    }

    /** Whether no more is known of it than without a record, apart from {@link #isPossibleTargetOfMove}. */
    public boolean isOnlyMarked() {
        return known == Known.UNHEARD && isMarked();
    }

    private boolean isMarked() {
        return !last.equals(IntentId.NONE) && !hasOutdatedProbe();
    }

    public boolean awaitsOptionalProbe() {
        return known == Known.STOPPED && history.isEmpty() && lockedSince == 0;
    }

    /**
     * Whether it was stopped when a hold ended, and has kept its history for the probe that is due. A doubted record,
     * which may be active, has no line of a stop or a probe.
     */
    public boolean awaitsProbeDespiteHistory() {
        return known == Known.UNKNOWN
                && history.values().stream()
                        .filter(line -> line.intervalMillis() == 0)
                        .map(OperationRecord::operation)
                        .anyMatch(operation -> operation.equals("stop") || operation.equals("monitor"));
    }

    /** Whether nothing says that it may be active, so that a missing agent means that it is not. */
    public boolean awaitsFirstProbe() {
        return known == Known.UNHEARD || awaitsOptionalProbe() || awaitsProbeDespiteHistory();
    }

    /** Nothing known yet in this boot. */
    public static ResourceRecord unheard(String agent) {
        return new ResourceRecord(agent, Known.UNHEARD, IntentId.NONE, Optional.empty(), new TreeMap<>());
    }

    /**
     * The same with nothing left to rely on: it may be active. What another node may have brought stays that, and so
     * does what it was started with.
     */
    public ResourceRecord doubted() {
        return forgotten(known.brought() ? Known.STRAY : Known.UNKNOWN);
    }

    /** Perhaps brought by another node, at a time that is not known. */
    public ResourceRecord stray() {
        return forgotten(Known.STRAY);
    }

    /** The same stray record, after this {@code migrate_to} to its node has ended without success. */
    public ResourceRecord afterIncompleteTransfer(IntentId transfer) {
        return new ResourceRecord(agent, known, transfer, pending, history, definition, lockedSince, claim);
    }

    public boolean hasIncompleteTransfer() {
        return known == Known.STRAY && !last.equals(IntentId.NONE);
    }

    private ResourceRecord forgotten(Known now) {
        // A reload that was cut off may not have been taken up: with what it was started with it is done again.
        Optional<Definition> with = pending.filter(p -> !p.intent().isReload())
                .flatMap(Pending::definition)
                .or(() -> definition);
        IntentId transfer = hasIncompleteTransfer() ? last : IntentId.NONE;
        return new ResourceRecord(agent, now, transfer, Optional.empty(), new TreeMap<>(), with, 0, claim);
    }

    /** Whether it can be taken for certain that the resource is not active on a node that is online. */
    public boolean certainlyInactive() {
        return known.certainlyInactive()
                && pending.map(p -> !p.intent().activates()).orElse(true);
    }

    /** Whether it is certainly active, and nothing is known to be wrong with it. */
    public boolean runs() {
        return known == Known.STARTED || known == Known.PROMOTED;
    }

    /** Whether it was told this, however it took it, by a decision later than this place of the log. */
    public boolean told(String when, String about, ResourceId self, long since) {
        OperationRecord line = history.get(Notice.line(self, when, about));
        return line != null && line.intent().index() > since;
    }

    /** Whether it is being sent to another node. */
    public boolean sends() {
        return pending.filter(p -> p.intent().sends()).isPresent();
    }

    /** The node to which it was sent from here and which it has not been stopped for yet; empty for none. */
    public Optional<NodeId> sentTo(ResourceId resource) {
        return known == Known.SENT
                ? Optional.ofNullable(history.get(sending(resource))).map(line -> new NodeId(line.peer()))
                : Optional.empty();
    }

    /** The same after it became clear that it did not arrive: it may be active here. */
    public ResourceRecord sentInVain(ResourceId resource, String why) {
        String line = sending(resource);
        return withKnown(Known.FAILED).withLine(line, history.get(line).inVain(why));
    }

    /** For plans, which cannot read from this history what a live migration may have delivered. */
    public ResourceRecord asStarted(ResourceId resource, long at) {
        var start = new OperationRecord(
                "start", 0, 0, 0, OperationRecord.Ended.DONE, 0, "", at, 0, "", last, Restart.NONE, "");
        return new ResourceRecord(
                agent, Known.STARTED, last, pending, new TreeMap<>(Map.of(resource + "_last_0", start)), definition);
    }

    private static String sending(ResourceId resource) {
        return resource + "_migrate_to_0";
    }

    /** Whether it has failed, and a recurring monitor now finds it cleanly stopped. */
    public boolean monitorFoundStopped() {
        return known.failed()
                && history.entrySet().stream()
                        .anyMatch(line -> line.getKey()
                                        .endsWith("_monitor_" + line.getValue().intervalMillis())
                                && line.getValue().intervalMillis() > 0
                                && line.getValue().meaning() == ResourceAgent.Status.NOT_RUNNING.code());
    }

    /** Whether an operation has found its agent or its software missing. */
    public boolean saidNotInstalled() {
        return history.values().stream().anyMatch(line -> line.meaning() == ResourceAgent.Status.NOT_INSTALLED.code());
    }

    /** Whether all that is known of it is that it could not be looked for. */
    public boolean saidOnlyNotInstalled() {
        return pending.isEmpty()
                && known == Known.STOPPED
                && !history.isEmpty()
                && history.values().stream()
                        .allMatch(line -> line.operation().equals("monitor")
                                && line.intervalMillis() == 0
                                && line.status() == OperationRecord.Ended.NOT_INSTALLED);
    }

    /**
     * @param configured what the configuration has for it, for an intent that takes up a configuration and does not say
     *     which; what runs is operated as it was started
     */
    public ResourceRecord withPending(IntentId id, Intent intent, Supplier<Optional<Definition>> configured) {
        Optional<Definition> with = intent.renews()
                ? intent.definition().or(configured)
                : definition.or(intent::definition).or(configured);
        return new ResourceRecord(
                intent.definition().map(Definition::agent).orElse(agent),
                known,
                last,
                Optional.of(new Pending(id, intent, with)),
                history,
                definition,
                lockedSince,
                certainlyInactive() ? Optional.empty() : claim);
    }

    /**
     * The same after the operation under way. Once it runs, or may run, it waits for nothing.
     *
     * @param took whether it did what it should
     */
    public ResourceRecord settled(Known now, IntentId id, String line, OperationRecord record, boolean took) {
        TreeMap<String, OperationRecord> lines = new TreeMap<>(history);
        lines.put(line, record);
        Optional<Definition> with = pending.filter(p -> took || !p.intent().isReload())
                .flatMap(Pending::definition)
                .or(() -> definition);
        boolean ended = now.certainlyInactive();
        return new ResourceRecord(
                agent,
                now,
                id,
                Optional.empty(),
                lines,
                ended ? Optional.empty() : with,
                ended ? lockedSince : 0,
                ended ? Optional.empty() : claim);
    }

    /** The same while another node sends it here, where it runs with this. */
    public ResourceRecord arriving(Optional<Definition> with) {
        return new ResourceRecord(agent, Known.ARRIVING, last, pending, history, with);
    }

    /** The same, where it was not written down what it was started with. */
    public ResourceRecord startedWith(Definition known) {
        return new ResourceRecord(agent, this.known, last, pending, history, Optional.of(known), lockedSince, claim);
    }

    /**
     * The same, whatever was taken for what it was started with, or is being started with. The agent that started it
     * every node knows, also where another one is configured since.
     */
    public ResourceRecord agreed(Definition configured) {
        Optional<Definition> with = Optional.of(configured);
        Optional<Definition> began = Optional.of(new Definition(agent, configured.parameters()));
        return new ResourceRecord(
                agent,
                known,
                last,
                pending.map(p -> new Pending(p.id(), p.intent(), with)),
                history,
                mayRun() ? began : definition,
                lockedSince,
                claim);
    }

    /** Whether it runs for all that is known, or may have run since before that. */
    public boolean mayRun() {
        return !known.certainlyInactive() && known != Known.UNHEARD;
    }

    public ResourceRecord withLine(String line, OperationRecord record) {
        TreeMap<String, OperationRecord> lines = new TreeMap<>(history);
        lines.put(line, record);
        return new ResourceRecord(agent, known, last, pending, lines, definition, lockedSince, claim);
    }

    public ResourceRecord withoutLine(String line) {
        TreeMap<String, OperationRecord> lines = new TreeMap<>(history);
        lines.remove(line);
        return new ResourceRecord(agent, known, last, pending, lines, definition, lockedSince, claim);
    }

    public ResourceRecord mapHistory(UnaryOperator<OperationRecord> function) {
        TreeMap<String, OperationRecord> lines = new TreeMap<>(history);
        lines.replaceAll((id, line) -> function.apply(line));
        return new ResourceRecord(agent, known, last, pending, lines, definition, lockedSince, claim);
    }

    public ResourceRecord withKnown(Known now) {
        return new ResourceRecord(agent, now, last, pending, history, definition, lockedSince, claim);
    }

    /** The same, waiting for its node since then. */
    public ResourceRecord locked(long since) {
        return new ResourceRecord(agent, known, last, pending, history, definition, since, claim);
    }

    public ResourceRecord withoutPending() {
        return new ResourceRecord(agent, known, last, Optional.empty(), history, definition, lockedSince, claim);
    }

    /** The same without what happened while it ran: after a stop or another start that says nothing any more. */
    public ResourceRecord withoutPassing(ResourceId resource) {
        TreeMap<String, OperationRecord> lines = new TreeMap<>(history);
        List.of("reload-agent", "migrate_to", "migrate_from").forEach(o -> lines.remove(resource + "_" + o + "_0"));
        return new ResourceRecord(agent, known, last, pending, lines, definition, lockedSince, claim);
    }

    /** The same after a reload: what this line says began with the parameters that were reloaded. */
    public ResourceRecord reloaded(String line, OperationRecord reload) {
        OperationRecord begun = history.get(line);
        boolean counts = begun != null
                && (begun.operation().equals("start") || begun.operation().equals("monitor"));
        return counts ? withLine(line, begun.reloaded(reload)) : this;
    }

    /** The same without the recurring monitors' lines but this: of another activity they say nothing any more. */
    public ResourceRecord withoutRecurringBut(String kept) {
        TreeMap<String, OperationRecord> lines = new TreeMap<>(history);
        lines.entrySet()
                .removeIf(l -> l.getValue().intervalMillis() > 0 && !l.getKey().equals(kept));
        return new ResourceRecord(agent, known, last, pending, lines, definition, lockedSince, claim);
    }
}
