package org.systole.web.show;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.systole.core.console.Insight.Outages;
import org.systole.core.state.OutageHistory;
import org.systole.core.state.OutageRecord;
import org.systole.core.state.OutageRecord.Phase;
import org.systole.core.state.ServiceOutages;
import org.systole.core.state.outage.NodeFailover;
import org.systole.core.state.outage.OutageData;
import org.systole.support.Json;

/** The recorded outages as JSON. Times are in milliseconds since the epoch. */
public final class OutagesJson {
    private OutagesJson() {}

    /** Each service with its availability, outages and disabled periods during so many hours; 0 for all time. */
    public static String timeline(Outages outages, String text) {
        if (!text.matches("\\d{0,6}")) {
            throw new IllegalArgumentException("'" + text + "' is not a number of hours, such as 24.");
        }
        long hours = text.isEmpty() ? 0 : Long.parseLong(text);
        OutageHistory history = outages.history();
        long now = outages.knownUntil();
        long from = hours == 0 ? 0 : now - hours * 3_600_000;
        List<Map<String, Object>> services = new ArrayList<>();
        for (ServiceOutages service : history.services()) {
            if (!history.isDeleted(service.service())
                    || service.availability(from, now).wantedMillis() > 0) {
                Map<String, Object> data = OutageData.of(history, service, from, now);
                data.put("dropped_until_ms", service.dropped().until());
                data.put(
                        "periods",
                        service.periods().stream()
                                .filter(period -> period.isOpen() || period.ended() > from)
                                .map(period -> OutageData.of(period, now))
                                .toList());
                services.add(data);
            }
        }
        return Json.HTML_SAFE.write(Json.object(
                "recording",
                history.isRecording(),
                "now_ms",
                outages.now(),
                "known_until_ms",
                now,
                "services",
                services));
    }

    /** The newest loss of a node that interrupted services; an empty object if there is none. */
    public static String lastFailover(Outages outages) {
        List<NodeFailover> all = NodeFailover.in(outages.history());
        return Json.HTML_SAFE.write(all.isEmpty() ? Map.of() : failover(all.getLast()));
    }

    private static Map<String, Object> failover(NodeFailover failover) {
        List<Map<String, Object>> phases = new ArrayList<>();
        phases.add(Json.object("name", "noticed", "at", failover.began()));
        failover.reached(Phase.DETECTED).ifPresent(at -> phases.add(Json.object("name", "decided", "at", at)));
        failover.reached(Phase.FENCED).ifPresent(at -> phases.add(Json.object("name", "fenced", "at", at)));
        if (failover.outages().stream().allMatch(OutageRecord::isRecovery)) {
            failover.ended().ifPresent(at -> phases.add(Json.object("name", "started", "at", at)));
        }
        List<Map<String, Object>> services = failover.outages().stream()
                .filter(outage -> outage.isOpen() || outage.isRecovery())
                .map(outage -> Json.object("id", outage.service(), "at", outage.ended()))
                .toList();
        return Json.object(
                "node", failover.node(), "noticed", failover.began(), "phases", phases, "services", services);
    }
}
