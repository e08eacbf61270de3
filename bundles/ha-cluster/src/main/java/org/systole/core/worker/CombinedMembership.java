package org.systole.core.worker;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.core.membership.Membership;
import org.systole.core.model.Incarnation;
import org.systole.core.model.View;
import org.systole.core.state.ClusterState;

/** A voter's view: the members of the JGroups view, and the workers that any of them hears. Thread-safe. */
final class CombinedMembership implements Membership {
    private final Membership members;
    private final Supplier<ClusterState> state;
    private final Map<NodeId, SortedMap<NodeId, Incarnation>> workersByVoter = new ConcurrentHashMap<>();
    private final List<Consumer<View>> listeners = new ArrayList<>();
    private final List<Consumer<NodeId>> exitListeners = new CopyOnWriteArrayList<>();
    private View withoutWorkers;
    private volatile View view;

    CombinedMembership(Membership members, Supplier<ClusterState> state) {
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
        if (!workers.equals(workersByVoter.put(voter, workers))) {
            publish();
        }
    }

    /** The number stays that of the JGroups view, to which a two-node takeover refers. */
    private void publish() {
        SortedMap<NodeId, Incarnation> all = new TreeMap<>();
        withoutWorkers.members().keySet().forEach(voter -> workersByVoter
                .getOrDefault(voter, Collections.emptySortedMap())
                .forEach((worker, incarnation) -> all.merge(
                        worker,
                        incarnation,
                        (one, other) -> one.equals(other)
                                ? one
                                : WorkerLeases.preferred(state.get().node(worker), one, other))));
        all.putAll(withoutWorkers.members());
        View next = new View(withoutWorkers.number(), all);
        if (!next.equals(view)) {
            view = next;
            listeners.forEach(listener -> listener.accept(next));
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

    void workerExited(NodeId worker) {
        exitListeners.forEach(listener -> listener.accept(worker));
    }

    @Override
    public boolean hasLeft() {
        return members.hasLeft();
    }
}
