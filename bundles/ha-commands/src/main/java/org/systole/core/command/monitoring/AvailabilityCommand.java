package org.systole.core.command.monitoring;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.systole.cib.Element;
import org.systole.cib.report.Show;
import org.systole.core.command.ClusterAccess;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Columns;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.ResourceTree;
import org.systole.core.command.session.Session;
import org.systole.core.command.syntax.Common;
import org.systole.core.command.words.UsageError;
import org.systole.core.state.Availability;
import org.systole.core.state.OutageHistory;
import org.systole.core.state.OutageRecord;
import org.systole.core.state.OutageTotals;
import org.systole.core.state.ServiceOutages;
import org.systole.core.state.outage.OutageData;

/** {@code systole availability}: the sums of the recorded outages for each service. */
public final class AvailabilityCommand {
    private static final Pattern AGE = Pattern.compile("(\\d{1,6}) ?(s|m|min|h|d|w)");

    private final Session session;
    private final OutageHistory history;
    private final Show show;
    private final boolean quorate;

    /** The end of the period. */
    private final long now;

    public AvailabilityCommand(Session session) {
        this.session = session;
        Snapshot snapshot = session.snapshot();
        this.history = snapshot.outages();
        Show present = session.show();
        this.quorate = snapshot.quorate();
        this.now = knownUntil(session.cluster(), snapshot, present.now().toEpochMilli());
        this.show = new Show(Set.of(), Instant.ofEpochMilli(now), present.zone());
    }

    /** Up to which cluster time, in milliseconds, this node knows the outages. Nothing is recorded without quorum. */
    public static long knownUntil(ClusterAccess cluster, Snapshot snapshot, long now) {
        if (snapshot.quorate()) {
            return now;
        }
        long lastEntry = snapshot.live().map(live -> live.state().time() * 1000).orElse(0L);
        return Math.min(now, Math.max(lastEntry, cluster.quorumLostAt()));
    }

    public ExitCode run() throws Refusal, UsageError {
        Optional<String> since = session.words().value("since");
        long from = since.isPresent() ? since(since.get(), session.show()).toEpochMilli() : 0;
        if (!history.isRecording()) {
            throw new Refusal(
                    ExitCode.NOT_YET,
                    "No outages are recorded here. Recording begins when a running cluster has a coordinator;"
                            + " check: systole status");
        }
        Optional<String> named = session.words().operands().stream().skip(1).findFirst();
        List<ServiceOutages> services = named.isPresent()
                ? List.of(service(named.get()))
                : history.services().stream()
                        .filter(service -> !history.isDeleted(service.service())
                                || service.availability(from, now).wantedMillis() > 0)
                        .toList();
        Set<String> names = services.stream().map(ServiceOutages::service).collect(Collectors.toSet());
        List<OutageRecord> outages = history.all().stream()
                .filter(outage -> names.contains(outage.service()) && (outage.isOpen() || outage.ended() > from))
                .toList();
        session.data(
                "services",
                services.stream()
                        .map(service -> OutageData.of(history, service, from, now))
                        .toList());
        session.data(
                "outages",
                outages.stream().map(outage -> OutageData.of(outage, now)).toList());
        session.data("known_until_ms", now);
        if (!quorate) {
            session.warn("Warning: this node has no quorum, so nothing is known of the time since "
                    + show.time(now / 1000) + ". The figures end there.");
        }
        printTable(services, from);
        if (named.isPresent() && !outages.isEmpty()) {
            session.println("");
            outages.forEach(outage -> OutageText.lines(outage, show).forEach(session::println));
        }
        return ExitCode.OK;
    }

    /** An age such as {@code 30d}, or a time in the cluster's zone. */
    static Instant since(String text, Show show) throws UsageError {
        Matcher age = AGE.matcher(text.strip());
        if (age.matches()) {
            Duration unit = switch (age.group(2)) {
                case "s" -> Duration.ofSeconds(1);
                case "h" -> Duration.ofHours(1);
                case "d" -> Duration.ofDays(1);
                case "w" -> Duration.ofDays(7);
                default -> Duration.ofMinutes(1);
            };
            return show.now().minus(unit.multipliedBy(Long.parseLong(age.group(1))));
        }
        Instant time;
        try {
            time = Common.time("since", text, show.now(), show.zone());
        } catch (UsageError e) {
            throw new UsageError(e.getMessage() + ", or an age such as 12h or 30d");
        }
        if (time.isAfter(show.now())) {
            throw new UsageError("--since " + text + " is in the future; the cluster time is " + show.time(show.now()));
        }
        return time;
    }

    /** Accepts a member for its group or clone. */
    private ServiceOutages service(String name) throws Refusal {
        Optional<String> owner =
                session.cib().childOrEmpty("configuration").childOrEmpty("resources").children().stream()
                        .filter(top -> top.anyMatch(part -> part.id().equals(name)))
                        .map(Element::id)
                        .findFirst();
        Optional<ServiceOutages> found = owner.flatMap(history::service).or(() -> history.service(name));
        if (found.isPresent()) {
            return found.get();
        }
        String id = new ResourceTree(session.cib()).resource(name).id();
        throw new Refusal(
                ExitCode.NO_SUCH_OBJECT,
                "Nothing is recorded for " + id + ": it has not run yet, or is a fence device. systole why " + id
                        + " explains its state.");
    }

    private void printTable(List<ServiceOutages> services, long from) {
        if (services.isEmpty()) {
            session.println("No service has run yet.");
            return;
        }
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of(
                "SERVICE", "STATE", "AVAILABLE", "OUTAGES", "DOWN", "LONGEST", "PLANNED", "DOWN", "LONGEST", "SINCE"));
        boolean exact = true;
        for (ServiceOutages service : services) {
            Availability availability = service.availability(from, now);
            exact &= availability.exact();
            List<String> row = new ArrayList<>(List.of(
                    service.service(),
                    history.stateOf(service),
                    (availability.exact() ? "" : ">=") + percent(availability.ratio())));
            row.addAll(cells(availability.unplanned()));
            row.addAll(cells(availability.planned()));
            row.add(show.time(availability.from() / 1000));
            rows.add(row);
        }
        session.print(Columns.of(rows));
        if (!exact) {
            session.println("\n>= marks a lower bound: the period begins among old outages of which only the sums are"
                    + " kept, so all of those are counted.");
        }
    }

    private static List<String> cells(OutageTotals totals) {
        return totals.count() == 0
                ? List.of("0", "-", "-")
                : List.of(
                        String.valueOf(totals.count()),
                        OutageText.duration(totals.millis()),
                        OutageText.duration(totals.longestMillis()));
    }

    /** Rounded down, so that a service with an outage never shows 100%. */
    private static String percent(OptionalDouble ratio) {
        return ratio.isEmpty()
                ? "-"
                : BigDecimal.valueOf(ratio.getAsDouble()).movePointRight(2).setScale(3, RoundingMode.DOWN) + "%";
    }
}
