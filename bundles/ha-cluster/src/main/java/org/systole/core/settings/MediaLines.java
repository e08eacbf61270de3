package org.systole.core.settings;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.systole.core.settings.HaCf.Medium;

/**
 * The lines of {@code ha.cf} that say how nodes reach each other. Each network device is one medium.
 */
final class MediaLines {
    /** Stands in for broadcast, which every node of the network hears too. */
    private static final String DEFAULT_GROUP = "239.192.0.1";

    private final Consumer<String> problems;
    private final Consumer<String> notes;
    private final List<Medium.Multicast> multicasts = new ArrayList<>();
    private final Map<String, Peer> peers = new LinkedHashMap<>();
    private final List<Medium.Multicast> broadcasts = new ArrayList<>();
    private boolean multicastFirst;
    private String broadcastAt = "";

    private record Peer(String device, int port) {}

    /** @param notes takes sentences without the place in the file, as {@code problems} does */
    MediaLines(Consumer<String> problems, Consumer<String> notes) {
        this.problems = problems;
        this.notes = notes;
    }

    /** A line {@code mcast}, whose port and time to live are numbers already. */
    void multicast(String device, String group, int port, int ttl) {
        multicastFirst |= peers.isEmpty();
        multicasts.add(new Medium.Multicast(device, group, port, ttl));
    }

    /** A line {@code ucast}. */
    void unicast(String device, String address, int port) {
        if (peers.putIfAbsent(address, new Peer(device, port)) != null) {
            problems.accept("address " + address + " is listed twice; remove one");
        }
    }

    /** A line {@code bcast}, which stands at this place. */
    void broadcast(String where, List<String> devices, int port) {
        broadcastAt = broadcastAt.isEmpty() ? where : broadcastAt;
        devices.forEach(device -> broadcasts.add(new Medium.Multicast(device, DEFAULT_GROUP, port, 1)));
    }

    /**
     * One medium for each network, the first one first; empty when there is none.
     *
     * @param nodes how many nodes there are
     */
    List<Medium> media(int nodes) {
        List<Medium> all = new ArrayList<>(multicastFirst ? multicasts : lists(nodes));
        all.addAll(multicastFirst ? lists(nodes) : multicasts);
        Set<String> devices = new HashSet<>();
        all.removeIf(medium -> {
            boolean again = !devices.add(medium.device());
            if (again) {
                notes.accept("a second medium on " + medium.device()
                        + " is ignored: a redundant path between the nodes needs its own network");
            }
            return again;
        });
        List<Medium.Multicast> instead =
                broadcasts.stream().filter(b -> devices.add(b.device())).toList();
        if (!broadcasts.isEmpty()) {
            explain(broadcasts.get(0), instead);
        }
        all.addAll(instead);
        return all;
    }

    /** One list of addresses; where there are more addresses than nodes, one for each device. */
    private List<Medium.Unicast> lists(int nodes) {
        Map<String, List<String>> byDevice = new LinkedHashMap<>();
        Optional<String> only =
                peers.values().stream().map(Peer::device).findFirst().filter(device -> peers.size() <= nodes);
        peers.forEach(
                (address, peer) -> byDevice.computeIfAbsent(only.orElse(peer.device()), device -> new ArrayList<>())
                        .add(address));
        List<Medium.Unicast> lists = new ArrayList<>();
        byDevice.forEach((device, addresses) -> {
            List<Integer> ports = addresses.stream()
                    .map(address -> peers.get(address).port())
                    .distinct()
                    .toList();
            if (ports.size() > 1) {
                problems.accept("the ucast lines follow different udpport lines " + ports + "; use one port for all");
            }
            lists.add(new Medium.Unicast(device, addresses, ports.get(0)));
        });
        return lists;
    }

    /** Broadcast is not supported, and has a stand-in on each device that no other medium uses. */
    private void explain(Medium.Multicast first, List<Medium.Multicast> instead) {
        String said = "bcast " + first.device() + " is ignored: broadcast is not supported; ";
        if (instead.isEmpty()) {
            notes.accept(broadcastAt + said + "the other medium is used");
            return;
        }
        Medium.Multicast one = instead.get(0);
        notes.accept(
                broadcastAt + said + "using 'mcast " + one.device() + " " + one.group() + " " + one.port()
                        + " 1 0'"
                        + String.join(
                                "",
                                instead.stream()
                                        .skip(1)
                                        .map(other -> ", and the same on " + other.device())
                                        .toList())
                        + " instead, which reaches the same nodes; another cluster on that network needs its own multicast group");
    }
}
