package org.systole.core.command.service;

import java.lang.ref.SoftReference;
import java.time.Clock;
import java.util.List;
import java.util.SortedMap;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.systole.core.command.ClusterAccess;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.configuration.ConfigurationReview;
import org.systole.core.command.forecast.PlanForecast;
import org.systole.core.command.monitoring.AvailabilityCommand;
import org.systole.core.command.monitoring.Insights;
import org.systole.core.console.Insight;
import org.systole.core.console.PluginView;
import org.systole.core.controller.fencing.FencingReport;

/** Answers from the node's newest snapshot; made when the first bundle asks for it. */
@Component(service = Insight.class)
public final class NodeInsight implements Insight {
    /** An overview of the same snapshot is good for so long: only rules on the time of day can make it old. */
    private static final long FRESH_MILLIS = 60_000;

    private final ClusterAccess cluster;
    private final PlanForecast forecast;
    private final Clock clock;
    private final ConfigurationReview configuration;
    /** Of a large cluster it is large, and nobody may ask again. */
    private volatile SoftReference<Seen> seen = new SoftReference<>(null);

    private record Seen(Snapshot snapshot, Insights insights, Overview overview) {
        boolean shows(Snapshot now, long millis) {
            return snapshot == now && Math.abs(millis - overview.view().taken()) < FRESH_MILLIS;
        }
    }

    @Activate
    public NodeInsight(@Reference ClusterAccess cluster) {
        this(cluster, PlanForecast.withScheduler(cluster.clock()), Clock.systemDefaultZone());
    }

    NodeInsight(ClusterAccess cluster, PlanForecast forecast, Clock clock) {
        this.cluster = cluster;
        this.forecast = forecast;
        this.clock = clock;
        this.configuration = new ConfigurationReview(cluster);
    }

    private Seen now() {
        Snapshot snapshot = cluster.snapshot();
        long millis = clock.millis();
        Seen last = seen.get();
        if (last == null || !last.shows(snapshot, millis)) {
            Insights insights = new Insights(snapshot, forecast);
            last = new Seen(snapshot, insights, insights.overview(millis));
            seen = new SoftReference<>(last);
        }
        return last;
    }

    @Override
    public Overview overview() {
        return now().overview();
    }

    @Override
    public AutoCloseable onChange(Runnable listener) {
        return cluster.onChange(listener);
    }

    @Override
    public SortedMap<String, Cause> causes() {
        return now().insights().causes();
    }

    @Override
    public SortedMap<String, List<String>> ifLost(String node) {
        return cluster.snapshot().status().ifLost(node).destinations();
    }

    @Override
    public Story story(String resource) {
        return now().insights().story(resource);
    }

    @Override
    public Text configuration() {
        return configuration.text();
    }

    @Override
    public Review review(String since, String xml) {
        return configuration.review(since, xml);
    }

    @Override
    public Text rebase(String since, String xml) {
        return configuration.rebase(since, xml);
    }

    @Override
    public List<Change> changes() {
        return configuration.changes();
    }

    @Override
    public Outages outages() {
        long now = cluster.clock().millis();
        Snapshot snapshot = cluster.snapshot();
        return new Outages(snapshot.outages(), now, AvailabilityCommand.knownUntil(cluster, snapshot, now));
    }

    @Override
    public PluginView plugins() {
        return cluster.snapshot().plugins();
    }

    @Override
    public FencingReport fencing() {
        return cluster.snapshot().status().readiness().fencingReport();
    }
}
