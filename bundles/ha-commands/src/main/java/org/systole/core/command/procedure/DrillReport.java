package org.systole.core.command.procedure;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.systole.core.command.ClusterAccess.Snapshot;
import org.systole.core.command.monitoring.OutageText;
import org.systole.core.command.session.Session;
import org.systole.core.state.OutageRecord;
import org.systole.core.state.outage.OutageData;
import org.systole.support.Json;

/** Prints each way of a drill with the outage that the cluster has recorded for it. */
final class DrillReport {
    private final Session session;
    private final DrillService service;
    private final List<Map<String, Object>> ways = new ArrayList<>();
    private final List<String> summaries = new ArrayList<>();

    DrillReport(Session session, DrillService service) {
        this.session = session;
        this.service = service;
    }

    void print(String line) {
        if (!session.isQuiet()) {
            session.println(line);
        }
    }

    /** @param checkGap for how long the check failed; empty without a check, or if it still fails */
    void arrived(Snapshot before, String node, Optional<Duration> checkGap) {
        List<OutageRecord> known = before.outages().of(service.id());
        Optional<OutageRecord> outage =
                session.snapshot().outages().lastRecovery(service.id()).filter(last -> !known.contains(last));
        String summary = service.name() + " runs on " + node
                + outage.map(found -> " after an outage of " + OutageText.duration(found.millis(0)))
                        .orElse(" without an outage");
        summaries.add(summary);
        print(summary + ".");
        Map<String, Object> way = Json.object("node", node);
        outage.ifPresent(found -> {
            OutageText.lines(found, session.show()).stream().skip(1).forEach(this::print);
            way.put("outage", OutageData.of(found, 0));
        });
        checkGap.ifPresent(gap -> {
            print(
                    gap.isZero()
                            ? "The check did not fail."
                            : "The check succeeded again after " + OutageText.duration(gap.toMillis()) + ".");
            way.put("check_ms", gap.toMillis());
        });
        ways.add(way);
        session.data("ways", ways);
    }

    void passed(Snapshot before, DrillComposite composite) {
        List<OutageRecord> known = before.outages().of(composite.id());
        print(composite.id() + " has passed its check"
                + session.snapshot()
                        .outages()
                        .lastRecovery(composite.id())
                        .filter(last -> !known.contains(last))
                        .map(found -> " after an outage of " + OutageText.duration(found.millis(0)))
                        .orElse("")
                + ".");
    }

    /** For the audit log. */
    String summary() {
        return String.join("; then ", summaries);
    }
}
