package org.systole.core.controller.forecast;

import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import org.systole.core.controller.planning.PlanMaker;
import org.systole.core.controller.planning.PolicyBrain;
import org.systole.core.model.View;
import org.systole.core.request.Answer;
import org.systole.core.request.Verb;
import org.systole.core.state.ClusterState;

/** Makes the forecasts for one state, one at a time, and remembers the latest. Thread-safe. */
public final class Forecaster {
    private static final int REMEMBERED = 16;

    private final ClusterState state;
    private final View view;
    private final long at;
    private final PlanMaker planner = new PlanMaker(new PolicyBrain());
    private final SequencedMap<Scenario, Forecast> results = new LinkedHashMap<>();

    /** Takes the cluster time in seconds since the epoch. */
    public Forecaster(ClusterState state, View view, long at) {
        this.state = state;
        this.view = view;
        this.at = at;
    }

    /** Whether its forecasts hold for this moment. */
    @SuppressWarnings("ReferenceEquality") // states are immutable, and comparing them is slow
    public boolean isFor(ClusterState now, View current, long seconds) {
        return now == state && current.equals(view) && seconds == at;
    }

    public synchronized Forecast of(Scenario scenario) {
        Scenario key = scenario.withoutUnchanged(state);
        Forecast result = results.remove(key);
        if (result == null) {
            result = new ForecastRun(state, view, at, planner).play(key);
        }
        results.putLast(key, result);
        if (results.size() > REMEMBERED) {
            results.pollFirstEntry();
        }
        return result;
    }

    /** The coordinator's refusal of the request. Requires quorum, and makes no plan. */
    public Optional<Answer.Refused> refusal(Verb request) {
        return new ForecastRun(state, view, at, planner).refusal(request);
    }
}
