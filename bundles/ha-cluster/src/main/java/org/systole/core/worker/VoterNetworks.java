package org.systole.core.worker;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.systole.api.model.NodeId;
import org.systole.core.transport.LostNetwork;
import org.systole.core.transport.LostNetworks;

/**
 * On a worker, finds the networks that do not reach a voter while another one does. Only the addresses in {@code
 * ha.cf} count, so a worker can be attached to fewer networks than the voters. One thread updates it.
 */
final class VoterNetworks {
    private final NodeId self;
    private final Collection<String> configured;
    private Map<String, Long> failingSinceNanos = Map.of();
    private volatile List<String> names = List.of();
    private volatile List<String> lostAddresses = List.of();
    private volatile List<LostNetwork> lost = List.of();

    VoterNetworks(NodeId self, Collection<String> configured) {
        this.self = self;
        this.configured = configured;
    }

    /**
     * @param addresses those of each voter, in the order of its networks
     * @param working the addresses that respond
     * @param delay how much later than a voter's first connection another one may be established
     */
    void update(SortedMap<NodeId, List<String>> addresses, Collection<String> working, Duration delay, long nanos) {
        List<String> networks = new ArrayList<>();
        Map<String, Long> failing = new TreeMap<>();
        List<String> overdue = new ArrayList<>();
        SortedMap<Integer, SortedSet<NodeId>> unreached = new TreeMap<>();
        addresses.forEach((voter, all) -> {
            boolean reachable = all.stream().anyMatch(working::contains);
            for (int network = 0; network < all.size(); network++) {
                String address = all.get(network);
                if (network == networks.size()) {
                    networks.add("the network of " + address);
                }
                if (reachable && configured.contains(address) && !working.contains(address)) {
                    failing.put(address, failingSinceNanos.getOrDefault(address, nanos));
                    if (nanos - failing.get(address) >= delay.toNanos()) {
                        overdue.add(address);
                        unreached
                                .computeIfAbsent(network, any -> new TreeSet<>())
                                .add(voter);
                    }
                }
            }
        });
        List<LostNetwork> next = unreached.entrySet().stream()
                .map(entry -> new LostNetwork(
                        self, networks.get(entry.getKey()), entry.getKey() == 0, entry.getValue(), true))
                .toList();
        // A network has not recovered just because the other one has failed as well.
        if (!working.isEmpty()) {
            LostNetworks.logChanges(lost, next);
        }
        failingSinceNanos = failing;
        names = List.copyOf(networks);
        lostAddresses = List.copyOf(overdue);
        lost = next;
    }

    /** Empty while no voter has listed its networks. */
    List<String> names() {
        return names;
    }

    List<String> lostAddresses() {
        return lostAddresses;
    }

    List<LostNetwork> lost() {
        return lost;
    }
}
