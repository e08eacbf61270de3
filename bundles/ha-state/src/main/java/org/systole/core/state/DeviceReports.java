package org.systole.core.state;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;

/**
 * The newest report of each node on each device.
 *
 * @param all by device, then node
 * @param asked cluster time in seconds when an operator last wanted all looked at; 0 for never
 */
public record DeviceReports(List<DeviceReport> all, long asked) {
    private static final Comparator<DeviceReport> ORDER =
            Comparator.comparing(DeviceReport::device).thenComparing(DeviceReport::node);

    /** Nobody has looked. */
    public static final DeviceReports NONE = new DeviceReports(List.of(), 0);

    public DeviceReports {
        all = all.stream().sorted(ORDER).toList();
    }

    /** The same with each instead of its node's last on the device; without those on devices that are gone. */
    public DeviceReports with(List<DeviceReport> reports, Predicate<String> configured) {
        if (reports.isEmpty()) {
            return this;
        }
        SortedMap<DeviceReport, DeviceReport> newest = new TreeMap<>(ORDER);
        Stream.concat(all.stream(), reports.stream()).forEach(report -> newest.put(report, report));
        return new DeviceReports(
                newest.values().stream()
                        .filter(r -> configured.test(r.device()))
                        .toList(),
                asked);
    }

    public DeviceReports asked(long at) {
        return new DeviceReports(all, at);
    }

    /** What a node found at a device with these parameters. */
    public Optional<DeviceReport> of(String device, String digest, NodeId node) {
        return on(device, digest).stream().filter(r -> r.node().equals(node)).findFirst();
    }

    /** The nodes that good reports on the device name. */
    public SortedSet<NodeId> listed(String device, String digest) {
        SortedSet<NodeId> nodes = new TreeSet<>();
        on(device, digest).stream().filter(DeviceReport::ok).forEach(r -> nodes.addAll(r.nodes()));
        return nodes;
    }

    /** What was found at a device with these parameters, by whomever. */
    public List<DeviceReport> on(String device, String digest) {
        List<DeviceReport> found = new ArrayList<>();
        for (int i = firstIndex(device); i < all.size() && all.get(i).device().equals(device); i++) {
            // A worker with the workers' key gets no digests.
            if (all.get(i).digest().isEmpty() || all.get(i).digest().equals(digest)) {
                found.add(all.get(i));
            }
        }
        return found;
    }

    /** Where the reports on the device begin, or would be inserted. */
    private int firstIndex(String device) {
        int low = 0;
        int high = all.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (all.get(middle).device().compareTo(device) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
