package org.systole.core.controller.membership;

import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.model.Incarnation;
import org.systole.core.model.Outsider;
import org.systole.core.state.NodeRecord;

/**
 * The boots of workers that report resources although the Raft log has another boot, or none. A reboot ends all
 * resources, so such a boot has been a member: it has outlived the log, or a copy of its machine has taken its place.
 */
final class UnrecordedBoots {
    private final Knowledge known;
    private final SortedMap<String, Report> reports = new TreeMap<>();

    private record Report(Outsider outsider, long last) {}

    UnrecordedBoots(Knowledge known) {
        this.known = known;
    }

    void heard(Outsider outsider) {
        reports.put(outsider.node() + " " + outsider.boot(), new Report(outsider, known.nowMillis));
    }

    void forget(long heardBefore) {
        reports.values().removeIf(report -> report.last() < heardBefore || isAccountedFor(report.outsider()));
    }

    private boolean isAccountedFor(Outsider outsider) {
        NodeRecord record = known.state.node(outsider.node());
        return record.isAwaited()
                || record.incarnation()
                        .filter(recorded -> recorded.boot().equals(outsider.boot()))
                        .isPresent();
    }

    /** Whether the candidate runs nothing, and would be the first to join while another boot runs resources. */
    boolean displaces(NodeId node, Incarnation candidate) {
        return known.state.node(node).incarnation().isEmpty()
                && !reports.containsKey(node + " " + candidate.boot())
                && all().anyMatch(outsider -> outsider.node().equals(node));
    }

    /** Those whose name another boot has taken. */
    Stream<Outsider> displaced() {
        return all().filter(outsider ->
                known.state.node(outsider.node()).incarnation().isPresent());
    }

    private Stream<Outsider> all() {
        return reports.values().stream().map(Report::outsider);
    }
}
