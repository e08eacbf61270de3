package org.systole.core.state.machine;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.state.Brake;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Demand;
import org.systole.core.state.DeviceReport;
import org.systole.core.state.DeviceReports;
import org.systole.core.state.Fencing;
import org.systole.core.state.FencingRecords;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.operation.ResourceRecord;

/**
 * Sets the time of a state back that a wrong clock had driven ahead. What was written down since then stands in the
 * future: it is moved back by as much, so that it stays as old as it is, and never later than the time that counts.
 */
final class TimeSetBack {
    private static final String LAST_FAILURE = "last-failure-";

    private final long ahead;
    private final long now;

    private TimeSetBack(long before, long now) {
        this.ahead = before - now;
        this.now = now;
    }

    /** The state at this time; as it is if its time is not later. */
    static ClusterState to(ClusterState state, long now) {
        if (state.time() <= now) {
            return state;
        }
        TimeSetBack back = new TimeSetBack(state.time(), now);
        return state.mapNodes(back::node)
                .withFencing(back.fencing(state.fencing()))
                .withGraceEnds(Math.max(0, state.graceEnds() - back.ahead))
                .withTime(now);
    }

    private long stamp(long at) {
        return at <= now ? at : Math.min(now, at - ahead);
    }

    private NodeRecord node(NodeRecord node) {
        TreeMap<ResourceId, ResourceRecord> resources = new TreeMap<>();
        node.resources().forEach((id, r) -> resources.put(id, record(r)));
        TreeMap<String, String> attributes = new TreeMap<>(node.attributes());
        attributes.entrySet().stream().filter(TimeSetBack::isTime).forEach(a -> a.setValue(stamp(a.getValue())));
        return node.withResources(resources)
                .withAttributes(attributes)
                .withFailures(node.failures().map(line -> line.endedAt(stamp(line.at()))));
    }

    private ResourceRecord record(ResourceRecord record) {
        return record.mapHistory(line -> line.endedAt(stamp(line.at()))).locked(stamp(record.lockedSince()));
    }

    private static boolean isTime(Map.Entry<String, String> attribute) {
        String name = attribute.getKey();
        return (name.startsWith(LAST_FAILURE) || name.equals(NodeRecord.SHUTDOWN) || name.equals(NodeRecord.UNFENCED))
                && attribute.getValue().matches("\\d{1,18}");
    }

    private String stamp(String seconds) {
        return String.valueOf(stamp(Long.parseLong(seconds)));
    }

    private FencingRecords fencing(FencingRecords f) {
        TreeMap<NodeId, Demand> demands = new TreeMap<>(f.demands());
        demands.replaceAll((node, d) -> d.since(stamp(d.since())));
        List<Fencing> history = f.history().stream()
                .map(a -> new Fencing(
                        a.id(), a.order().decidedAt(stamp(a.at())), a.outcome(), a.said(), stamp(a.ended())))
                .toList();
        return new FencingRecords(demands, f.pending(), history, brake(f.brake()), reports(f.reports()));
    }

    private Brake brake(Brake brake) {
        Brake.Release released = brake.released();
        return new Brake(
                brake.cuts().stream()
                        .map(c -> new Brake.Cut(c.node(), stamp(c.at())))
                        .toList(),
                new Brake.Release(released.who(), released.reason(), stamp(released.at())));
    }

    private DeviceReports reports(DeviceReports reports) {
        List<DeviceReport> all = reports.all().stream()
                .map(r -> new DeviceReport(
                        r.device(), r.node(), r.digest(), r.ok(), r.nodes(), r.said(), stamp(r.at()), r.readAsOff()))
                .toList();
        return new DeviceReports(all, stamp(reports.asked()));
    }
}
