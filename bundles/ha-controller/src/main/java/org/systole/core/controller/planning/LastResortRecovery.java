package org.systole.core.controller.planning;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.core.controller.event.Effect;
import org.systole.core.controller.event.Event;
import org.systole.core.controller.event.Knowledge;
import org.systole.core.controller.event.PlanRequest;
import org.systole.core.controller.planning.RetryForecasts.Attempt;
import org.systole.core.model.Problem;
import org.systole.core.model.ProblemCode;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Unusual;
import org.systole.policy.Plan;

/**
 * Clears the failures of a wanted service that can run nowhere because of them, with a growing delay. The scheduler
 * then probes and starts it as after an operator's cleanup. See decision 0051.
 */
public final class LastResortRecovery {
    private static final long FIRST_DELAY_SECONDS = 10;
    private static final long LONGEST_DELAY_SECONDS = 300;

    /** Before an attempt that moves running resources. It quadruples without a limit, because each is an outage. */
    private static final long FIRST_MOVE_DELAY_SECONDS = 30;

    /** After a service has had a node for this long, the delay of its next outage begins anew. */
    private static final long RECOVERED_SECONDS = 20;

    /** For how long the moves are remembered. A start that fails can take minutes. */
    private static final long REMEMBERED_SECONDS = 3600;

    private static final int MAX_DOUBLINGS = 20;

    private final Knowledge known;
    private final SortedMap<ResourceId, Outage> outages = new TreeMap<>();
    private SortedMap<ResourceId, BannedService> services = new TreeMap<>();
    private ClusterState servicesIn;
    private Optional<RetryForecasts> forecasts = Optional.empty();
    private long number;
    private long lastSeconds;

    private record Scheduled(Attempt attempt, long dueSeconds) {}

    /** The attempts for one service. */
    private static final class Outage {
        private final SortedSet<ResourceId> down = new TreeSet<>();
        private final SortedMap<NodeId, Integer> attempts = new TreeMap<>();
        private final SortedMap<NodeId, Long> lastAttempt = new TreeMap<>();
        private int moves;
        private long lastMove;
        private long lastDown;
        private BannedService evaluated;
        private Optional<Scheduled> next = Optional.empty();

        private long due(Attempt attempt, long now) {
            FailureBan last = BannedService.latest(attempt.bans());
            long since = Math.max(Math.min(last.failedAt(), now), lastAttempt.getOrDefault(last.node(), 0L));
            int doublings = Math.min(MAX_DOUBLINGS, attempts.getOrDefault(last.node(), 0));
            long due = since + Math.min(LONGEST_DELAY_SECONDS, FIRST_DELAY_SECONDS << doublings);
            long move = Math.max(
                    since + FIRST_MOVE_DELAY_SECONDS,
                    lastMove + (FIRST_MOVE_DELAY_SECONDS << Math.min(MAX_DOUBLINGS, 2 * moves)));
            return Math.max(now, attempt.interrupts() ? Math.max(due, move) : due);
        }
    }

    public LastResortRecovery(Knowledge known) {
        this.known = known;
    }

    /** Takes the coordinator's newest plan, and the state for which it was made. */
    public void planned(Plan plan, ClusterState state) {
        SortedMap<ResourceId, BannedService> before = services;
        services = BannedService.of(plan, state);
        servicesIn = state;
        outages.forEach((id, outage) -> {
            if (before.containsKey(id)) {
                outage.lastDown = known.at();
            } else if (known.at() - outage.lastDown > RECOVERED_SECONDS) {
                outage.attempts.clear();
            }
            if (outage.evaluated != null && !outage.evaluated.equals(services.get(id))) {
                outage.evaluated = null;
                outage.next = Optional.empty();
            }
        });
        evaluate();
    }

    /** The instances for which the plan has no node because of failures, and which the cluster will retry. */
    public static List<ResourceId> retried(Plan plan, ClusterState state) {
        return BannedService.of(plan, state).values().stream()
                .filter(BannedService::retried)
                .flatMap(service -> service.down().stream())
                .toList();
    }

    /** Takes the plan of a {@link PlanRequest.Manner#FORECAST}. */
    public void forecast(Event.Planned event) {
        if (forecasts.isPresent() && event.request().number() == number) {
            forecasts.get().planned(event.plan());
            ask();
        }
    }

    private void evaluate() {
        if (forecasts.isEmpty()) {
            SortedMap<ResourceId, BannedService> open = new TreeMap<>(services);
            open.keySet().removeIf(id -> outages.containsKey(id) && outages.get(id).evaluated != null);
            if (!open.isEmpty()) {
                forecasts = Optional.of(new RetryForecasts(servicesIn, open));
                ask();
            }
        }
    }

    private void ask() {
        RetryForecasts current = forecasts.orElseThrow();
        Optional<ClusterState> assumed = current.next();
        if (assumed.isPresent()) {
            number = known.nextPlanNumber();
            known.effect(new Effect.MakePlan(
                    new PlanRequest(number, PlanRequest.Manner.FORECAST, assumed.get(), known.present(), known.at())));
            return;
        }
        forecasts = Optional.empty();
        current.services().forEach((id, service) -> {
            if (service.equals(services.get(id))) {
                schedule(id, service, current.attempts(id));
            }
        });
        evaluate();
    }

    private void schedule(ResourceId id, BannedService service, List<Attempt> attempts) {
        Outage outage = outages.computeIfAbsent(id, first -> new Outage());
        // Another resource has gone down, and its cause may be brief.
        if (outage.down.addAll(service.down())) {
            outage.attempts.clear();
        }
        long now = known.at();
        outage.evaluated = service;
        outage.next = attempts.stream()
                .map(attempt -> new Scheduled(attempt, outage.due(attempt, now)))
                .min(Comparator.comparingLong(Scheduled::dueSeconds)
                        .thenComparing(scheduled -> scheduled.attempt().interrupts()));
    }

    public void decide() {
        if (outages.isEmpty()) {
            return;
        }
        long now = known.at();
        if (now < lastSeconds) {
            outages.clear(); // the cluster time was set back
            evaluate();
        }
        lastSeconds = now;
        outages.entrySet()
                .removeIf(entry ->
                        !services.containsKey(entry.getKey()) && now - entry.getValue().lastDown > REMEMBERED_SECONDS);
        for (Outage outage : outages.values()) {
            if (isStarting(outage)) {
                outage.lastDown = now;
            }
            outage.next
                    .filter(next -> now >= next.dueSeconds() && outage.evaluated.retried())
                    .filter(next -> servicesIn.resolvesLike(known.state) && !known.inMaintenance())
                    .filter(next -> outage.evaluated.bans().stream().allMatch(ban -> ban.isCurrent(known.state)))
                    .ifPresent(next -> begin(outage, next.attempt(), now));
        }
    }

    /** A start that fails after its timeout is no recovery. */
    private boolean isStarting(Outage outage) {
        return known.state.nodes().values().stream()
                .flatMap(node -> node.resources(Unusual.STARTING, known.state.facts()).keySet().stream())
                .anyMatch(id -> outage.down.stream()
                        .anyMatch(down ->
                                BannedService.historyId(down, known.state).equals(id)));
    }

    private void begin(Outage outage, Attempt attempt, long now) {
        outage.next = Optional.empty();
        for (NodeId node : nodes(attempt)) {
            outage.attempts.merge(node, 1, Integer::sum);
            outage.lastAttempt.put(node, now);
        }
        if (attempt.interrupts()) {
            outage.moves++;
            outage.lastMove = now;
        }
        known.info("SY-1027 retrying " + attempt.resource() + " on " + names(attempt)
                + ", because it can run nowhere else; "
                + BannedService.latest(attempt.bans()).describe());
        for (FailureBan ban : attempt.bans()) {
            known.submit(ban.clearing(known.state, now), result -> {
                if (result.how() != Event.Submission.How.ACCEPTED) {
                    outage.evaluated = null;
                    outage.next = Optional.empty();
                    evaluate();
                }
            });
        }
    }

    private static List<NodeId> nodes(Attempt attempt) {
        return attempt.bans().stream().map(FailureBan::node).distinct().sorted().toList();
    }

    private static String names(Attempt attempt) {
        return String.join(", ", nodes(attempt).stream().map(NodeId::value).toList());
    }

    public List<Problem> problems() {
        List<Problem> problems = new ArrayList<>();
        outages.values().forEach(outage -> outage.next.ifPresent(next -> problems.add(problem(outage, next))));
        return problems;
    }

    private static Problem problem(Outage outage, Scheduled next) {
        ResourceId resource = next.attempt().resource();
        FailureBan last = BannedService.latest(outage.evaluated.bans());
        String cause = resource + " can run nowhere because of earlier failures; last, " + last.describe();
        String cleanUp = "systole resource cleanup "
                + BannedService.latest(next.attempt().bans()).resource();
        return outage.evaluated.retried()
                ? ProblemCode.RESOURCE_BANNED
                        .of(
                                resource,
                                cause + ". The next attempt is at " + Instant.ofEpochSecond(next.dueSeconds()) + " on "
                                        + names(next.attempt()))
                        .withRemedy("Fix the cause. To retry at once, run: " + cleanUp)
                : ProblemCode.RESOURCE_BANNED
                        .of(resource, cause)
                        .withRemedy("Fix the cause, and run: " + cleanUp + ". To have the cluster retry by itself, run:"
                                + " systole property set " + BannedService.OPTION + "=true");
    }
}
