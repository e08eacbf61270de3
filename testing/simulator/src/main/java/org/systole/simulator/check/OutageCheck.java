package org.systole.simulator.check;

import java.util.List;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.core.model.Position;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Entry;
import org.systole.core.state.EntryStamp;
import org.systole.core.state.OutageRecord;
import org.systole.core.state.outage.OutageRecorder;
import org.systole.simulator.cluster.Observation;

/** The recorded outages agree with the machines: a running service has no open one, and a move has a record. */
public final class OutageCheck implements Check {
    private final Facts facts;

    /** The committed state with the outages, which the simulated log does not record. */
    private ClusterState recorded = ClusterState.empty();

    /** Where the services ran when the episode began. */
    private SortedMap<String, NodeId> before = new TreeMap<>();

    private long began;

    public OutageCheck(Facts facts) {
        this.facts = facts;
        facts.cluster.log.listen(this::record);
    }

    /** As a node does after each entry. The clock is steady, so the position's term has no effect. */
    private void record(ClusterState was, Entry entry, ClusterState now) {
        if (!was.seeded()) {
            recorded = was;
            before.clear();
        }
        long millis = facts.cluster.agenda.now();
        recorded = OutageRecorder.record(
                recorded,
                now,
                new Position(1, facts.cluster.log.size()),
                entry,
                new EntryStamp(millis, OptionalLong.of(millis), 0));
    }

    @Override
    public void settled() {
        SortedMap<String, NodeId> now = new TreeMap<>();
        for (Resource service : facts.configured().tops()) {
            List<NodeId> places = facts.places(service, false);
            List<Resource> parts = service.parts(facts.configured());
            if (!parts.isEmpty()) {
                compareWithParts(service, parts);
            } else if (places.size() == 1
                    && !service.isCloned()
                    && facts.isMembershipSettled()
                    && !facts.isHeld(service)
                    && !isMarkedAsFailed(service)
                    && !awaitsFencing(service, places.get(0))) {
                now.put(service.id(), places.get(0));
                compare(service, places.get(0));
            }
        }
        before = now;
        began = facts.cluster.agenda.now();
    }

    /** An outage of a composite service needs a cause: a part that does not run, or a failure. */
    private void compareWithParts(Resource service, List<Resource> parts) {
        boolean sound = Stream.concat(parts.stream(), service.primitives().stream())
                .allMatch(primitive -> !facts.places(primitive.id(), false).isEmpty()
                        && !facts.isHeld(primitive.top())
                        && facts.failures.of(primitive).findAny().isEmpty());
        List<OutageRecord> outages = recorded.outages().of(service.id());
        if (sound && facts.isMembershipSettled() && outages.stream().anyMatch(OutageRecord::isOpen)) {
            facts.cluster.report("outage/open", "all parts of " + service.id() + " run, but it is down: " + outages);
        }
    }

    /** The failure that {@code systole resource fail} has recorded lasts if it is ignored, or waits for a fencing. */
    private boolean isMarkedAsFailed(Resource service) {
        return service.primitives().stream()
                .flatMap(primitive -> facts.failures.answeredWith(primitive, "ignore|fence"))
                .anyMatch(facts.failures::isMark);
    }

    /** Such a service counts as down while it waits for its node's fencing, which the circuit breaker can hold. */
    private boolean awaitsFencing(Resource service, NodeId node) {
        return service.primitives().stream()
                .flatMap(primitive -> Stream.concat(
                        facts.failures
                                .of(primitive)
                                .filter(failure -> failure.detail().equals("stop")),
                        facts.failures.answeredWith(primitive, "fence")))
                .anyMatch(failure -> failure.node().equals(node));
    }

    private void compare(Resource service, NodeId node) {
        List<OutageRecord> added = recorded.outages().of(service.id()).stream()
                .filter(outage -> outage.isOpen() || outage.ended() >= began)
                .toList();
        String runs = service.id() + " runs on " + node;
        if (added.stream().anyMatch(OutageRecord::isOpen)) {
            facts.cluster.report("outage/open", runs + ", but its outage is open: " + added);
        } else if (wasRestartedElsewhere(service, node)
                && (added.isEmpty() || !added.get(added.size() - 1).target().equals(node.value()))) {
            facts.cluster.report("outage/not-recorded", runs + " after a move, but the records are " + added);
        }
    }

    /** A live migration is no outage, and a service that was deleted in between is another service. */
    private boolean wasRestartedElsewhere(Resource service, NodeId node) {
        return !before.getOrDefault(service.id(), node).equals(node)
                && facts.episode()
                        .seen(Observation.Kind.MIGRATED)
                        .noneMatch(seen -> service.primitives().stream()
                                .anyMatch(primitive -> primitive.id().equals(seen.resource())))
                && facts.episode().configurations.stream()
                        .allMatch(configured -> configured.tops().stream()
                                .anyMatch(top -> top.id().equals(service.id())));
    }
}
