package org.systole.core.state.outage;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalDouble;
import org.systole.core.state.Availability;
import org.systole.core.state.OutageHistory;
import org.systole.core.state.OutageRecord;
import org.systole.core.state.OutageTotals;
import org.systole.core.state.ServiceOutages;

/** The members that outages have in the JSON of commands and of the console. docs/how-to/availability.md lists them. */
public final class OutageData {
    private OutageData() {}

    public static Map<String, Object> of(OutageRecord outage, long now) {
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("service", outage.service());
        data.put("cause", outage.causeLabel());
        data.put("planned", outage.planned());
        data.put("drill", outage.drill());
        data.put("node", outage.node());
        data.put("target", outage.target());
        data.put("detail", outage.detail());
        data.put("outcome", outage.outcome().label());
        data.put("began_ms", outage.began());
        data.put("ended_ms", outage.ended());
        data.put("duration_ms", outage.millis(now));
        Map<String, Object> phases = new LinkedHashMap<>();
        outage.phasesInOrder().forEach(phase -> phases.put(phase.getKey().label(), phase.getValue()));
        data.put("phases_ms", phases);
        return data;
    }

    /** The ratios are missing for a service that was disabled throughout. */
    public static Map<String, Object> of(OutageHistory history, ServiceOutages service, long from, long now) {
        Availability availability = service.availability(from, now);
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("service", service.service());
        data.put("state", history.stateOf(service));
        data.put("from_ms", availability.from());
        data.put("wanted_ms", availability.wantedMillis());
        put(data, "availability", availability.ratio());
        put(data, "availability_with_planned", availability.ratioWithPlanned());
        data.put("exact", availability.exact());
        data.put("unplanned", of(availability.unplanned()));
        data.put("planned", of(availability.planned()));
        return data;
    }

    private static void put(Map<String, Object> data, String name, OptionalDouble ratio) {
        ratio.ifPresent(value -> data.put(name, value));
    }

    private static Map<String, Object> of(OutageTotals totals) {
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("count", totals.count());
        data.put("downtime_ms", totals.millis());
        data.put("longest_ms", totals.longestMillis());
        return data;
    }
}
