package org.systole.core.worker;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.core.transport.LostNetwork;
import org.systole.core.transport.LostNetworks;
import org.systole.core.worker.WorkerProtocol.Condition;

/** On a voter, what the workers have last reported about their keys and networks. Thread-safe. */
final class WorkerConditions {
    private final NodeId self;
    private final List<String> networkNames;
    private final Map<NodeId, Condition> reported = new ConcurrentHashMap<>();
    private volatile List<LostNetwork> lost = List.of();

    WorkerConditions(NodeId self, List<String> networkNames) {
        this.self = self;
        this.networkNames = networkNames;
    }

    void report(NodeId worker, Condition condition) {
        reported.put(worker, condition);
    }

    /**
     * Evaluates the reports, and forgets those of the workers that have left the view.
     *
     * @param ownAddresses those of this voter, in the order of its networks; empty text where it has none
     */
    synchronized void update(Collection<NodeId> members, Supplier<List<String>> ownAddresses) {
        reported.keySet().retainAll(members);
        boolean anyLost = reported.values().stream()
                .anyMatch(condition -> !condition.lostAddresses().isEmpty());
        List<String> addresses = anyLost ? ownAddresses.get() : List.of();
        List<LostNetwork> next = new ArrayList<>();
        for (int network = 0; network < addresses.size(); network++) {
            String address = addresses.get(network);
            SortedSet<NodeId> workers = reported.entrySet().stream()
                    .filter(entry -> entry.getValue().lostAddresses().contains(address))
                    .map(Map.Entry::getKey)
                    .collect(Collectors.toCollection(TreeSet::new));
            if (!workers.isEmpty()) {
                next.add(new LostNetwork(self, networkNames.get(network), network == 0, workers, true));
            }
        }
        LostNetworks.logChanges(lost, next);
        lost = List.copyOf(next);
    }

    /** Adds the workers to the networks that are lost among the voters. */
    List<LostNetwork> lostNetworks(List<LostNetwork> amongVoters) {
        Map<String, LostNetwork> all = new LinkedHashMap<>();
        Stream.concat(amongVoters.stream(), lost.stream())
                .forEach(network -> all.merge(network.name(), network, (voters, workers) -> {
                    SortedSet<NodeId> nodes = new TreeSet<>(voters.nodes());
                    nodes.addAll(workers.nodes());
                    return new LostNetwork(self, voters.name(), voters.first(), nodes, voters.covered());
                }));
        return List.copyOf(all.values());
    }

    /** Those of the workers that are not known to have one of the keys with these fingerprints. */
    SortedSet<NodeId> withoutAnyOf(Collection<String> fingerprints, Stream<NodeId> workers) {
        return workers.filter(worker -> Collections.disjoint(
                        reported.getOrDefault(worker, Condition.UNKNOWN).keys(), fingerprints))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
