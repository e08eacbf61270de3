package org.systole.core.state.codec;

import static org.systole.core.state.StoredXml.need;
import static org.systole.core.state.StoredXml.number;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.core.state.ClusterShutdown;
import org.systole.core.state.DrillVerdict;
import org.systole.core.state.FailureLog;
import org.systole.core.state.OutageContext;
import org.systole.core.state.OutageHistory;
import org.systole.core.state.OutageRecord;
import org.systole.core.state.OutageRecord.Phase;
import org.systole.core.state.OutageTotals;
import org.systole.core.state.ServiceOutages;
import org.systole.core.state.ServiceOutages.Current;
import org.systole.core.state.ServiceOutages.Dropped;
import org.systole.core.state.StoredXml;
import org.systole.core.state.operation.OperationRecord;

/** Writes an {@link OutageHistory} as its differences from another one: for a snapshot, from the empty history. */
final class OutageCodec {
    private static final String ROOT = "outages";

    private OutageCodec() {}

    /** Nothing if both are alike. */
    static Stream<Element> write(OutageHistory history, OutageHistory base) {
        List<Element> children = new ArrayList<>();
        for (String name : history.changedSince(base)) {
            children.add(
                    history.service(name).map(OutageCodec::write).orElseGet(() -> StoredXml.of("removed", "id", name)));
        }
        children.addAll(write(history.failures(), base.failures()));
        EventCodec.write(history.events(), base.events()).ifPresent(children::add);
        if (!history.drills().equals(base.drills())) {
            children.add(write(history.drills()));
        }
        if (children.isEmpty() && history.context().equals(base.context())) {
            return Stream.empty();
        }
        history.context().map(OutageCodec::write).ifPresent(children::add);
        return Stream.of(Element.of(ROOT).withChildren(children));
    }

    /** Takes the parent of what {@link #write} has returned. */
    static OutageHistory read(Element parent, OutageHistory base) {
        return parent.child(ROOT)
                .map(root -> {
                    SortedMap<String, Optional<ServiceOutages>> changes = new TreeMap<>();
                    root.children("removed").forEach(e -> changes.put(e.id(), Optional.empty()));
                    root.children("service").forEach(e -> changes.put(e.id(), Optional.of(service(e))));
                    return base.with(changes, root.child("context").map(OutageCodec::context))
                            .withFailures(failures(root, base.failures()))
                            .withEvents(EventCodec.read(root, base.events()))
                            .withDrills(root.child("drills")
                                    .map(OutageCodec::drills)
                                    .orElse(base.drills()));
                })
                .orElse(base);
    }

    private static Element write(SortedMap<String, DrillVerdict> drills) {
        List<Element> all = new ArrayList<>();
        drills.forEach((service, verdict) -> all.add(StoredXml.of("drill", "id", service, "at", verdict.at())
                .with("passed", String.valueOf(verdict.passed()))
                .with("fence", String.valueOf(verdict.fence()))
                .with("reason", verdict.reason())));
        return Element.of("drills").withChildren(all);
    }

    private static SortedMap<String, DrillVerdict> drills(Element all) {
        SortedMap<String, DrillVerdict> drills = new TreeMap<>();
        all.children("drill")
                .forEach(e -> drills.put(
                        e.id(),
                        new DrillVerdict(
                                Boolean.parseBoolean(need(e, "passed")),
                                number(e, "at"),
                                need(e, "reason"),
                                Boolean.parseBoolean(need(e, "fence")))));
        return drills;
    }

    private static List<Element> write(FailureLog log, FailureLog base) {
        if (log.equals(base)) {
            return List.of();
        }
        return Stream.concat(write("failure", log.all(), base.all()), write("risk", log.risks(), base.risks()))
                .toList();
    }

    private static Stream<Element> write(String name, List<FailureLog.Failure> list, List<FailureLog.Failure> base) {
        Set<FailureLog.Failure> now = Set.copyOf(list);
        Set<FailureLog.Failure> was = Set.copyOf(base);
        return Stream.concat(
                base.stream()
                        .filter(failure -> !now.contains(failure))
                        .map(failure ->
                                StoredXml.of("dropped-" + name, "call", failure.call(), "of", failure.resource())),
                list.stream().filter(failure -> !was.contains(failure)).map(failure -> write(name, failure)));
    }

    private static FailureLog failures(Element root, FailureLog base) {
        return new FailureLog(failures("failure", root, base.all()), failures("risk", root, base.risks()));
    }

    private static List<FailureLog.Failure> failures(String name, Element root, List<FailureLog.Failure> base) {
        Set<String> dropped = root.children("dropped-" + name)
                .map(e -> number(e, "call") + " " + need(e, "of"))
                .collect(Collectors.toCollection(TreeSet::new));
        return Stream.concat(
                        base.stream().filter(failure -> !dropped.contains(failure.call() + " " + failure.resource())),
                        root.children(name).map(OutageCodec::failure))
                .toList();
    }

    private static Element write(String name, FailureLog.Failure failure) {
        return StoredXml.of(name, "call", failure.call(), "at", failure.at(), "node", failure.node())
                .with("resource", failure.resource().value())
                .with("operation", failure.operation())
                .with("status", failure.status().name())
                .with("rc", String.valueOf(failure.rc()))
                .with("took", String.valueOf(failure.tookMillis()))
                .with("reason", failure.reason());
    }

    private static FailureLog.Failure failure(Element e) {
        return new FailureLog.Failure(
                number(e, "call"),
                number(e, "at"),
                StoredXml.node(e, "node"),
                new ResourceId(need(e, "resource")),
                need(e, "operation"),
                OperationRecord.Ended.valueOf(need(e, "status")),
                (int) number(e, "rc"),
                number(e, "took"),
                need(e, "reason"));
    }

    private static Element write(OutageContext context) {
        return StoredXml.of(
                        "context",
                        "term",
                        context.term(),
                        "clock",
                        context.clockOffset(),
                        "planned",
                        context.plannedAt())
                .with("unplanned", String.valueOf(context.unplanned()))
                .with("shutdown", context.shutdown().name())
                .withChildren(Stream.concat(
                                context.disturbed().entrySet().stream()
                                        .map(node -> StoredXml.of(
                                                "disturbed", "node", node.getKey(), "at", node.getValue())),
                                context.deleted().stream().map(name -> StoredXml.of("deleted", "id", name)))
                        .toList());
    }

    private static OutageContext context(Element e) {
        SortedMap<NodeId, Long> disturbed = new TreeMap<>();
        e.children("disturbed").forEach(node -> disturbed.put(StoredXml.node(node, "node"), number(node, "at")));
        return new OutageContext(
                number(e, "term"),
                number(e, "clock"),
                number(e, "planned"),
                (int) number(e, "unplanned"),
                disturbed,
                e.children("deleted").map(Element::id).toList(),
                ClusterShutdown.valueOf(e.attribute("shutdown", ClusterShutdown.NONE.name())));
    }

    private static Element write(ServiceOutages service) {
        List<Element> children = new ArrayList<>();
        Dropped dropped = service.dropped();
        if (!dropped.equals(Dropped.NONE)) {
            Element sum = StoredXml.of("dropped", "until", dropped.until(), "disabled", dropped.disabledMillis())
                    .and(write("unplanned", dropped.unplanned()))
                    .and(write("planned", dropped.planned()));
            children.add(dropped.lastRecovery()
                    .map(last -> sum.and(write("outage", last)))
                    .orElse(sum));
        }
        service.closed().forEach(record -> children.add(write("outage", record)));
        service.current()
                .ifPresent(open -> children.add(write("open", open.outage())
                        .with("status", open.status().name())));
        return StoredXml.of("service", "id", service.service(), "since", service.since())
                .withChildren(children);
    }

    private static ServiceOutages service(Element e) {
        return new ServiceOutages(
                e.id(),
                number(e, "since"),
                e.child("dropped")
                        .map(sum -> new Dropped(
                                number(sum, "until"),
                                totals(sum.childOrEmpty("unplanned")),
                                totals(sum.childOrEmpty("planned")),
                                number(sum, "disabled"),
                                sum.child("outage").map(last -> record(e.id(), last))))
                        .orElse(Dropped.NONE),
                e.children("outage").map(closed -> record(e.id(), closed)).toList(),
                e.child("open")
                        .map(open -> new Current(
                                record(e.id(), open), ServiceOutages.Status.valueOf(need(open, "status")))));
    }

    private static Element write(String name, OutageTotals totals) {
        return StoredXml.of(
                name, "count", totals.count(), "millis", totals.millis(), "longest", totals.longestMillis());
    }

    private static OutageTotals totals(Element e) {
        return new OutageTotals(number(e, "count"), number(e, "millis"), number(e, "longest"));
    }

    private static Element write(String name, OutageRecord record) {
        Element element = StoredXml.of(
                        name, "cause", record.cause(), "began", record.began(), "outcome", record.outcome())
                .with("ended", String.valueOf(record.ended()))
                .with("node", record.node())
                .with("target", record.target());
        element = record.drill() ? element.with("drill", "true") : element;
        element = record.detail().isEmpty() ? element : element.with("detail", record.detail());
        for (var phase : record.phases().entrySet()) {
            element = element.with(phase.getKey().label(), String.valueOf(phase.getValue()));
        }
        return element;
    }

    private static OutageRecord record(String service, Element e) {
        SortedMap<Phase, Long> phases = new TreeMap<>();
        for (Phase phase : Phase.values()) {
            e.attribute(phase.label()).ifPresent(at -> phases.put(phase, Long.parseLong(at)));
        }
        return new OutageRecord(
                service,
                OutageRecord.Cause.valueOf(need(e, "cause")),
                e.attribute("drill").isPresent(),
                need(e, "node"),
                need(e, "target"),
                e.attribute("detail", ""),
                number(e, "began"),
                phases,
                OutageRecord.Outcome.valueOf(need(e, "outcome")),
                number(e, "ended"));
    }
}
