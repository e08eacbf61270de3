package org.systole.core.controller.local;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.cib.InstanceIds;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.resource.Definition;
import org.systole.cib.view.resource.Primitive;
import org.systole.core.controller.event.Effect;
import org.systole.core.controller.event.Event;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.controller.event.UnmanagedResources;
import org.systole.core.state.Life;
import org.systole.core.state.NodeAttributes;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.machine.ActiveResource;
import org.systole.core.state.machine.MovesByHand;
import org.systole.core.state.operation.Intent;
import org.systole.core.state.operation.IntentId;
import org.systole.core.state.operation.Known;
import org.systole.core.state.operation.OperationRecord.Ended;
import org.systole.core.state.operation.ResourceRecord;

/**
 * This node's own records of what may be active on it. A record is stored before its resource starts, and only an
 * operation on this node removes it, so it outlives both the process and the Raft log. See docs/internals/workers.md.
 */
public final class LocalActivity {
    private static final int NOT_INSTALLED = 5;
    private static final int NOT_RUNNING = 7;
    private static final Duration DEFAULT_STOP_TIMEOUT = Duration.ofSeconds(20);
    /** Resources that were found running count as started before all others, in the order of their group. */
    private static final long FOUND = Long.MIN_VALUE / 2;

    private final Knowledge known;
    private final SortedMap<ResourceId, ActiveResource> active = new TreeMap<>();
    private final SortedMap<IntentId, Running> operations = new TreeMap<>();
    private final SortedSet<ResourceId> unrecorded = new TreeSet<>();
    private final SortedSet<ResourceId> changed = new TreeSet<>();
    private NodeRecord followed;
    private List<Object> settings = List.of();
    private Configuration view;
    private boolean inMaintenance;
    private long lastOrder;

    /** @param first whether the operation created the record */
    private record Running(Intent intent, Definition definition, boolean first) {}

    public LocalActivity(Knowledge known) {
        this.known = known;
        this.followed = NodeRecord.unseen(known.self());
    }

    /** Takes what an earlier process of this boot has stored. */
    public void restore(Collection<ActiveResource> stored) {
        for (ActiveResource record : stored) {
            active.put(record.id(), record);
            changed.add(record.id());
            lastOrder = Math.max(lastOrder, record.order());
        }
    }

    /** The records for which the Raft log has no counterpart in this incarnation. */
    public List<ActiveResource> unrecorded() {
        return unrecorded.stream().map(resource -> active.get(resource)).toList();
    }

    /** Whether the resource was started, found, or perhaps delivered or moved here, and not seen stopped since. */
    boolean mayBeActive(ResourceId resource) {
        ResourceRecord record = known.me().resources().get(resource);
        return (active.containsKey(resource) && !MovesByHand.hasLeft(known.state, known.me(), resource))
                || (record != null && record.known().brought())
                || MovesByHand.mayHaveArrived(known.state, known.me(), resource);
    }

    /** The operation in progress with this ID; empty for one of a fence device. */
    public Optional<Effect.Operate> operation(IntentId id) {
        return Optional.ofNullable(operations.get(id))
                .map(running -> new Effect.Operate(id, running.intent(), Optional.of(running.definition())));
    }

    boolean isOperating(ResourceId resource) {
        return operations.values().stream()
                .anyMatch(operation -> operation.intent().resource().equals(resource));
    }

    /** Returns the effects with a record before each operation that activates a resource. */
    public List<Effect> withRecords(List<Effect> effects) {
        List<Effect> all = new ArrayList<>();
        for (Effect effect : effects) {
            if (effect instanceof Effect.Operate operate) {
                operate.definition()
                        .filter(definition -> !definition.fencing())
                        .flatMap(definition -> begin(operate, definition))
                        .ifPresent(all::add);
            }
            all.add(effect);
        }
        return all;
    }

    private Optional<Effect> begin(Effect.Operate operate, Definition definition) {
        Intent intent = operate.intent();
        boolean starts = intent.operation().equals("start") || intent.receives();
        operations.put(operate.id(), new Running(intent, definition, starts && !active.containsKey(intent.resource())));
        return starts ? put(configured(intent.resource(), definition, ++lastOrder)) : Optional.empty();
    }

    public void ended(Event.OperationEnded event) {
        Running operation = operations.remove(event.id());
        ActiveResource record =
                operation == null ? null : active.get(operation.intent().resource());
        if (record != null
                && record.definition().equals(operation.definition())
                && (provesInactive(operation, event.execution()) || confirmsMove(operation, event.execution()))) {
            active.remove(record.id());
            changed.add(record.id());
            known.effect(new Effect.RecordActivity(record.id(), Optional.empty()));
        }
    }

    private boolean confirmsMove(Running operation, Event.Execution result) {
        return operation.intent().isProbe()
                && (result.notRun() || result.rc() == NOT_INSTALLED)
                && MovesByHand.hasLeft(
                        known.state, known.me(), operation.intent().resource());
    }

    private static boolean provesInactive(Running operation, Event.Execution result) {
        if (result.notRun()) {
            return operation.first();
        }
        boolean answered = result.ended() == Ended.DONE || result.ended() == Ended.NOT_INSTALLED;
        if (operation.intent().isProbe()) {
            return answered && result.rc() == NOT_RUNNING;
        }
        return answered && operation.intent().operation().equals("stop") && result.rc() == 0;
    }

    /** Compares the records with the state. Returns whether {@link #unrecorded} has changed. */
    @SuppressWarnings("ReferenceEquality")
    public // an unchanged record is the same object
    boolean follow() {
        boolean current = known.me().life() != Life.DOWN
                && known.me().incarnation().filter(known.incarnation::equals).isPresent();
        NodeRecord me = current ? known.me() : NodeRecord.unseen(known.self());
        if (current && me != followed) {
            me.changedSince(followed).forEach(resource -> adopt(resource, me));
        }
        if (current) {
            refreshSettings();
        }
        if (me != followed && (current || !followed.resources().isEmpty())) {
            changed.addAll(me.changedSince(followed));
        }
        followed = me;
        boolean different = false;
        for (ResourceId resource : changed) {
            boolean missing =
                    active.containsKey(resource) && !isRecorded(me.resources().get(resource), active.get(resource));
            different |= missing ? unrecorded.add(resource) : unrecorded.remove(resource);
        }
        changed.clear();
        return different;
    }

    /** Records what a probe has found running or failed, what a migration may deliver, and reloaded parameters. */
    private void adopt(ResourceId resource, NodeRecord me) {
        ResourceRecord record = me.resources().get(resource);
        if (record != null
                && (record.runs() || record.known().failed() || record.known() == Known.ARRIVING)
                && record.pending().isEmpty()) {
            long order = active.containsKey(resource) ? active.get(resource).order() : FOUND + placeInGroup(resource);
            record.definition()
                    .filter(definition -> !definition.fencing())
                    .flatMap(definition -> put(configured(resource, definition, order)))
                    .ifPresent(known::effect);
        }
    }

    private int placeInGroup(ResourceId resource) {
        String id = InstanceIds.withoutNumber(resource.value());
        return known.state
                .facts()
                .group(id)
                .map(group ->
                        group.children("primitive").map(Element::id).toList().indexOf(id))
                .orElse(0);
    }

    private static boolean isRecorded(ResourceRecord record, ActiveResource own) {
        if (record == null || record.certainlyInactive()) {
            return false;
        }
        return record.runs()
                || record.pending()
                        .filter(pending -> pending.intent().activates())
                        .isPresent()
                || record.definition().filter(own.definition()::equals).isPresent();
    }

    private void refreshSettings() {
        List<Object> now = List.of(known.state.view(), known.me().attributes());
        if (!now.equals(settings)) {
            settings = now;
            Configuration before = view;
            view = known.state.view();
            boolean wasInMaintenance = inMaintenance;
            inMaintenance = known.inMaintenance() || inNodeMaintenance();
            boolean all = before == null || wasInMaintenance != inMaintenance;
            for (ActiveResource record : List.copyOf(active.values())) {
                if ((all || !view.sharesPrimitive(record.id(), before))
                        && view.primitive(record.id()).isPresent()) {
                    put(configured(record.id(), record.definition(), record.order()))
                            .ifPresent(known::effect);
                }
            }
        }
    }

    private ActiveResource configured(ResourceId resource, Definition definition, long order) {
        Optional<Primitive> primitive = known.state.view().primitive(resource);
        Duration timeout = primitive
                .map(found -> found.operation("stop", Duration.ZERO).timeout(DEFAULT_STOP_TIMEOUT))
                .orElse(DEFAULT_STOP_TIMEOUT);
        boolean managed = !UnmanagedResources.isUnmanaged(known.state, known.self(), resource);
        return new ActiveResource(resource, definition, order, timeout.toMillis(), managed);
    }

    private boolean inNodeMaintenance() {
        return NodeAttributes.isTrue(known.state, known.self(), "maintenance");
    }

    private Optional<Effect> put(ActiveResource record) {
        changed.add(record.id());
        return record.equals(active.put(record.id(), record))
                ? Optional.empty()
                : Optional.of(new Effect.RecordActivity(record.id(), Optional.of(record)));
    }
}
