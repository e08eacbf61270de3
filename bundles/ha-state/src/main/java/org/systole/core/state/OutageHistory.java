package org.systole.core.state;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.systole.api.model.ResourceId;
import org.systole.core.model.EventJournal;

/**
 * The recorded outages of all services. Immutable. The services are spread over pages that successive states share, so
 * a change copies only its own page.
 */
public final class OutageHistory {
    /** The services share this many records, within the two limits for one service. */
    static final int RECORDS = 5000;

    public static final int MAX_PER_SERVICE = 100;
    static final int MIN_PER_SERVICE = 2;
    private static final int PAGES = 128;

    public static final OutageHistory NONE = new OutageHistory(
            Collections.nCopies(PAGES, Collections.emptySortedMap()),
            Optional.empty(),
            FailureLog.NONE,
            EventJournal.NONE,
            Collections.emptySortedMap());

    private final List<SortedMap<String, ServiceOutages>> pages;
    private final Optional<OutageContext> context;
    private final FailureLog failures;
    private final EventJournal events;
    private final SortedMap<String, DrillVerdict> drills;

    private OutageHistory(
            List<SortedMap<String, ServiceOutages>> pages,
            Optional<OutageContext> context,
            FailureLog failures,
            EventJournal events,
            SortedMap<String, DrillVerdict> drills) {
        this.drills = drills;
        this.events = events;
        this.failures = failures;
        this.pages = pages;
        this.context = context;
    }

    /** A history of these services. */
    public static OutageHistory from(List<ServiceOutages> services) {
        SortedMap<String, Optional<ServiceOutages>> all = new TreeMap<>();
        services.forEach(service -> all.put(service.service(), Optional.of(service)));
        return NONE.with(all, Optional.of(OutageContext.INITIAL));
    }

    /** Whether outages are being recorded. They are not before the first entry of a cluster at level 6. */
    public boolean isRecording() {
        return context.isPresent();
    }

    /** The services that have been seen running, by name; deleted ones too. */
    public List<ServiceOutages> services() {
        return pages.stream()
                .flatMap(page -> page.values().stream())
                .sorted(Comparator.comparing(ServiceOutages::service))
                .toList();
    }

    public Optional<ServiceOutages> service(String name) {
        return Optional.ofNullable(pages.get(pageOf(name)).get(name));
    }

    /** Whether the service is recorded, but no longer configured. */
    public boolean isDeleted(String name) {
        return context.filter(known -> known.deleted().contains(name)).isPresent();
    }

    /** One of {@code running}, {@code down}, {@code disabled} and {@code deleted}. */
    public String stateOf(ServiceOutages service) {
        if (isDeleted(service.service())) {
            return "deleted";
        }
        if (service.openOutage().isPresent()) {
            return "down";
        }
        return service.current()
                        .filter(open -> open.outage().isDisabledPeriod())
                        .isPresent()
                ? "disabled"
                : "running";
    }

    /** The outages of all services, ordered by their beginning. */
    public List<OutageRecord> all() {
        return pages.stream()
                .flatMap(page -> page.values().stream())
                .flatMap(service -> service.outages().stream())
                .sorted(Comparator.comparingLong(OutageRecord::began).thenComparing(OutageRecord::service))
                .toList();
    }

    /** The outages of one service, oldest first. Only the last one can be open. */
    public List<OutageRecord> of(String service) {
        return service(service).map(ServiceOutages::outages).orElse(List.of());
    }

    /** The newest outage of the service after which it ran again, however old it is. */
    public Optional<OutageRecord> lastRecovery(String service) {
        return service(service).flatMap(ServiceOutages::lastRecovery);
    }

    /** The services that were added, changed or removed; costs what has changed if one history follows the other. */
    @SuppressWarnings("ReferenceEquality") // an unchanged page is the same object
    public SortedSet<String> changedSince(OutageHistory before) {
        NavigableSet<String> changed = new TreeSet<>();
        for (int i = 0; i < PAGES && pages != before.pages; i++) {
            SortedMap<String, ServiceOutages> now = pages.get(i);
            SortedMap<String, ServiceOutages> was = before.pages.get(i);
            if (now != was) {
                now.keySet().stream()
                        .filter(name -> !now.get(name).equals(was.get(name)))
                        .forEach(changed::add);
                was.keySet().stream().filter(name -> !now.containsKey(name)).forEach(changed::add);
            }
        }
        return changed;
    }

    /** The failed operations, whether or not they have caused an outage. */
    public FailureLog failures() {
        return failures;
    }

    public OutageHistory withFailures(FailureLog next) {
        return next.equals(failures) ? this : new OutageHistory(pages, context, next, events, drills);
    }

    public EventJournal events() {
        return events;
    }

    public OutageHistory withEvents(EventJournal next) {
        return next.equals(events) ? this : new OutageHistory(pages, context, failures, next, drills);
    }

    /** The last verdict of each configured service that has had a drill. */
    public SortedMap<String, DrillVerdict> drills() {
        return drills;
    }

    public OutageHistory withDrills(SortedMap<String, DrillVerdict> next) {
        return next.equals(drills)
                ? this
                : new OutageHistory(
                        pages, context, failures, events, Collections.unmodifiableSortedMap(new TreeMap<>(next)));
    }

    /** For a reader who may see only the outages of some services, and the failures of some resources. */
    public OutageHistory restrictedTo(Predicate<String> visible, Predicate<ResourceId> visibleResource) {
        SortedMap<String, Optional<ServiceOutages>> hidden = new TreeMap<>();
        services().stream()
                .map(ServiceOutages::service)
                .filter(visible.negate())
                .forEach(name -> hidden.put(name, Optional.empty()));
        SortedMap<String, DrillVerdict> seen = new TreeMap<>(drills);
        seen.keySet().removeIf(visible.negate());
        return with(hidden, context)
                .withFailures(failures.only(failure -> visibleResource.test(failure.resource())))
                .withEvents(EventJournal.NONE)
                .withDrills(seen);
    }

    public Optional<OutageContext> context() {
        return context;
    }

    /** Only what readers need, which changes less often. */
    public OutageHistory withoutContext() {
        return new OutageHistory(
                pages,
                context.map(known ->
                        new OutageContext(-1, 0, 0, 0, new TreeMap<>(), known.deleted(), ClusterShutdown.NONE)),
                failures,
                events,
                drills);
    }

    /** How many closed records one service keeps. */
    public int limit() {
        int services = pages.stream().mapToInt(Map::size).sum();
        return Math.max(MIN_PER_SERVICE, Math.min(MAX_PER_SERVICE, RECORDS / Math.max(1, services)));
    }

    /** Replaces these services, and removes those that are empty. */
    public OutageHistory with(SortedMap<String, Optional<ServiceOutages>> changes, Optional<OutageContext> next) {
        if (changes.isEmpty()) {
            return next.equals(context) ? this : new OutageHistory(pages, next, failures, events, drills);
        }
        SortedMap<Integer, SortedMap<String, ServiceOutages>> copies = new TreeMap<>();
        changes.forEach((name, service) -> copies.computeIfAbsent(pageOf(name), i -> new TreeMap<>(pages.get(i)))
                .compute(name, (key, old) -> service.orElse(null)));
        List<SortedMap<String, ServiceOutages>> all = new ArrayList<>(pages);
        copies.forEach(all::set);
        return new OutageHistory(all, next, failures, events, drills);
    }

    /** No result depends on the page that a service is in. */
    private static int pageOf(String name) {
        return Math.floorMod(name.hashCode(), PAGES);
    }
}
