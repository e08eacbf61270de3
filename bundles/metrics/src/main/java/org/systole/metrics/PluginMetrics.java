package org.systole.metrics;

import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.systole.api.monitoring.MetricSource;

/** The metrics that plug-ins publish. Of several sources with one name, as during an update, the oldest is used. */
@Component(service = PluginMetrics.class)
public final class PluginMetrics {
    private final Duration patience;
    private final Duration limit;
    private final List<PluginSampler> samplers = new CopyOnWriteArrayList<>();

    public PluginMetrics() {
        this(Duration.ofSeconds(1), Duration.ofSeconds(10));
    }

    /**
     * @param patience how long a scrape waits for the sources
     * @param limit after which a call counts as hanging
     */
    PluginMetrics(Duration patience, Duration limit) {
        this.patience = patience;
        this.limit = limit;
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void addSource(MetricSource source) {
        samplers.add(new PluginSampler(source, limit));
    }

    void removeSource(MetricSource source) {
        for (PluginSampler sampler : List.copyOf(samplers)) {
            if (sampler.samples(source) && samplers.remove(sampler)) {
                sampler.close();
            }
        }
    }

    /** Calls all sources at once. */
    List<MetricSnapshot> families() {
        List<MetricSnapshot> families = new ArrayList<>();
        Map<String, String> owners = new HashMap<>();
        Map<PluginSampler, PluginSampler.Call> calls = new LinkedHashMap<>();
        samplers.forEach(sampler -> calls.put(sampler, sampler.call()));
        calls.forEach((sampler, call) -> {
            for (MetricSnapshot family : sampler.families(call, patience)) {
                String name = family.getMetadata().getName();
                String owner = owners.putIfAbsent(name, sampler.className());
                if (owner == null) {
                    families.add(family);
                } else if (!owner.equals(sampler.className())) {
                    sampler.report("duplicate", owner + " already publishes " + name + "; rename one of them");
                }
            }
        });
        return families;
    }
}
