package org.systole.core.transport;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.model.NodeId;
import org.systole.core.heartbeat.Detector.Loss;
import org.systole.core.settings.NodeSettings;

/** Remembers which networks are lost to whom, and logs each change once. */
public final class LostNetworks {
    private static final Logger log = LoggerFactory.getLogger(LostNetworks.class);

    private final NodeId self;
    private final List<String> names = new ArrayList<>();
    private volatile List<LostNetwork> now = List.of();
    private final Map<Integer, String> narrow = new ConcurrentSkipListMap<>();

    LostNetworks(NodeSettings settings) {
        this.self = settings.self();
        names.addAll(settings.networkNames());
    }

    /** The newest that is known. */
    List<LostNetwork> now() {
        return now;
    }

    /** Networks that do not pass what their devices say, a sentence each. */
    List<String> narrow() {
        return List.copyOf(narrow.values());
    }

    /** @param lost whose large packets do not come here, and how large they are */
    void sized(int network, SortedMap<NodeId, Integer> lost) {
        if (lost.isEmpty()) {
            if (narrow.remove(network) != null) {
                log.info("{} delivers large packets to {} again", names.get(network), self);
            }
            return;
        }
        String sentence = names.get(network) + " drops packets of " + Collections.max(lost.values()) + " bytes from "
                + lost.keySet().stream().map(NodeId::value).collect(Collectors.joining(", ")) + " to " + self
                + ", although the MTU of its devices allows them; using smaller packets. Configure its switches"
                + " for that size, or lower the MTU on all nodes: ip link set DEVICE mtu N";
        if (!sentence.equals(narrow.put(network, sentence))) {
            log.warn("SY-1103 {}", sentence);
        }
    }

    void judged(List<Loss> losses) {
        List<LostNetwork> next = new ArrayList<>();
        for (int network = 0; network < names.size(); network++) {
            TreeSet<NodeId> nodes = new TreeSet<>();
            for (Loss loss : losses) {
                if (loss.network() == network) {
                    nodes.add(loss.node());
                }
            }
            if (!nodes.isEmpty()) {
                boolean covered = nodes.stream()
                        .allMatch(node -> losses.stream()
                                        .filter(loss -> loss.node().equals(node))
                                        .count()
                                < names.size());
                next.add(new LostNetwork(self, names.get(network), network == 0, nodes, covered));
            }
        }
        List<LostNetwork> before = now;
        now = List.copyOf(next);
        logChanges(before, next);
    }

    /** Logs each network that is lost to other nodes than before, or has recovered. */
    public static void logChanges(List<LostNetwork> before, List<LostNetwork> next) {
        next.stream().filter(lost -> !before.contains(lost)).forEach(lost -> log.warn("SY-1104 {}", lost.sentence()));
        before.stream()
                .filter(lost -> next.stream().noneMatch(l -> l.name().equals(lost.name())))
                .forEach(lost -> log.info("{} connects {} with all members again", lost.name(), lost.self()));
    }
}
