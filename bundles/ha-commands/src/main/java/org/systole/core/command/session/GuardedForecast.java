package org.systole.core.command.session;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.systole.cib.Element;
import org.systole.cib.verify.Secrets;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.ExitCode;
import org.systole.core.command.access.GuardedCluster;
import org.systole.core.command.check.CausedFencings;
import org.systole.core.controller.forecast.Forecast;
import org.systole.core.controller.forecast.Scenario;
import org.systole.core.request.Answer;
import org.systole.core.request.Verb;
import org.systole.policy.Plan;
import org.systole.policy.reason.Explainer;

/**
 * Forecasts for somebody who is not shown everything. They are made of the whole document, as a secret that is only
 * covered would look like one that has changed; who may read only a part of it gets none.
 */
final class GuardedForecast implements Session.Forecast {
    private final Session.Forecast forecast;
    private final GuardedCluster cluster;

    GuardedForecast(Session.Forecast forecast, GuardedCluster cluster) {
        this.forecast = forecast;
        this.cluster = cluster;
    }

    private Verb permitted(Verb verb) throws Refusal {
        Verb meant = cluster.meant(verb);
        Answer.Refused no = cluster.refusal(meant).orElse(null);
        if (no != null) {
            throw new Refusal(ExitCode.of(no.code()).orElse(ExitCode.ERROR), no.sentence());
        }
        return meant;
    }

    @Override
    public Preview preview(Snapshot now, Verb verb) throws Refusal {
        return forecast.preview(cluster.whole(), permitted(verb));
    }

    @Override
    public List<String> stopped(Snapshot now, Verb verb, Set<String> named) throws Refusal {
        return forecast.stopped(cluster.whole(), permitted(verb), named);
    }

    @Override
    public List<String> unreachable(Snapshot now, Verb verb) throws Refusal {
        return forecast.unreachable(cluster.whole(), permitted(verb));
    }

    @Override
    public boolean endsQuorum(Snapshot now, Verb verb) throws Refusal {
        return forecast.endsQuorum(cluster.whole(), permitted(verb));
    }

    /** A caller who may cause a fencing is asked, even if that caller may see no plan. */
    @Override
    public CausedFencings fenced(Snapshot now, Verb verb) {
        Verb meant = cluster.meant(verb);
        return cluster.refusal(meant).isPresent()
                ? CausedFencings.NONE
                : forecast.fenced(cluster.unrestricted(), meant);
    }

    @Override
    public Forecast after(Snapshot now, Scenario scenario) {
        Snapshot whole = cluster.whole();
        Optional<Element> configuration = scenario.configuration()
                .map(masked -> Secrets.restored(whole.cib(), whole.cib().replacing(masked))
                        .childOrEmpty("configuration"));
        return forecast.after(whole, new Scenario(configuration, scenario.secrets(), scenario.incidents()));
    }

    @Override
    public Plan plan(Snapshot now) {
        return forecast.plan(cluster.whole());
    }

    @Override
    public Explainer why(Snapshot now, Runnable beforePlan) {
        return forecast.why(cluster.whole(), beforePlan);
    }
}
