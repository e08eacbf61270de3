package org.systole.core.state.outage;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.systole.api.agent.ResourceAgent;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.core.model.Position;
import org.systole.core.state.ClusterShutdown;
import org.systole.core.state.ClusterState;
import org.systole.core.state.DrillVerdict;
import org.systole.core.state.Entry;
import org.systole.core.state.EntryStamp;
import org.systole.core.state.FailureLog;
import org.systole.core.state.LogLevel;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.OutageContext;
import org.systole.core.state.OutageHistory;
import org.systole.core.state.OutageRecord;
import org.systole.core.state.ServiceOutages;
import org.systole.core.state.machine.RequestedRestarts;
import org.systole.core.state.outage.OutageRules.Change;
import org.systole.core.state.report.DrillConstraint;
import org.systole.core.state.report.LostCarriers;

/**
 * Updates the {@link OutageHistory} after each committed entry. It finds the services that the entry has affected, and
 * passes each to {@link OutageRules}. {@link EventRecorder} gets the same changes. Forecasts and dry runs apply entries
 * without it. See decision 0056.
 */
public final class OutageRecorder {
    static final int MAX_DELETED_SERVICES = 100;

    /** Smaller changes of the cluster time come from measuring the other nodes' clocks. */
    private static final long MIN_CLOCK_STEP_MILLIS = 250;

    /** A change of these attributes is a request, or the cluster's own bookkeeping. */
    private static final Pattern PLANNED_ATTRIBUTES =
            Pattern.compile("standby|maintenance|shutdown|#(?!health).*|(fail-count-|last-failure-|"
                    + NodeRecord.PRIVATE + "(?!dead-links)).*");

    private final ClusterState before;
    private final ClusterState after;
    private final Entry entry;
    private final EntryStamp stamp;
    private final SortedMap<String, List<Change>> affected = new TreeMap<>();
    private final SortedSet<String> reconfigured = new TreeSet<>();
    private final List<Change> changedInstances = new ArrayList<>();
    private OutageHistory history;
    private OutageContext context;

    private OutageRecorder(ClusterState before, ClusterState after, Entry entry, EntryStamp stamp) {
        this.before = before;
        this.after = after;
        this.entry = entry;
        this.stamp = stamp;
        this.history = before.outages();
        this.context = history.context().orElse(OutageContext.INITIAL);
    }

    /** Takes the states before and after {@code Applier} has applied the entry. */
    public static ClusterState record(
            ClusterState before, ClusterState after, Position position, Entry entry, EntryStamp stamp) {
        return after.withOutages(new OutageRecorder(before, after, entry, stamp).next(position));
    }

    private OutageHistory next(Position position) {
        stamp.monotonicMillis().ifPresent(monotonic -> followClock(position.term(), stamp.millis() - monotonic));
        if (!history.isRecording() || !after.resolvesLike(before)) {
            findReconfigured();
        }
        findChangedRecords();
        if (entry instanceof Entry.Results results && before.level() >= LogLevel.FAILURE_HISTORY) {
            recordFailures(results.node());
            recordRisks(position.index(), results);
        }
        if (loss().isPresent()) {
            history.services().stream()
                    .filter(service ->
                            service.openOutage().filter(OutageRecord::planned).isPresent())
                    .forEach(service -> affected.putIfAbsent(service.service(), new ArrayList<>()));
        }
        noteTriggers();
        SortedMap<String, Optional<ServiceOutages>> changes = new TreeMap<>();
        if (!affected.isEmpty()) {
            OutageRules rules = new OutageRules(new OutageCauses(after, entry, stamp, context), history.limit());
            affected.forEach((service, records) -> update(rules, service, records, changes));
        }
        recordDrills();
        return history.with(changes, Optional.of(context))
                .withEvents(EventRecorder.record(before, after, changedInstances, history.drills(), stamp.millis()));
    }

    /** A refused change is submitted again, and brings its verdict then. */
    private void recordDrills() {
        if (entry instanceof Entry.Configure && before.level() >= LogLevel.DRILL_VERDICTS) {
            SortedMap<String, DrillVerdict> drills = new TreeMap<>(history.drills());
            DrillVerdict.in(entry)
                    .filter(_ -> DrillConstraint.in(after.configuration()).isEmpty())
                    .ifPresent(verdict -> drills.put(verdict.getKey(), verdict.getValue()));
            drills.keySet()
                    .removeIf(service -> reconfigured.contains(service)
                            && ServiceDefinition.of(after, service).isEmpty());
            history = history.withDrills(drills);
        }
    }

    private void recordFailures(NodeId node) {
        after.node(node).failures().byResource().entrySet().stream()
                .filter(last -> last.getValue().call() > before.calls())
                .map(last -> FailureLog.Failure.of(node, last.getKey(), last.getValue()))
                .sorted(Comparator.comparingLong(FailureLog.Failure::call))
                .forEach(failure ->
                        history = history.withFailures(history.failures().with(failure)));
    }

    /** Also of a result that the state machine has dropped as outdated, because the damage remains. */
    private void recordRisks(long index, Entry.Results entry) {
        entry.results().stream()
                .filter(result -> result.reason().startsWith(ResourceAgent.Result.DATA_AT_RISK))
                .map(result -> FailureLog.Failure.of(index, entry, result))
                .forEach(risk ->
                        history = history.withFailures(history.failures().withRisk(risk)));
    }

    /** One term has one leader process, so its monotonic clock shows whether the cluster time has jumped. */
    private void followClock(long term, long offset) {
        long step = offset - context.clockOffset();
        if (term != context.term()) {
            context = context.withClock(term, offset);
        } else if (Math.abs(step) >= MIN_CLOCK_STEP_MILLIS) {
            SortedMap<String, Optional<ServiceOutages>> shifted = new TreeMap<>();
            for (ServiceOutages service : history.services()) {
                ServiceOutages next = service.afterClockStep(step, stamp.millis());
                if (!next.equals(service)) {
                    shifted.put(service.service(), Optional.of(next));
                }
            }
            history = history.with(shifted, history.context());
            context = context.afterClockStep(step);
        }
    }

    private void findReconfigured() {
        List<Element> was = section(before, "resources").children();
        List<Element> now = section(after, "resources").children();
        int head = 0;
        while (head < Math.min(was.size(), now.size()) && was.get(head).equals(now.get(head))) {
            head++;
        }
        int tail = 0;
        while (head + tail < Math.min(was.size(), now.size())
                && was.get(was.size() - 1 - tail).equals(now.get(now.size() - 1 - tail))) {
            tail++;
        }
        SortedMap<String, Element> old = new TreeMap<>();
        was.subList(head, was.size() - tail).forEach(element -> old.put(element.id(), element));
        List<Element> changed = new ArrayList<>(now.subList(head, now.size() - tail));
        changed.removeIf(element -> old.remove(element.id(), element));
        changed.addAll(old.values());
        changed.forEach(element -> reconfigured.add(element.id()));
        (affectsAllServices(changed) ? Stream.concat(was.stream(), now.stream()) : changed.stream())
                .map(Element::id)
                .filter(id -> !id.isBlank())
                .forEach(id -> affected.put(id, new ArrayList<>()));
        if (!changed.isEmpty()) {
            Stream.of(before, after)
                    .flatMap(state -> ServiceDefinition.composites(state).stream())
                    .forEach(id -> affected.put(id, new ArrayList<>()));
        }
    }

    private boolean affectsAllServices(List<Element> changed) {
        return !history.isRecording()
                || !(entry instanceof Entry.Configure) // a date rule
                || before.options().stopAll() != after.options().stopAll()
                || !section(before, "rsc_defaults").equals(section(after, "rsc_defaults"))
                || changed.stream().anyMatch(element -> element.name().equals("template"));
    }

    private static Element section(ClusterState state, String name) {
        return state.configuration().childOrEmpty(name);
    }

    @SuppressWarnings("ReferenceEquality") // an unchanged part of the state is the same object
    private void findChangedRecords() {
        if (entry instanceof Entry.FenceIntent intent) {
            NodeRecord target = after.node(intent.order().target());
            target.resources().keySet().stream()
                    .filter(id -> InstanceActivity.of(after, target, id) == InstanceActivity.UNREACHABLE)
                    .forEach(id -> add(change(target, target, id)));
        }
        if (before.nodes() == after.nodes()) {
            return;
        }
        after.nodes().forEach((name, now) -> {
            NodeRecord was = before.node(name);
            if (was != now || before.level() != after.level()) {
                SortedSet<ResourceId> ids = new TreeSet<>(now.changedSince(was));
                if (was.life() != now.life() || carriersDiffer(was, now)) {
                    ids.addAll(now.resources().keySet());
                }
                ids.stream()
                        .map(id -> change(was, now, id))
                        .filter(change -> change.from() != change.to())
                        .forEach(this::add);
            }
        });
    }

    private Change change(NodeRecord was, NodeRecord now, ResourceId id) {
        return new Change(was, now, id, InstanceActivity.of(before, was, id), InstanceActivity.of(after, now, id));
    }

    /** A report also begins to count when the level rises. */
    private boolean carriersDiffer(NodeRecord was, NodeRecord now) {
        String report = now.attributes().getOrDefault(LostCarriers.ATTRIBUTE, "");
        return !report.equals(was.attributes().getOrDefault(LostCarriers.ATTRIBUTE, ""))
                || (!report.isEmpty() && before.level() != after.level());
    }

    /** What has happened, if the entry shows the loss of a node that was online and not shutting down. */
    private Optional<String> loss() {
        if (entry instanceof Entry.Joined joined && before.level() >= LogLevel.REBOOT_IS_LOSS) {
            NodeRecord was = before.node(joined.node());
            // The nodes that shut down after the quorum has ended are still recorded as online.
            boolean rebooted = before.outages().context().orElse(context).shutdown() == ClusterShutdown.NONE
                    && was.online()
                    && !was.draining()
                    && after.node(joined.node()).isLiving(joined.incarnation())
                    && was.incarnation().filter(joined.incarnation()::sameBoot).isEmpty();
            return rebooted ? Optional.of(joined.node() + " has rebooted") : Optional.empty();
        }
        if (entry instanceof Entry.Lost lost && !lost.running()) {
            NodeRecord was = before.node(lost.node());
            return Optional.of(lost.node() + " " + lost.why())
                    .filter(any -> was.online()
                            && !was.draining()
                            && !after.node(lost.node()).online());
        }
        return Optional.empty();
    }

    private void add(Change change) {
        if (change.from() != change.to()) {
            changedInstances.add(change);
        }
        ServiceDefinition.servicesOf(after, change.resource())
                .forEach(service -> affected.computeIfAbsent(service, name -> new ArrayList<>())
                        .add(change));
    }

    /** Remembers what can explain the next stops. */
    private void noteTriggers() {
        if (before.version().equals(after.version())) {
            return; // the entry was refused
        }
        context = context.withShutdown(context.shutdown().after(entry, after));
        if (entry instanceof Entry.Configure
                || entry instanceof Entry.Joined
                || entry instanceof Entry.Ticket
                || RequestedRestarts.isRequest(entry)) {
            context = context.afterPlannedChange(stamp.millis());
        } else if (entry instanceof Entry.SetAttribute set) {
            noteAttribute(set);
        } else if (entry instanceof Entry.SetAttributes set) {
            set.all().forEach(this::noteAttribute);
        }
        affected.values().stream()
                .flatMap(List::stream)
                .filter(change -> change.to() == InstanceActivity.FAILED)
                .filter(change -> !InstanceActivity.isCheck(after, change.resource()))
                .map(change -> change.after().node())
                .distinct()
                .forEach(node -> context = context.withDisturbance(node, stamp.millis()));
    }

    private void noteAttribute(Entry.SetAttribute set) {
        NodeId node = set.node();
        boolean changed =
                !before.node(node).attributes().equals(after.node(node).attributes());
        if (changed && !PLANNED_ATTRIBUTES.matcher(set.name()).matches()) {
            context = context.withDisturbance(node, stamp.millis());
        }
    }

    private void update(
            OutageRules rules, String name, List<Change> records, SortedMap<String, Optional<ServiceOutages>> changes) {
        Optional<ServiceDefinition> definition = ServiceDefinition.of(after, name);
        Optional<ServiceOutages> was = history.service(name);
        Optional<ServiceOutages> now;
        if (was.isEmpty()) {
            now = definition
                    .flatMap(service -> service.runningOn(after))
                    .map(node -> ServiceOutages.firstSeen(name, stamp.millis()));
        } else if (definition.isPresent()) {
            ServiceOutages next = rules.next(was.get(), definition.get(), records, reconfigured.contains(name));
            now = Optional.of(loss().map(lost -> rules.afterLoss(next, lost)).orElse(next));
        } else {
            now = Optional.of(rules.deleted(was.get()))
                    .filter(kept -> !kept.closed().isEmpty());
        }
        if (!now.equals(was)) {
            changes.put(name, now);
        }
        context = context.withUnplanned(countsAsUnplanned(now) - countsAsUnplanned(was))
                .withDeleted(name, now.isPresent() && definition.isEmpty());
        if (context.deleted().size() > MAX_DELETED_SERVICES) {
            String oldest = context.deleted().get(0);
            changes.put(oldest, Optional.empty());
            context = context.withDeleted(oldest, false);
        }
    }

    private int countsAsUnplanned(Optional<ServiceOutages> service) {
        return (int) service.flatMap(ServiceOutages::current).map(ServiceOutages.Current::outage).stream()
                .filter(outage -> !outage.planned())
                .filter(outage -> outage.phases().getOrDefault(OutageRecord.Phase.DETECTED, -1L) >= context.plannedAt())
                .count();
    }
}
