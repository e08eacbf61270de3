package org.systole.web.show;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.systole.core.console.Insight.Outages;
import org.systole.core.state.OutageHistory;
import org.systole.core.state.OutageRecord;
import org.systole.core.state.OutageRecord.Cause;
import org.systole.core.state.OutageRecord.Outcome;
import org.systole.core.state.OutageRecord.Phase;
import org.systole.core.state.ServiceOutages;

class OutagesJsonTest {
    private static final OutageRecord POWER_CUT = new OutageRecord(
            "web",
            Cause.NODE_LOST,
            false,
            "node3",
            "node2",
            "node3 is no longer in view",
            1000,
            new TreeMap<>(Map.of(Phase.DETECTED, 4000L, Phase.FENCED, 7000L)),
            Outcome.RECOVERED,
            8000);
    private static final OutageRecord FAILBACK = new OutageRecord(
            "web", Cause.MOVE, false, "node2", "node3", "", 42_000, new TreeMap<>(), Outcome.RECOVERED, 43_000);

    private final Outages outages = new Outages(
            OutageHistory.from(List.of(new ServiceOutages(
                    "web", 0, ServiceOutages.Dropped.NONE, List.of(POWER_CUT, FAILBACK), Optional.empty()))),
            3_620_000);

    @Test
    void aFailbackIsNoPartOfTheFailover() {
        String failover = "{\"node\":\"node3\",\"noticed\":1000,\"phases\":[{\"name\":\"noticed\",\"at\":1000},"
                + "{\"name\":\"decided\",\"at\":4000},{\"name\":\"fenced\",\"at\":7000},"
                + "{\"name\":\"started\",\"at\":8000}],\"services\":[{\"id\":\"web\",\"at\":8000}]}";

        assertThat(OutagesJson.lastFailover(outages)).isEqualTo(failover);
    }

    @Test
    void theTimeLineHasTheOutagesOfThePeriod() {
        assertThat(OutagesJson.timeline(outages, "")).contains("\"duration_ms\":7000", "\"duration_ms\":1000");
        assertThat(OutagesJson.timeline(outages, "1"))
                .contains("\"duration_ms\":1000", "\"availability\":1.0,")
                .doesNotContain("\"duration_ms\":7000");
        assertThatIllegalArgumentException().isThrownBy(() -> OutagesJson.timeline(outages, "-1"));
    }
}
