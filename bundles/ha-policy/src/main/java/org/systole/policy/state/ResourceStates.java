package org.systole.policy.state;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.view.resource.RemoteNode;
import org.systole.policy.ClusterSnapshot;

/**
 * What all nodes know of each name in the histories: what the members say, then what those remote nodes say that stand
 * so that it counts, for which the members must have been heard first.
 */
final class ResourceStates {
    private final ClusterSnapshot snapshot;
    private final MemberResourceStates readings;
    /** Whether there are nodes that are no members of the cluster. */
    private final boolean remotes;
    /** States by the name in the history, nodes in order. */
    private final Map<String, List<ResourceState>> states;

    private final Map<String, Set<NodeId>> probed;
    private final Map<NodeId, RemoteNodeState> lives = new TreeMap<>();
    /** Ids in the histories of remote nodes that are not reached, by name. */
    private final Map<String, String> asleep = new LinkedHashMap<>();

    private ResourceStates(ClusterSnapshot snapshot, MemberResourceStates readings) {
        this.snapshot = snapshot;
        this.readings = readings;
        this.remotes = snapshot.reports().stream().anyMatch(r -> r.node().remote());
        boolean settled = !remotes && readings.sent().isEmpty(); // then nothing is added to what was read
        this.states = settled ? readings.states() : new LinkedHashMap<>(readings.states());
        this.probed = remotes ? new LinkedHashMap<>(readings.probed()) : readings.probed();
    }

    static ResourceStates of(ClusterSnapshot snapshot, MemberResourceStates readings) {
        ResourceStates sightings = new ResourceStates(snapshot, readings);
        sightings.read();
        return sightings;
    }

    private void read() {
        if (remotes) {
            states.replaceAll((name, found) -> new ArrayList<>(found));
            probed.replaceAll((name, found) -> new LinkedHashSet<>(found));
        }
        readings.sent().forEach(this::settle);
        if (remotes) {
            readRemotes("remote");
            readRemotes("guest"); // which may be inside of something on a remote node
        }
    }

    private void readRemotes(String type) {
        snapshot.reports().stream().filter(r -> r.node().type().equals(type)).forEach(this::readRemote);
        settle();
    }

    /** By the name under which histories speak of a resource, nodes in order. */
    Map<String, List<ResourceState>> states() {
        return Collections.unmodifiableMap(states);
    }

    /** Whether the states of nodes stand in the same order as before. */
    boolean sameOrder(ResourceStates before) {
        return snapshot.statusOrder().equals(before.snapshot.statusOrder());
    }

    /** The names of which other states are known than before; both know the same names. */
    Set<String> news(ResourceStates before) {
        Set<String> news = new LinkedHashSet<>();
        Iterator<List<ResourceState>> old = before.states.values().iterator();
        states.forEach((name, found) -> {
            if (found != old.next()) {
                news.add(name);
            }
        });
        return news;
    }

    /** The nodes that have answered whether they run the resource of a name. */
    Map<String, Set<NodeId>> probed() {
        return Collections.unmodifiableMap(probed);
    }

    /** How the remote nodes stand. */
    Map<NodeId, RemoteNodeState> lives() {
        return Collections.unmodifiableMap(lives);
    }

    /** Ids in the histories of remote nodes that are not reached, by the name they stand for. */
    Map<String, String> asleep() {
        return Collections.unmodifiableMap(asleep);
    }

    private void settle(String name) {
        states.computeIfPresent(
                name,
                (n, found) ->
                        Migrations.settled(found, online(), snapshot.origin().numbersOperations()));
    }

    private void settle() {
        List<NodeId> online = online();
        states.replaceAll((name, found) ->
                Migrations.settled(found, online, snapshot.origin().numbersOperations()));
    }

    private List<NodeId> online() {
        return snapshot.reports().stream()
                .filter(r -> membership(r).online())
                .map(r -> r.node().id())
                .toList();
    }

    /** How a node stands; a remote node that nothing connects to any more is not there. */
    Membership membership(NodeReport report) {
        RemoteNodeState life = lives.get(report.node().id());
        if (life != null) {
            return Membership.of(life, snapshot.configuration().options());
        }
        return report.node().remote() ? Membership.OFFLINE : Membership.of(report, snapshot);
    }

    /** What a remote node says counts only once it is known how the node stands. */
    private void readRemote(NodeReport report) {
        NodeId node = report.node().id();
        RemoteNode remote = snapshot.configuration().remotes().stream()
                .filter(r -> r.node().equals(node))
                .findFirst()
                .orElse(null);
        if (remote == null) {
            return; // a leftover of a connection that is not configured any more
        }
        Map<NodeId, Membership> members = new TreeMap<>();
        snapshot.reports().forEach(r -> members.put(r.node().id(), membership(r)));
        List<ResourceState> own = report.history().stream()
                .map(h -> HistoryUnpacker.read(
                        h,
                        node,
                        snapshot.configuration().primitive(new ResourceId(h.id())),
                        report.transientAttributes(),
                        snapshot))
                .toList();
        RemoteNodeState life = new RemoteNodeStates(snapshot.configuration(), states, members).of(remote, report, own);
        lives.put(node, life);
        if (life.state() != RemoteNodeState.State.OFFLINE) {
            boolean lost = life.state() == RemoteNodeState.State.FAILED || life.state() == RemoteNodeState.State.LOST;
            take(report, lost);
        } else {
            report.history()
                    .forEach(h -> asleep.putIfAbsent(readings.name(h.id()).name(), h.id()));
        }
    }

    private void take(NodeReport report, boolean unclean) {
        for (NodeReport.ResourceHistory history : report.history()) {
            MemberResourceStates.Named meant = readings.name(history.id());
            ResourceState state = MemberResourceStates.state(history, report, meant, unclean, snapshot);
            states.computeIfAbsent(meant.name(), n -> new ArrayList<>()).add(state);
            if (state.known()) {
                probed.computeIfAbsent(meant.name(), n -> new LinkedHashSet<>())
                        .add(report.node().id());
            }
        }
    }
}
