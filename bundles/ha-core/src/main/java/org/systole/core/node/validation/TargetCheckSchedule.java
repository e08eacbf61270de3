package org.systole.core.node.validation;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.InstanceIds;
import org.systole.cib.view.resource.Bundle;
import org.systole.cib.view.resource.Definition;
import org.systole.cib.view.resource.Primitive;
import org.systole.cib.view.resource.Resource;
import org.systole.core.state.ClusterState;
import org.systole.core.state.NodeRecord;
import org.systole.core.state.operation.Known;
import org.systole.core.state.operation.ResourceRecord;
import org.systole.core.state.report.AllowedNodes;
import org.systole.core.state.report.TargetCheckRequest;
import org.systole.core.state.report.TargetChecks;
import org.systole.core.state.report.TargetReport;
import org.systole.core.state.report.TargetReport.Result;
import org.systole.core.state.report.TargetReport.Status;

/**
 * Which resources this node has to validate and when, and the report of the results. It has no clock and does no I/O;
 * times are those of a monotonic clock. Not thread-safe.
 */
final class TargetCheckSchedule {
    /** With the report, a fault is known within a minute. */
    private static final Duration INTERVAL = Duration.ofSeconds(45);

    /** The interval grows with the number of checks, so that the node makes one call in this time. */
    private static final Duration PER_CHECK = Duration.ofSeconds(5);

    /** Also the interval on the node that runs the resource. */
    private static final Duration LONGEST_INTERVAL = Duration.ofHours(1);

    /** A new or changed resource that is checked within this time costs no entry in the Raft log. */
    private static final Duration UNREPORTED = Duration.ofSeconds(3);

    private final NodeId self;
    private final SortedMap<ResourceId, Check> checks = new TreeMap<>();
    /** What an earlier process has published. It stays until each resource is checked again. */
    private Optional<TargetReport> inherited = Optional.empty();

    private String request = "";
    private String answered = "";
    private Set<ResourceId> unconfirmed = Set.of();

    /** This node in the last state; null before the first. */
    private NodeRecord previous;

    private Map<ResourceId, Configured> configured = new HashMap<>();

    /** The primitives that were active here in the last state. */
    private final Set<ResourceId> active = new HashSet<>();

    /** The dependencies without which each primitive has passed here. Only a new definition ends an entry. */
    private final Map<ResourceId, Set<ResourceId>> passedWithout = new HashMap<>();

    /** A power of two, which falls only when the checks change, so that it is rarely published. */
    private long maxAgeMinutes = 1;

    /** What became of one call. */
    enum Outcome {
        PASSED,
        FAILED,
        /** It was skipped, or it failed and a resource that is not active here may be the cause. */
        EXPLAINED
    }

    /** Most urgent first. */
    enum Cause {
        REQUEST,
        CHANGE,
        TIME
    }

    /**
     * All that a result depends on, apart from the machine.
     *
     * @param revealed the definition with the values of secrets
     * @param reference whether the resource runs here
     * @param permitted false if the agent must not be called, although another node waits for this result
     */
    private record Subject(Definition revealed, boolean reference, boolean permitted) {}

    /** All that decides about the check of a primitive, apart from its records and the results of other nodes. */
    private record Configured(
            Primitive primitive, boolean permitted, boolean allowed, SortedMap<String, String> revealed) {
        Definition definition() {
            return new Definition(primitive.agent(), revealed);
        }
    }

    /** The state of the check of one primitive. */
    static final class Check {
        private Primitive primitive;
        private Subject subject;
        private Cause cause = Cause.TIME;
        private Duration due = Duration.ZERO;
        private boolean knownToPass;
        private Optional<Result> result = Optional.empty();
        private boolean probed;

        /** When it was last checked, or last ran here. Empty until then, and after a change. */
        private Optional<Duration> verified = Optional.empty();

        /** From when the report is incomplete while it is neither. */
        private Duration reportedFrom = Duration.ZERO;

        boolean isFirst() {
            return verified.isEmpty();
        }

        Primitive primitive() {
            return primitive;
        }

        boolean isRequested() {
            return cause == Cause.REQUEST;
        }

        boolean isReference() {
            return subject.reference();
        }

        boolean hasFailed() {
            return has(Status.FAILED);
        }

        private boolean has(Status status) {
            return result.filter(last -> last.status() == status).isPresent();
        }
    }

    TargetCheckSchedule(NodeId self) {
        this.self = self;
    }

    /** Follows a new state. Only the checks that it concerns are derived again. */
    void update(ClusterState state, AllowedNodes allowed, Duration now) {
        NodeRecord node = state.node(self);
        boolean first = inherited.isEmpty();
        if (first) {
            inherited = Optional.of(TargetReport.decode(TargetChecks.published(node)));
            request = inherited.get().answered();
            answered = request;
        }
        TargetChecks cluster = new TargetChecks(state);
        unconfirmed = cluster.unconfirmed();
        // These also depend on other nodes.
        Set<ResourceId> compared = new HashSet<>(unconfirmed);
        checks.forEach((id, check) -> {
            if (check.isReference() || check.has(Status.UNCONFIRMED)) {
                compared.add(id);
            }
        });
        boolean available = !state.options().maintenance() && allowed.takesResources(node);
        Set<String> changedRecords = node.changedSince(previous == null ? node : previous).stream()
                .flatMap(id -> Stream.of(id.value(), InstanceIds.withoutNumber(id.value())))
                .collect(Collectors.toSet());
        previous = node;
        Map<ResourceId, Configured> before = configured;
        configured = HashMap.newHashMap(before.size());
        for (Primitive primitive : primitives(state)) {
            ResourceId id = primitive.id();
            Configured current = new Configured(
                    primitive,
                    available && TargetChecks.isChecked(primitive, node),
                    allowed.allows(primitive, node),
                    state.secrets().revealed(id, allowed.parameters(primitive, node)));
            configured.put(id, current);
            Configured earlier = before.remove(id);
            if (!current.equals(earlier) || changedRecords.contains(id.value()) || compared.contains(id)) {
                if (earlier != null && !earlier.definition().equals(current.definition())) {
                    passedWithout.remove(id);
                }
                update(current, node, cluster, first, now);
            }
        }
        before.keySet().forEach(active::remove);
        before.keySet().forEach(passedWithout::remove);
        before.keySet().forEach(this::remove);
        accept(TargetCheckRequest.of(node), state);
    }

    private void update(Configured current, NodeRecord node, TargetChecks cluster, boolean first, Duration now) {
        Primitive primitive = current.primitive();
        ResourceId id = primitive.id();
        boolean reference = unconfirmed.contains(id)
                && TargetChecks.runs(node, id)
                && cluster.referenceNode(id).equals(Optional.of(self));
        boolean idle = isIdle(node, id);
        if (reference || (current.permitted() && idle && current.allowed())) {
            Subject subject = new Subject(current.definition(), reference, current.permitted());
            Check check = follow(primitive, subject, first, now);
            check.probed |= TargetChecks.records(node, id)
                    .anyMatch(record -> !record.history().isEmpty());
            maxAgeMinutes = checks.put(id, check) == null ? 1 : maxAgeMinutes;
            if (!current.permitted()) {
                check.result = Optional.of(new Result(Status.REFERENCE_NOT_PASSED, ""));
                check.cause = Cause.TIME;
            } else if (check.has(Status.UNCONFIRMED)
                    && check.cause == Cause.TIME
                    && cluster.reference(id).equals(Optional.of(Status.REFERENCE_PASSED))) {
                check.knownToPass = true;
                check.result = check.result.map(last -> new Result(Status.FAILED, last.reason()));
                check.due = now.plus(INTERVAL);
            }
        } else {
            remove(id);
        }
        if (idle) {
            active.remove(id);
        } else if (TargetChecks.runs(node, id)) {
            active.add(id);
        }
    }

    private static List<Primitive> primitives(ClusterState state) {
        return state.view().resources().stream()
                .filter(resource -> !(resource instanceof Bundle))
                .flatMap(Resource::primitives)
                .toList();
    }

    private void remove(ResourceId id) {
        maxAgeMinutes = checks.remove(id) == null ? maxAgeMinutes : 1;
    }

    /** Whether some node has reported a failure that is not confirmed. */
    boolean hasComparisons() {
        return !unconfirmed.isEmpty();
    }

    /** Whether the resource is stopped here, or is only being probed. */
    private static boolean isIdle(NodeRecord node, ResourceId id) {
        return TargetChecks.records(node, id).allMatch(TargetCheckSchedule::isIdle);
    }

    private static boolean isIdle(ResourceRecord record) {
        return (record.certainlyInactive() || record.known() == Known.UNHEARD || record.known() == Known.UNKNOWN)
                && record.pending()
                        .filter(pending -> !pending.intent().isProbe())
                        .isEmpty();
    }

    private Check follow(Primitive primitive, Subject subject, boolean first, Duration now) {
        Check check = checks.get(primitive.id());
        if (check == null || check.isReference() != subject.reference()) {
            check = new Check();
            check.subject = subject;
            // What is there at the start must not delay the check of a later change.
            check.cause = first && !subject.reference() ? Cause.TIME : Cause.CHANGE;
            check.due = now;
            check.verified = Optional.of(now).filter(_ -> active.contains(primitive.id()));
            check.reportedFrom = first ? now : now.plus(UNREPORTED);
            if (first && !subject.reference()) {
                check.result = Optional.ofNullable(
                                inherited.orElseThrow().results().get(primitive.id()))
                        .filter(last -> last.status() == Status.FAILED || last.status() == Status.INCONCLUSIVE);
                check.knownToPass = check.has(Status.FAILED);
            }
        } else if (!check.subject.equals(subject)) {
            check.subject = subject;
            check.cause = check.isRequested() ? Cause.REQUEST : Cause.CHANGE;
            check.due = now;
            check.knownToPass = false;
            check.verified = Optional.empty();
            check.reportedFrom = now.plus(UNREPORTED);
        }
        check.primitive = primitive;
        return check;
    }

    private void accept(TargetCheckRequest latest, ClusterState state) {
        if (latest.id().equals(request)) {
            return;
        }
        request = latest.id();
        (latest.resources().isEmpty()
                        ? checks.values().stream()
                        : latest.resources().stream()
                                .flatMap(id -> state.view().resource(id).stream())
                                .flatMap(Resource::primitives)
                                .flatMap(primitive -> Stream.ofNullable(checks.get(primitive.id()))))
                .filter(check -> !request.isEmpty() && check.subject.permitted())
                .forEach(check -> check.cause = Cause.REQUEST);
    }

    /** The most urgent check that is due and can run. */
    Optional<Check> next(Duration now, Predicate<Check> canRun) {
        return checks.values().stream()
                .filter(check ->
                        check.subject.permitted() && (check.cause != Cause.TIME || check.due.compareTo(now) <= 0))
                .sorted(Comparator.<Check, Cause>comparing(check -> check.cause)
                        .thenComparing(check -> !check.isReference())
                        .thenComparing(check -> check.due))
                .filter(canRun)
                .findFirst();
    }

    /** The first time after this one at which a check is due, or the {@link #report} changes by itself. */
    Optional<Duration> nextDeadline(Duration now) {
        Duration tooOld = Duration.ofMinutes(maxAgeMinutes).plusMillis(1);
        return checks.values().stream()
                .<Duration>mapMulti((check, deadlines) -> {
                    deadlines.accept(check.due);
                    deadlines.accept(check.reportedFrom);
                    check.verified.ifPresent(time -> deadlines.accept(time.plus(tooOld)));
                })
                .filter(deadline -> deadline.compareTo(now) > 0)
                .min(Comparator.naturalOrder());
    }

    /** Whether it has passed here although this dependency was inactive. */
    boolean hasPassedWithout(Check check, ResourceId dependency) {
        return passedWithout.getOrDefault(check.primitive.id(), Set.of()).contains(dependency);
    }

    void passed(Check check, Set<ResourceId> inactiveDependencies) {
        passedWithout
                .computeIfAbsent(check.primitive.id(), _ -> new HashSet<>())
                .addAll(inactiveDependencies);
    }

    /** Takes the result of a check that {@link #next} has returned since the last {@link #update}. */
    void completed(Check check, Outcome outcome, String reason, Duration now) {
        check.knownToPass |= outcome == Outcome.PASSED;
        Optional<Result> result = result(check, outcome, reason);
        // A reason can contain a time or a process ID, which must not cause an entry in the Raft log each time.
        if (check.cause != Cause.TIME || !result.map(Result::status).equals(check.result.map(Result::status))) {
            check.result = result;
        }
        check.due = now.plus(interval(check));
        check.cause = Cause.TIME;
        check.verified = Optional.of(now);
    }

    /** The end of a failure is noticed soon, however many checks pass. */
    private Duration interval(Check check) {
        boolean failed = check.hasFailed();
        if (check.isReference()) {
            return LONGEST_INTERVAL;
        }
        long count = checks.values().stream()
                .filter(other -> other.hasFailed() || !failed)
                .count();
        return Duration.ofSeconds(
                Math.clamp(count * PER_CHECK.toSeconds(), INTERVAL.toSeconds(), LONGEST_INTERVAL.toSeconds()));
    }

    private static Optional<Result> result(Check check, Outcome outcome, String reason) {
        if (check.isReference()) {
            return Optional.of(
                    new Result(outcome == Outcome.PASSED ? Status.REFERENCE_PASSED : Status.REFERENCE_NOT_PASSED, ""));
        }
        return switch (outcome) {
            case PASSED -> Optional.empty();
            case FAILED -> Optional.of(new Result(check.knownToPass ? Status.FAILED : Status.UNCONFIRMED, reason));
            case EXPLAINED -> Optional.of(new Result(Status.INCONCLUSIVE, reason));
        };
    }

    /** What this node has to publish. */
    TargetReport report(Duration now) {
        if (checks.values().stream().noneMatch(Check::isRequested)) {
            answered = request;
        }
        SortedMap<ResourceId, Result> results = new TreeMap<>();
        checks.forEach((id, check) -> check.result.ifPresent(result -> results.put(id, result)));
        boolean complete = true;
        for (Check check : checks.values()) {
            boolean outstanding = !check.isReference() && (check.isFirst() || !check.probed);
            complete &= !outstanding || now.compareTo(check.reportedFrom) < 0;
            Duration age =
                    now.minus(check.verified.filter(_ -> check.result.isEmpty()).orElse(now));
            while (age.compareTo(Duration.ofMinutes(maxAgeMinutes)) > 0) {
                maxAgeMinutes *= 2;
            }
        }
        return new TargetReport(answered, results, complete, maxAgeMinutes);
    }
}
