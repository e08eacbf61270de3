package org.systole.core.command.forecast;

import java.lang.ref.SoftReference;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.systole.cib.Element;
import org.systole.cib.change.CibChanges;
import org.systole.cib.report.UnreachableAddresses;
import org.systole.cib.view.Configuration;
import org.systole.cib.view.rule.RuleZone;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.ExitCode;
import org.systole.core.command.check.CausedFencings;
import org.systole.core.command.check.Outage;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.ResourceTree;
import org.systole.core.command.session.Session;
import org.systole.core.controller.FailoverReadiness;
import org.systole.core.controller.forecast.Forecast;
import org.systole.core.controller.forecast.Forecaster;
import org.systole.core.controller.forecast.Incident;
import org.systole.core.controller.forecast.Scenario;
import org.systole.core.request.Verb;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.Plan;
import org.systole.policy.Scheduler;
import org.systole.policy.SnapshotInput;
import org.systole.policy.reason.Explainer;

/** Gives commands the forecasts of a running cluster, or the scheduler's plan for a document. */
public final class PlanForecast implements Session.Forecast {
    private static final int MAX_DOCUMENT_PLANS = 4;

    private final Function<SnapshotInput, Plan> planner;
    private final Clock clock;

    /** One command asks several times about the same state. */
    private SoftReference<Forecaster> latest = new SoftReference<>(null);

    private final List<DocumentPlan> documentPlans = new ArrayList<>();

    private record DocumentPlan(Snapshot snapshot, Element cib, Plan plan) {}

    public PlanForecast(Function<SnapshotInput, Plan> planner, Clock clock) {
        this.planner = planner;
        this.clock = clock;
    }

    /** With the planner of the cluster itself. */
    public static PlanForecast withScheduler(Clock clock) {
        Scheduler scheduler = new Scheduler();
        return new PlanForecast(input -> scheduler.plan(ClusterSnapshot.of(input)), clock);
    }

    @Override
    public Forecast after(Snapshot now, Scenario scenario) {
        return now.live()
                .map(live -> forecaster(live).of(scenario.withUnregisteredWorkers(now.waits())))
                .orElseGet(() -> ofDocument(now, scenario));
    }

    private Forecast ofDocument(Snapshot now, Scenario scenario) {
        boolean needsCluster = scenario.incidents(Incident.Request.class)
                .map(Incident.Request::verb)
                .anyMatch(verb -> !(verb instanceof Verb.SetTransientAttribute || verb instanceof Verb.ChangeTicket));
        return Forecast.of(
                plan(now, StatusEdits.after(now.cib(), scenario)),
                now.quorate(),
                needsCluster ? List.of("only a running cluster can tell what this request causes") : List.of());
    }

    private synchronized Forecaster forecaster(FailoverReadiness live) {
        Forecaster forecaster = latest.get();
        if (forecaster == null || !forecaster.isFor(live.state(), live.view(), live.time())) {
            forecaster = new Forecaster(live.state(), live.view(), live.time());
            latest = new SoftReference<>(forecaster);
        }
        return forecaster;
    }

    @Override
    public Preview preview(Snapshot now, Verb verb) throws Refusal {
        RequestPreview request = RequestPreview.of(now.cib(), verb);
        String heading = "Dry run, nothing was changed.\n" + request.sentence() + "\n";
        if (request.scenario().isEmpty()) {
            return new Preview(heading, request.effect());
        }
        Forecast before = after(now, Scenario.NOTHING);
        Forecast after = after(now, request.scenario().get());
        // A fencing that the request makes unnecessary may never succeed, so its later steps are not due anyway.
        boolean releases = (verb instanceof Verb.ConfirmDown && now.live().isPresent())
                || !after.fenced().containsAll(before.fenced());
        ForecastText text = new ForecastText(before, after);
        List<String> unreachable = unreachable(now, before, after);
        return new Preview(
                heading
                        + text.of(releases)
                        + unreachable.stream().map(line -> line + "\n").collect(Collectors.joining()),
                Stream.of(request.effect().stream(), text.effect(releases), unreachable.stream())
                        .flatMap(Function.identity())
                        .toList());
    }

    @Override
    public List<String> unreachable(Snapshot now, Verb verb) throws Refusal {
        return now.unreachable().isEmpty()
                ? List.of()
                : after(now, verb)
                        .map(result -> unreachable(now, after(now, Scenario.NOTHING), result))
                        .orElse(List.of());
    }

    /** An address that would be stopped or unreachable anyway loses nothing. */
    private static List<String> unreachable(Snapshot now, Forecast before, Forecast after) {
        UnreachableAddresses addresses = now.unreachable();
        List<String> lines = new ArrayList<>();
        after.plan().placement().forEach((id, nodes) -> {
            List<String> reasons = nodes.stream()
                    .flatMap(node -> addresses.reason(id.value(), node.value()).stream())
                    .toList();
            if (!reasons.isEmpty()
                    && reasons.size() == nodes.size()
                    && before.plan().placement().getOrDefault(id, Collections.emptySortedSet()).stream()
                            .anyMatch(node ->
                                    addresses.reason(id.value(), node.value()).isEmpty())) {
                lines.add("Clients could not reach " + id + ": " + reasons.getFirst() + ".");
            }
        });
        return lines;
    }

    private Optional<Forecast> after(Snapshot now, Verb verb) throws Refusal {
        return RequestPreview.of(now.cib(), verb).scenario().map(scenario -> after(now, scenario));
    }

    @Override
    public boolean endsQuorum(Snapshot now, Verb verb) throws Refusal {
        return now.quorate()
                && after(now, verb).filter(result -> !result.quorate()).isPresent();
    }

    @Override
    public List<String> stopped(Snapshot now, Verb verb, Set<String> named) throws Refusal {
        Optional<Forecast> result = after(now, verb);
        if (result.isEmpty()) {
            return List.of();
        }
        if (!result.get().complete()) {
            throw new Refusal(
                    ExitCode.UNSAFE,
                    "Nothing was changed: --safe is set, and it is not known what this would stop. Check the"
                            + " output of --dry-run, and repeat the command without --safe.");
        }
        ResourceTree resources = new ResourceTree(now.cib());
        Plan plan = result.get().plan();
        List<Outage> outages = Outage.between(after(now, Scenario.NOTHING).plan(), plan);
        CompositeImpact composites = new CompositeImpact(Configuration.of(now.cib()));
        Stream<String> others = outages.stream()
                .filter(o -> !(o.moves() && named.contains(o.where())) && !composites.isOfCheck(o))
                .filter(o -> resources.path(o.primitive()).stream()
                        .flatMap(List::stream)
                        .noneMatch(r -> named.contains(r.id())))
                .map(Outage::toString);
        return Stream.concat(others, composites.stopped(outages, plan, named).stream())
                .toList();
    }

    @Override
    public CausedFencings fenced(Snapshot now, Verb verb) {
        // Judging a change of the configuration costs more than editing it, and mostly no node is in question.
        if (verb instanceof Verb.ChangeConfiguration request
                && !CausedFencings.arePossible(now, CibChanges.draft(now.cib(), request.request()))) {
            return CausedFencings.NONE;
        }
        try {
            return RequestPreview.of(now.cib(), verb)
                    .scenario()
                    .map(scenario -> CausedFencings.of(now, scenario, other -> after(now, other)))
                    .orElse(CausedFencings.NONE);
        } catch (Refusal _) {
            return CausedFencings.NONE; // the cluster refuses it too, and records that
        }
    }

    @Override
    public Plan plan(Snapshot now) {
        return plan(now, now.cib()).withAttainablePlacement();
    }

    /** A snapshot of a file is one moment, so each variant of its document is planned once. */
    @SuppressWarnings("ReferenceEquality") // an equal snapshot may be of a later moment
    private Plan plan(Snapshot now, Element cib) {
        if (now.live().isPresent()) {
            return planner.apply(input(now, cib));
        }
        synchronized (documentPlans) {
            documentPlans.removeIf(known -> known.snapshot() != now);
            for (DocumentPlan known : documentPlans) {
                if (known.cib().equals(cib)) {
                    return known.plan();
                }
            }
            documentPlans.add(new DocumentPlan(now, cib, planner.apply(input(now, cib))));
            if (documentPlans.size() > MAX_DOCUMENT_PLANS) {
                documentPlans.removeFirst();
            }
            return documentPlans.getLast().plan();
        }
    }

    @Override
    public Explainer why(Snapshot now, Runnable beforePlan) {
        return new Explainer(input(now, now.cib()), input -> {
            beforePlan.run();
            return planner.apply(input);
        });
    }

    private SnapshotInput input(Snapshot now, Element cib) {
        return new SnapshotInput(cib, now.quorate(), clock.instant(), RuleZone.of(clock.getZone()));
    }
}
