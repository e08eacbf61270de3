package org.systole.core.membership;

import java.util.List;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.model.NodeId;
import org.systole.core.model.Incarnation;
import org.systole.core.model.View;
import org.systole.core.transport.ClusterChannel;
import org.systole.core.transport.protocol.MemberAddress;

/** Turns JGroups' views into ours. Names and incarnations come with the members' addresses, so a view is complete. */
public final class JGroupsMembership implements Membership {
    private static final Logger log = LoggerFactory.getLogger(JGroupsMembership.class);

    private final NodeId self;
    private final List<Consumer<View>> listeners = new CopyOnWriteArrayList<>();
    private final List<Consumer<SortedSet<NodeId>>> doubters = new CopyOnWriteArrayList<>();
    private final List<Consumer<NodeId>> exitListeners = new CopyOnWriteArrayList<>();
    private final LastHeard lastHeard = new LastHeard();
    private View view;
    private volatile boolean left;

    /** Before the first view the local node is alone. */
    public JGroupsMembership(NodeId self, Incarnation incarnation) {
        this.self = self;
        this.view = new View(0, new TreeMap<>(java.util.Map.of(self, incarnation)));
    }

    /** Follows this channel from now on; until its first view the local node is alone. */
    public void attach(ClusterChannel channel, Incarnation incarnation) {
        install(new TreeMap<>(java.util.Map.of(self, incarnation)));
        left = false;
        channel.onDoubt(this::doubt);
        channel.onHeard((member, nanos) -> lastHeard.heard(member.node(), member.incarnation(), nanos));
        channel.onExit(node -> exitListeners.forEach(listener -> listener.accept(node)));
        channel.onView(next -> {
            SortedMap<NodeId, Incarnation> members = new TreeMap<>();
            next.getMembers()
                    .forEach(address -> MemberAddress.of(address)
                            .ifPresent(member -> members.putIfAbsent(member.node(), member.incarnation())));
            members.put(self, incarnation);
            take(members);
        });
    }

    /** Another view of the same members comes of a merge: they have been without this node, and it did not notice. */
    void take(SortedMap<NodeId, Incarnation> members) {
        if (!install(members) && members.size() > 1) {
            SortedSet<NodeId> others = new TreeSet<>(members.keySet());
            others.remove(self);
            doubt(others);
        }
    }

    private void doubt(SortedSet<NodeId> members) {
        doubters.forEach(listener -> listener.accept(members));
    }

    /** Says that this node left: it is alone from its own point of view. */
    public void detached(Incarnation incarnation) {
        left = true;
        install(new TreeMap<>(java.util.Map.of(self, incarnation)));
    }

    @Override
    public OptionalLong lastHeard(NodeId node, Incarnation incarnation) {
        return lastHeard.of(node, incarnation);
    }

    @Override
    public boolean hasLeft() {
        return left;
    }

    @Override
    public synchronized View view() {
        return view;
    }

    @Override
    public synchronized void listen(Consumer<View> listener) {
        listeners.add(listener);
        listener.accept(view);
    }

    @Override
    public void onDoubt(Consumer<SortedSet<NodeId>> listener) {
        doubters.add(listener);
    }

    @Override
    public void onExit(Consumer<NodeId> listener) {
        exitListeners.add(listener);
    }

    /** @return whether that is news */
    private synchronized boolean install(SortedMap<NodeId, Incarnation> members) {
        if (view.number() > 0 && view.members().equals(members)) {
            return false;
        }
        view = new View(view.number() + 1, members);
        log.info("SY-1013 {} sees {}", self, members.keySet());
        listeners.forEach(listener -> listener.accept(view));
        return true;
    }
}
