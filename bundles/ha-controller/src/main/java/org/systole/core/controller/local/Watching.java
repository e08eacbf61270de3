package org.systole.core.controller.local;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.systole.api.agent.AgentTemplate;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.resource.Definition;
import org.systole.cib.view.resource.Operation;
import org.systole.cib.view.resource.Primitive;
import org.systole.core.controller.event.Brain;
import org.systole.core.controller.event.Effect;
import org.systole.core.controller.event.Event;
import org.systole.core.controller.event.Event.MonitorKey;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.LogLevel;
import org.systole.core.state.NodeAttributes;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.operation.Known;
import org.systole.core.state.operation.OperationRecord;
import org.systole.core.state.operation.ResourceRecord;
import org.systole.core.state.secret.MissingSecrets;

/**
 * The recurring monitors of this node, and what of their answers is news. They follow from the state: of what is not
 * being operated on, by whether it is active here. Only resources whose record has changed are looked at again.
 */
public final class Watching {
    /** A result is normally recorded within milliseconds. */
    private static final long OVERDUE_MILLIS = 2000;

    private final Knowledge known;
    private final SortedMap<ResourceId, SortedSet<MonitorKey>> watching = new TreeMap<>();
    private final SortedMap<MonitorKey, Event.Execution> watched = new TreeMap<>();

    /** Of what was watched, what may be news to the state. */
    private final SortedMap<MonitorKey, Event.Execution> unsaid = new TreeMap<>();

    /** Since when each monitor has had a result that may not be recorded, in monotonic time. */
    private final SortedMap<MonitorKey, Long> unrecordedSince = new TreeMap<>();

    private Optional<ClusterState> fork = Optional.empty();
    private ClusterState followed;
    private Configuration followedView;
    private boolean leftAlone;

    public Watching(Knowledge known) {
        this.known = known;
    }

    /** Without quorum, the committed state does not show what this node has stopped or restarted. */
    void useFork(Optional<ClusterState> local) {
        fork = local;
    }

    /** Results that refer to a fork must not reach the Raft log. */
    boolean usesFork() {
        return fork.isPresent();
    }

    private ClusterState state() {
        return fork.orElse(known.state);
    }

    private NodeRecord me() {
        return state().node(known.self());
    }

    /** How many resources are watched. */
    public int count() {
        return watching.size();
    }

    void lifeBegan() {
        List.copyOf(watching.keySet()).forEach(this::end);
        followed = null;
    }

    void ended(Event.MonitorEnded e) {
        if (keys(e.key().resource()).contains(e.key())) {
            watched.put(e.key(), e.execution());
            unsaid.put(e.key(), e.execution());
            unrecordedSince.putIfAbsent(e.key(), known.nowMillis);
        }
    }

    private SortedSet<MonitorKey> keys(ResourceId resource) {
        return watching.getOrDefault(resource, Collections.emptySortedSet());
    }

    /** Ends the monitors of a resource on which an operation begins. */
    void end(ResourceId resource) {
        watch(resource, Collections.emptySortedSet());
    }

    /** Begins and ends monitors as the state has it. */
    public void follow() {
        if (followed != state()) {
            boolean wasLeftAlone = leftAlone;
            leftAlone = known.inMaintenance() || NodeAttributes.isTrue(state(), known.self(), "maintenance");
            SortedSet<ResourceId> changed = changed(wasLeftAlone != leftAlone);
            NodeRecord before = followed == null ? me() : followed.node(known.self());
            followed = state();
            followedView = state().view();
            changed.forEach(
                    resource -> watch(resource, leftAlone ? Collections.emptySortedSet() : desired(resource, before)));
        }
    }

    private SortedSet<ResourceId> changed(boolean maintenanceChanged) {
        NodeRecord me = me();
        if (followed != null
                && !maintenanceChanged
                && state().options().cancelRemoved() == followedView.options().cancelRemoved()
                && followed.secrets().equals(state().secrets())
                && followed.level() == state().level()
                && followed.node(known.self()).agents().equals(me.agents())) {
            SortedSet<ResourceId> changed = new TreeSet<>(me.changedSince(followed.node(known.self())));
            if (!state().resolvesLike(followed)) {
                Configuration view = state().view();
                me.resources().forEach((resource, record) -> {
                    if (!view.sharesPrimitive(resource, followedView)) {
                        changed.add(resource);
                    }
                });
            }
            return changed;
        }
        SortedSet<ResourceId> all = new TreeSet<>(watching.keySet());
        all.addAll(me.resources().keySet());
        return all;
    }

    private void watch(ResourceId resource, SortedSet<MonitorKey> desired) {
        SortedSet<MonitorKey> before = keys(resource);
        for (MonitorKey key : before) {
            if (!desired.contains(key)) {
                watched.remove(key);
                unsaid.remove(key);
                known.effect(new Effect.Unwatch(key));
            } else if (watched.containsKey(key)) {
                unsaid.put(key, watched.get(key)); // the record may have lost it
            }
        }
        for (MonitorKey key : desired) {
            if (!before.contains(key)) {
                known.effect(new Effect.Watch(key, startDelay(key)));
            }
        }
        watching.compute(resource, (r, old) -> desired.isEmpty() ? null : desired);
    }

    /** A monitor that has run since the resource's last operation is not delayed again when its settings change. */
    private Duration startDelay(MonitorKey key) {
        boolean hasRun = me().resources().get(key.resource()).history().containsKey(historyId(key));
        return key.operation().filter(o -> !hasRun).map(Operation::startDelay).orElse(Duration.ZERO);
    }

    private static String historyId(MonitorKey key) {
        return key.resource() + "_monitor_" + key.intervalMillis();
    }

    /** One monitor for each interval: two would overwrite each other's history entry repeatedly. */
    private SortedSet<MonitorKey> desired(ResourceId resource, NodeRecord before) {
        SortedMap<Long, MonitorKey> byInterval = new TreeMap<>();
        ResourceRecord record = me().resources().get(resource);
        if (record != null
                && record.pending().isEmpty()
                && !MissingSecrets.preventsMonitor(state(), known.self(), resource)
                && state().view()
                        .primitive(resource)
                        .filter(Primitive::maintenance)
                        .isEmpty()
                && AgentTemplate.covers(me().agents(), record.agent())) {
            for (Brain.Recurring m : monitors(resource, record)) {
                byInterval.putIfAbsent(
                        m.intervalMillis(),
                        new MonitorKey(
                                resource,
                                m.intervalMillis(),
                                m.timeoutMillis(),
                                record.last(),
                                m.digest(),
                                m.operation()));
            }
            if (keepsRemovedMonitors(record, before.resources().get(resource))) {
                keys(resource).stream()
                        .filter(key -> key.since().equals(record.last()))
                        .forEach(key -> byInterval.putIfAbsent(key.intervalMillis(), key));
            }
        }
        return new TreeSet<>(byInterval.values());
    }

    /** With {@code cancel-removed-actions=false} a removed monitor runs on until the resource's state changes. */
    private boolean keepsRemovedMonitors(ResourceRecord record, ResourceRecord before) {
        return before != null
                && before.known() == record.known()
                && !record.certainlyInactive()
                && !state().options().cancelRemoved();
    }

    private List<Brain.Recurring> monitors(ResourceId resource, ResourceRecord record) {
        return switch (record.known()) {
            case STARTED, FAILED -> whileActive(resource, record, false);
            case PROMOTED, FAILED_PROMOTED -> whileActive(resource, record, true);
            case STOPPED -> known.brain.monitorsWhileStopped(state().view(), resource);
            case UNHEARD, UNKNOWN, SENT, ARRIVING, STRAY -> List.of();
        };
    }

    private List<Brain.Recurring> whileActive(ResourceId resource, ResourceRecord record, boolean promoted) {
        Optional<Primitive> primitive = state().view().primitive(resource).filter(Primitive::usesRecommendedMonitor);
        if (primitive.isEmpty() || state().level() < LogLevel.RECOMMENDED_MONITORS) {
            return known.brain.monitors(state().view(), resource, record.definition(), promoted);
        }
        Definition definition = record.definition().orElse(primitive.get().definition());
        return me().capabilities().recommendedInterval(definition.agent()).stream()
                .map(interval -> primitive.get().operation("monitor", interval))
                .filter(Operation::enabled)
                .map(monitor -> Brain.Recurring.of(monitor, definition.digest(monitor)))
                .toList();
    }

    /** What monitors have found and the state does not say. */
    List<Entry.Result> news() {
        List<Entry.Result> news = new ArrayList<>();
        unsaid.entrySet().removeIf(one -> {
            Optional<Entry.Result> result = news(one.getKey(), one.getValue());
            result.ifPresent(news::add);
            return result.isEmpty();
        });
        return news;
    }

    /** A monitor's result is news only if the state does not say so already. */
    private Optional<Entry.Result> news(MonitorKey key, Event.Execution execution) {
        ResourceRecord record = me().resources().get(key.resource());
        if (record == null || execution.notRun() || record.pending().isPresent()) {
            return Optional.empty();
        }
        if (record.certainlyInactive() && execution.ended() != OperationRecord.Ended.DONE) {
            return Optional.empty(); // it was stopped for certain, and a look without an answer says nothing else
        }
        OperationRecord line = record.history().get(historyId(key));
        if (line != null && FailureReport.outlasts(line, execution)) {
            return Optional.empty();
        }
        boolean same = line != null
                && line.hasResult(execution.rc(), execution.ended(), execution.reason())
                && line.digest().equals(key.digest());
        return same
                ? Optional.empty()
                : Optional.of(new Entry.Result(
                        key.resource(),
                        "monitor",
                        key.intervalMillis(),
                        key.since(),
                        false,
                        execution.ended(),
                        execution.rc(),
                        execution.reason(),
                        key.digest(),
                        execution.tookMillis()));
    }

    /** Whether that piece of news only says that what was started runs. */
    boolean isAsExpected(Entry.Result result) {
        return result.rc() == 0 && me().resources().get(result.resource()).known() == Known.STARTED;
    }

    /** A problem while the state lacks a monitor's finding, for example one that was made without quorum. */
    Optional<String> problem() {
        unrecordedSince
                .keySet()
                .removeIf(key -> !unsaid.containsKey(key)
                        || news(key, unsaid.get(key)).map(this::isAsExpected).orElse(true));
        return unrecordedSince.entrySet().stream()
                .filter(since -> known.quorate() && known.nowMillis - since.getValue() >= OVERDUE_MILLIS)
                .findFirst()
                .map(since -> "a monitor result of " + since.getKey().resource() + " on " + known.self()
                        + " is not recorded yet, so this status may be out of date");
    }
}
