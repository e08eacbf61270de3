package org.systole.core.worker;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.core.membership.LastHeard;
import org.systole.core.membership.Membership;
import org.systole.core.model.Incarnation;
import org.systole.core.model.View;
import org.systole.core.state.ClusterState;
import org.systole.core.state.NodeRecord;

/** A voter's view: the members of the JGroups view, and the workers that any of them hears. Thread-safe. */
final class CombinedMembership implements Membership {
    /** The voters' leases of a failed worker end within this time of each other. It exceeds the gateway's refresh. */
    private static final long SAME_EXPIRY_NANOS = TimeUnit.SECONDS.toNanos(3);

    private final NodeId self;
    private final LongSupplier nanoTime;
    private final Membership members;
    private final Supplier<ClusterState> state;
    private final Map<NodeId, SortedMap<NodeId, Incarnation>> workersByVoter = new ConcurrentHashMap<>();
    private final List<Consumer<View>> listeners = new ArrayList<>();
    private final List<Consumer<NodeId>> exitListeners = new CopyOnWriteArrayList<>();
    private final LastHeard workersHeard = new LastHeard();
    /** When this voter last had a lease for each worker. */
    private final LastHeard ownLeases = new LastHeard();

    private View withoutWorkers;
    private volatile View view;

    CombinedMembership(NodeId self, Membership members, Supplier<ClusterState> state, LongSupplier nanoTime) {
        this.self = self;
        this.nanoTime = nanoTime;
        this.members = members;
        this.state = state;
        this.withoutWorkers = members.view();
        this.view = withoutWorkers;
        members.listen(this::membersChanged);
    }

    private synchronized void membersChanged(View next) {
        withoutWorkers.members().keySet().stream()
                .filter(voter -> !next.members().containsKey(voter))
                .forEach(workersByVoter::remove);
        withoutWorkers = next;
        publish();
    }

    synchronized void heardBy(NodeId voter, SortedMap<NodeId, Incarnation> workers) {
        if (voter.equals(self)) {
            long now = nanoTime.getAsLong();
            workersByVoter
                    .getOrDefault(self, workers)
                    .forEach((worker, incarnation) -> ownLeases.heard(worker, incarnation, now));
        }
        if (!workers.equals(workersByVoter.put(voter, workers))) {
            publish();
        }
    }

    /** A voter that is still replaying the log may have accepted a copy. That leaves the view with its entry. */
    void dropCopies() {
        ClusterState current = state.get();
        if (view.members().entrySet().stream()
                .anyMatch(member -> RebootClaims.isExcluded(current, member.getKey(), member.getValue()))) {
            synchronized (this) {
                publish();
            }
        }
    }

    /** The number stays that of the JGroups view, to which a two-node takeover refers. */
    private void publish() {
        SortedMap<NodeId, Incarnation> all = new TreeMap<>();
        withoutWorkers
                .members()
                .keySet()
                .forEach(voter -> workersByVoter
                        .getOrDefault(voter, Collections.emptySortedMap())
                        .forEach((worker, incarnation) -> {
                            NodeRecord node = state.get().node(worker);
                            if (!RebootClaims.isExcluded(state.get(), worker, incarnation)) {
                                all.merge(
                                        worker,
                                        incarnation,
                                        (one, other) ->
                                                one.equals(other) ? one : WorkerLeases.preferred(node, one, other));
                            }
                        }));
        all.putAll(withoutWorkers.members());
        View next = new View(withoutWorkers.number(), all);
        if (!next.equals(view)) {
            view.members().forEach((node, incarnation) -> {
                if (!incarnation.equals(all.get(node)) && state.get().isWorker(node)) {
                    estimateLastHeard(node, incarnation, all.containsKey(node));
                }
            });
            view = next;
            listeners.forEach(listener -> listener.accept(next));
        }
    }

    /** If only other voters have heard the worker of late, they did so until about a lease before it left the view. */
    private void estimateLastHeard(NodeId worker, Incarnation incarnation, boolean replaced) {
        long now = nanoTime.getAsLong();
        if (workersHeard.of(worker, incarnation).isEmpty()
                || ownLeases.of(worker, incarnation).stream().noneMatch(at -> now - at < SAME_EXPIRY_NANOS)) {
            long deadtime = state.get().node(worker).deadtime().toMillis();
            long lease = replaced ? Math.min(deadtime, WorkerLeases.SUPERSEDED_MILLIS) : deadtime;
            workersHeard.heard(worker, incarnation, now - TimeUnit.MILLISECONDS.toNanos(lease));
        }
    }

    Stream<NodeId> votersHearing(NodeId worker) {
        return workersByVoter.entrySet().stream()
                .filter(entry -> entry.getValue().containsKey(worker))
                .map(Map.Entry::getKey);
    }

    @Override
    public View view() {
        return view;
    }

    @Override
    public synchronized void listen(Consumer<View> listener) {
        listeners.add(listener);
        listener.accept(view);
    }

    @Override
    public void onDoubt(Consumer<SortedSet<NodeId>> listener) {
        members.onDoubt(listener);
    }

    @Override
    public void onExit(Consumer<NodeId> listener) {
        members.onExit(listener);
        exitListeners.add(listener);
    }

    void workerHeard(NodeId worker, Incarnation incarnation) {
        workersHeard.heard(worker, incarnation, nanoTime.getAsLong());
    }

    void workerExited(NodeId worker) {
        exitListeners.forEach(listener -> listener.accept(worker));
    }

    @Override
    public OptionalLong lastHeard(NodeId node, Incarnation incarnation) {
        OptionalLong worker = workersHeard.of(node, incarnation);
        return worker.isPresent() ? worker : members.lastHeard(node, incarnation);
    }

    @Override
    public boolean hasLeft() {
        return members.hasLeft();
    }
}
