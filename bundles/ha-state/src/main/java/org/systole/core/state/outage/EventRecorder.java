package org.systole.core.state.outage;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.cib.view.resource.Primitive;
import org.systole.cib.view.resource.Resource;
import org.systole.core.model.EventJournal;
import org.systole.core.model.EventJournal.Event;
import org.systole.core.model.EventType;
import org.systole.core.state.ClusterState;
import org.systole.core.state.DrillVerdict;
import org.systole.core.state.Fencing;
import org.systole.core.state.Life;
import org.systole.core.state.LogLevel;
import org.systole.core.state.NodeAttributes;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.operation.Known;
import org.systole.core.state.operation.ResourceRecord;
import org.systole.core.state.outage.OutageRules.Change;

/**
 * Adds the events of one committed entry to the {@link EventJournal}. All nodes must count the same events, so a change
 * of these rules needs a new log level. See decision 0062.
 */
final class EventRecorder {
    private static final String MAINTENANCE = "maintenance";
    private static final String STANDBY = "standby";

    /** Whether a check has a result makes no difference to its role. */
    private static final List<InstanceActivity> STARTED = List.of(InstanceActivity.RUNNING, InstanceActivity.UNCHECKED);

    private final ClusterState before;
    private final ClusterState after;
    private final long millis;
    private final EventJournal journal;
    private final List<Event> added = new ArrayList<>();

    private EventRecorder(ClusterState before, ClusterState after, long millis) {
        this.before = before;
        this.after = after;
        this.millis = millis;
        EventJournal kept = before.outages().events();
        boolean shared = after.level() >= LogLevel.EVENT_JOURNAL;
        this.journal = kept.last() > 0 && kept.shared() == shared ? kept : EventJournal.beginningAt(millis, shared);
    }

    /** Returns the next journal. The changes are those of the entry's resources. */
    static EventJournal record(
            ClusterState before,
            ClusterState after,
            List<Change> changes,
            SortedMap<String, DrillVerdict> drills,
            long millis) {
        EventRecorder recorder = new EventRecorder(before, after, millis);
        if (before.seeded()) {
            recorder.cluster();
            recorder.fencing();
            recorder.nodes();
            recorder.management();
            changes.forEach(recorder::resource);
            recorder.drills(drills);
        }
        return recorder.journal.with(recorder.added);
    }

    private void add(EventType type, Object object, String message) {
        added.add(new Event(millis, type, object.toString(), "", message + "."));
    }

    private void add(EventType type, Change change, String message) {
        String id = change.resource().value();
        added.add(new Event(millis, type, id, change.after().node().value(), id + " " + message + "."));
    }

    private void drills(SortedMap<String, DrillVerdict> drills) {
        SortedMap<String, DrillVerdict> known = before.outages().drills();
        if (!drills.equals(known)) {
            drills.forEach((service, verdict) -> {
                if (!verdict.equals(known.get(service))) {
                    EventType type = verdict.passed() ? EventType.DRILL_PASSED : EventType.DRILL_FAILED;
                    added.add(new Event(millis, type, service, "", verdict.sentence(service)));
                }
            });
        }
    }

    private void cluster() {
        if (before.coordinatorTerm() != after.coordinatorTerm()) {
            after.coordinator()
                    .ifPresent(
                            node -> add(EventType.CLUSTER_COORDINATOR_CHANGED, node, node + " is now the coordinator"));
        }
        if (before.version().epoch() != after.version().epoch()
                || before.version().adminEpoch() != after.version().adminEpoch()) {
            String[] change = (after.lastChange() + "\t\t").split("\t", 3);
            String by = (change[0] + " " + change[1]).strip();
            add(
                    EventType.CONFIG_CHANGED,
                    "",
                    "The configuration was changed to version "
                            + after.version().adminEpoch() + "."
                            + after.version().epoch() + (by.isEmpty() ? "" : " by " + by));
        }
        if (!after.resolvesLike(before)
                && before.options().maintenance() != after.options().maintenance()) {
            add(
                    EventType.CLUSTER_MAINTENANCE_CHANGED,
                    "",
                    "Maintenance mode is " + (after.options().maintenance() ? "on" : "off"));
        }
    }

    @SuppressWarnings("ReferenceEquality") // an unchanged part of the state is the same object
    private void fencing() {
        if (before.fencing() == after.fencing()) {
            return;
        }
        Stream.concat(
                        after.fencingHistory().stream().filter(ended -> isNew(ended, before.fencingHistory().stream())),
                        after.fencings().values().stream()
                                .filter(pending -> isNew(pending, before.fencings().values().stream())))
                .forEach(this::attempt);
    }

    private static boolean isNew(Fencing attempt, Stream<Fencing> known) {
        return known.noneMatch(
                other -> other.id().equals(attempt.id()) && other.target().equals(attempt.target()));
    }

    private void attempt(Fencing attempt) {
        String what = attempt.how() + " of " + attempt.target() + ": ";
        String reason = attempt.reason().isEmpty() ? "" : ", " + attempt.reason();
        switch (attempt.outcome()) {
            case PENDING -> add(EventType.FENCING_STARTED, attempt.target(), what + "pending" + reason);
            case CONFIRMED -> add(EventType.FENCING_CONFIRMED, attempt.target(), what + "confirmed" + reason);
            case FAILED -> add(EventType.FENCING_FAILED, attempt.target(), what + "failed" + reason);
            case UNKNOWN -> add(EventType.FENCING_FAILED, attempt.target(), what + "unknown" + reason);
            case OVERTAKEN -> {
                // What has settled the matter is an event itself.
            }
        }
    }

    @SuppressWarnings("ReferenceEquality") // an unchanged part of the state is the same object
    private void nodes() {
        boolean reconfigured = !after.resolvesLike(before);
        if (!reconfigured && before.nodes() == after.nodes()) {
            return;
        }
        boolean all = reconfigured
                && (before.options().maintenance() != after.options().maintenance()
                        || !before.view().nodes().equals(after.view().nodes()));
        after.nodes().forEach((name, now) -> {
            NodeRecord was = before.node(name);
            if (all || (was != now && mayDiffer(was, now))) {
                node(was, now);
            }
        });
    }

    private static boolean mayDiffer(NodeRecord was, NodeRecord now) {
        return was.life() != now.life()
                || !was.incarnation().equals(now.incarnation())
                || Stream.of(STANDBY, MAINTENANCE)
                        .anyMatch(name -> !was.attributes()
                                .getOrDefault(name, "")
                                .equals(now.attributes().getOrDefault(name, "")));
    }

    private void node(NodeRecord was, NodeRecord now) {
        NodeId name = now.node();
        String from = describe(before, was);
        String to = describe(after, now);
        boolean gone = isMember(before, was) && !isMember(after, now);
        if (was.online() && now.online() && !was.incarnation().equals(now.incarnation())) {
            if (!isSameBoot(was, now)) {
                add(was.draining() ? EventType.NODE_LEFT : EventType.NODE_LOST, name, name + " has rebooted");
            }
            add(EventType.NODE_ONLINE, name, name + " has joined again, and is " + to);
        } else if (!from.equals(to)) {
            EventType left = now.drained() ? EventType.NODE_LEFT : EventType.NODE_LOST;
            EventType other = now.online() && !was.online() ? EventType.NODE_ONLINE : EventType.NODE_CHANGED;
            add(gone ? left : other, name, name + " changed from " + from + " to " + to);
        } else if (gone) {
            add(EventType.NODE_LOST, name, name + " is still missing at the end of maintenance mode");
        }
    }

    private static boolean isSameBoot(NodeRecord was, NodeRecord now) {
        return was.incarnation()
                .flatMap(old -> now.incarnation().filter(old::sameBoot))
                .isPresent();
    }

    /** A node may be restarted during maintenance, so it is lost only if it is still missing afterwards. */
    private static boolean isMember(ClusterState state, NodeRecord node) {
        return node.online() || (node.life() == Life.UNCLEAN && state.options().maintenance());
    }

    private static String describe(ClusterState state, NodeRecord node) {
        return switch (node.life()) {
            case UNSEEN, DOWN -> "OFFLINE";
            case UNCLEAN -> "UNCLEAN";
            case ONLINE -> {
                if (NodeAttributes.isTrue(state, node.node(), MAINTENANCE)) {
                    yield MAINTENANCE;
                }
                yield NodeAttributes.isStandby(state, node.node()) ? STANDBY : "online";
            }
        };
    }

    private void management() {
        if (after.resolvesLike(before)) {
            return;
        }
        after.view().resources().stream().flatMap(Resource::primitives).forEach(now -> {
            if (before.view()
                    .primitive(now.id())
                    .filter(was -> isManaged(was) != isManaged(now))
                    .isPresent()) {
                String id = now.id().value();
                add(EventType.RESOURCE_CHANGED, id, id + (isManaged(now) ? " is managed again" : " is unmanaged"));
            }
        });
    }

    private static boolean isManaged(Primitive resource) {
        return resource.managed() && !resource.maintenance();
    }

    private void resource(Change change) {
        String on = " on " + change.after().node();
        switch (change.to()) {
            case RUNNING, UNCHECKED, PROMOTED -> running(change);
            case INACTIVE -> stopped(change);
            case FAILED -> add(EventType.RESOURCE_FAILED, change, "failed" + on);
            case NO_CARRIER -> add(EventType.RESOURCE_CHANGED, change, "is Unreachable" + on);
            case UNREACHABLE -> add(EventType.RESOURCE_CHANGED, change, "is in an unknown state" + on);
            case STARTING, PROMOTING, DEMOTING, STOPPING, UNKNOWN -> {
                // The result of the operation is the event.
            }
        }
    }

    private void running(Change change) {
        if (STARTED.contains(change.from()) && STARTED.contains(change.to())) {
            return;
        }
        if (recordOf(change.after(), change)
                .filter(now -> now.known() == Known.ARRIVING)
                .isPresent()) {
            return; // a live migration is a move once its source has stopped
        }
        String role = change.to() == InstanceActivity.PROMOTED ? "Promoted" : "Started";
        String text = "is " + (change.from() == InstanceActivity.DEMOTING ? "Unpromoted" : role) + " on "
                + change.after().node();
        if (change.from() != InstanceActivity.INACTIVE && change.from() != InstanceActivity.STARTING) {
            add(EventType.RESOURCE_CHANGED, change, text);
            return;
        }
        Optional<String> origin = origin(change);
        add(EventType.RESOURCE_STARTED, change, text);
        origin.ifPresent(node -> add(
                EventType.RESOURCE_MOVED,
                change,
                "moved from " + node + " to " + change.after().node()));
    }

    /** The other node on which the resource has stopped last, unless it has instances on several. */
    private Optional<String> origin(Change change) {
        return journal.events().reversed().stream()
                .filter(event ->
                        event.type() == EventType.RESOURCE_STOPPED || event.type() == EventType.RESOURCE_STARTED)
                .filter(event -> event.object().equals(change.resource().value()))
                .findFirst()
                .filter(event -> event.type() == EventType.RESOURCE_STOPPED)
                .map(Event::node)
                .filter(node -> !node.equals(change.after().node().value()))
                .filter(node -> activeInstances(change) == 1);
    }

    private long activeInstances(Change change) {
        return after.nodesWithRecordOf(change.resource()).stream()
                .filter(node -> InstanceActivity.of(after, node, change.resource()) != InstanceActivity.INACTIVE)
                .count();
    }

    private void stopped(Change change) {
        NodeRecord was = change.before();
        NodeRecord now = change.after();
        if (!was.incarnation().equals(now.incarnation()) && isSameBoot(was, now)) {
            return; // only the node's process is new, and it will probe
        }
        Optional<NodeId> target = recordOf(was, change)
                .filter(record -> record.known() == Known.SENT)
                .flatMap(record -> record.sentTo(change.resource()))
                .filter(node -> InstanceActivity.of(after, after.node(node), change.resource())
                        .serves(false));
        if (target.isPresent()) {
            add(EventType.RESOURCE_MOVED, change, "moved from " + was.node() + " to " + target.get());
        } else {
            add(EventType.RESOURCE_STOPPED, change, "stopped on " + was.node());
        }
    }

    private static Optional<ResourceRecord> recordOf(NodeRecord node, Change change) {
        return Optional.ofNullable(node.resources().get(change.resource()));
    }
}
