package org.systole.core.node;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.systole.api.model.ResourceId;
import org.systole.core.node.ServiceNetworkCheck.Link;
import org.systole.core.node.ServiceNetworkCheck.State;
import org.systole.core.state.report.LostCarriers;

/** Tells a lost carrier from the renegotiation of a link. It has no clock. Not thread-safe. */
final class CarrierLosses {
    private final Map<ResourceId, Duration> absentSince = new HashMap<>();

    /**
     * Returns the devices, by address resource, that have had no carrier for {@link LostCarriers#DELAY}.
     *
     * @param published the losses that this node has reported, possibly before a restart of its process
     * @param time of a monotonic clock
     */
    SortedMap<ResourceId, String> update(Map<ResourceId, Link> links, Set<ResourceId> published, Duration time) {
        SortedMap<ResourceId, String> absent = new TreeMap<>();
        links.forEach((resource, link) -> {
            if (link.state() == State.NO_CARRIER) {
                absent.put(resource, link.device());
                absentSince.putIfAbsent(resource, time);
            }
        });
        absentSince.keySet().retainAll(absent.keySet());
        absent.keySet()
                .removeIf(resource -> !published.contains(resource)
                        && time.minus(absentSince.get(resource)).compareTo(LostCarriers.DELAY) < 0);
        return absent;
    }
}
