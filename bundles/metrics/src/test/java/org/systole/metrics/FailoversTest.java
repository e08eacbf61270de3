package org.systole.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.systole.core.state.OutageHistory;
import org.systole.core.state.OutageRecord;
import org.systole.core.state.OutageRecord.Cause;
import org.systole.core.state.OutageRecord.Outcome;
import org.systole.core.state.OutageRecord.Phase;
import org.systole.core.state.ServiceOutages;

class FailoversTest {
    private final Failovers failovers = new Failovers(5000);

    /** It began at 10 s, and its node was down at 13 s. It is open if it ended at 0. */
    private static OutageRecord outage(String service, Cause cause, long ended) {
        return new OutageRecord(
                service,
                cause,
                false,
                "node2",
                "node1",
                "node2 is no longer in view",
                10_000,
                new TreeMap<>(Map.of(Phase.FENCED, 13_000L)),
                ended == 0 ? Outcome.OPEN : Outcome.RECOVERED,
                ended);
    }

    static ServiceOutages service(String name, OutageRecord... records) {
        Optional<ServiceOutages.Current> open = Stream.of(records)
                .filter(OutageRecord::isOpen)
                .map(record -> new ServiceOutages.Current(record, ServiceOutages.Status.CONFIRMED))
                .findFirst();
        List<OutageRecord> closed =
                Stream.of(records).filter(record -> !record.isOpen()).toList();
        return new ServiceOutages(name, 0, ServiceOutages.Dropped.NONE, closed, open);
    }

    private static OutageHistory history(OutageRecord... records) {
        return OutageHistory.from(Stream.of(records)
                .map(record -> service(record.service(), record))
                .toList());
    }

    /** By cause and phase: how many, and their seconds together. */
    private static Map<String, String> timed(Failovers of) {
        Map<String, String> all = new TreeMap<>();
        for (HistogramDataPointSnapshot point : ((HistogramSnapshot) of.family()).getDataPoints()) {
            if (point.getCount() > 0) {
                all.put(
                        point.getLabels().get("cause") + " " + point.getLabels().get("phase"),
                        point.getCount() + " in " + point.getSum());
            }
        }
        return all;
    }

    @Test
    void countsTheLossOfANodeOnceWhenAllItsServicesRun() {
        OutageRecord web = outage("web", Cause.NODE_LOST, 14_000);
        failovers.see(history(web, outage("mail", Cause.NODE_LOST, 0)));
        assertThat(timed(failovers)).isEmpty();

        failovers.see(history(web, outage("mail", Cause.NODE_LOST, 14_500)));
        failovers.see(history(web, outage("mail", Cause.NODE_LOST, 14_500), outage("db", Cause.MOVE, 15_000)));

        assertThat(timed(failovers))
                .isEqualTo(Map.of("node fence", "1 in 3.0", "node start", "1 in 1.5", "node total", "1 in 4.5"));
    }

    @Test
    void countsAFailureUnlessItEndedBeforeTheProcessStarted() {
        Failovers restarted = new Failovers(20_000);

        failovers.see(history(outage("web", Cause.FAILURE, 14_000)));
        restarted.see(history(outage("web", Cause.FAILURE, 14_000)));

        assertThat(timed(failovers)).isEqualTo(Map.of("resource total", "1 in 4.0"));
        assertThat(timed(restarted)).isEmpty();
    }

    @Test
    void reportsTheEndedOutagesOfEachServiceAndTheOpenOne() {
        FakeCluster cluster = new FakeCluster()
                .group("web", "node1")
                .recorded(OutageHistory.from(List.of(service(
                        "web",
                        outage("web", Cause.FAILURE, 14_000),
                        outage("web", Cause.MOVE, 13_500),
                        outage("web", Cause.NODE_LOST, 0)))));
        Watch watch = new Watch(cluster, Clock.systemUTC());
        watch.refresh();

        String text = new String(watch.scrape(Sheet.Format.PROMETHEUS, false), StandardCharsets.UTF_8);

        assertThat(new Scraped(200, "", text).series())
                .containsEntry("systole_service_outages_total{planned=\"false\",service=\"web\"}", 1.0)
                .containsEntry("systole_service_downtime_seconds_total{planned=\"false\",service=\"web\"}", 4.0)
                .containsEntry("systole_service_downtime_seconds_total{planned=\"true\",service=\"web\"}", 3.5)
                .containsEntry("systole_service_down_since_seconds{service=\"web\"}", 10.0);
    }
}
