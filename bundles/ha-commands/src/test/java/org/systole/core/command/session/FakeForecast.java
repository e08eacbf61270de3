package org.systole.core.command.session;

import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.check.CausedFencings;
import org.systole.core.controller.forecast.Forecast;
import org.systole.core.controller.forecast.Scenario;
import org.systole.core.request.Verb;
import org.systole.policy.Plan;
import org.systole.policy.SnapshotInput;
import org.systole.policy.reason.Explainer;

/** Says that it would, and plans nothing. */
public final class FakeForecast implements Session.Forecast {
    @Override
    public Preview preview(Snapshot now, Verb verb) {
        return new Preview("it would\n", List.of());
    }

    @Override
    public List<String> stopped(Snapshot now, Verb verb, Set<String> named) {
        return List.of();
    }

    @Override
    public List<String> unreachable(Snapshot now, Verb verb) {
        return List.of();
    }

    @Override
    public boolean endsQuorum(Snapshot now, Verb verb) {
        return false;
    }

    @Override
    public CausedFencings fenced(Snapshot now, Verb verb) {
        return CausedFencings.NONE;
    }

    @Override
    public Forecast after(Snapshot now, Scenario scenario) {
        return Forecast.of(plan(now), true, List.of());
    }

    @Override
    public Plan plan(Snapshot now) {
        return new Plan(List.of(), new TreeMap<>(), List.of(), List.of());
    }

    @Override
    public Explainer why(Snapshot now, Runnable beforePlan) {
        return new Explainer(new SnapshotInput(now.cib(), true, FakeCluster.NOW), _ -> plan(now));
    }
}
