package org.systole.metrics;

import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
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
    private final Duration interval;
    private final List<PluginSampler> samplers = new CopyOnWriteArrayList<>();

    public PluginMetrics() {
        this(Duration.ofSeconds(2));
    }

    PluginMetrics(Duration interval) {
        this.interval = interval;
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void addSource(MetricSource source) {
        PluginSampler sampler = new PluginSampler(source, interval);
        samplers.add(sampler);
        sampler.start();
    }

    void removeSource(MetricSource source) {
        for (PluginSampler sampler : List.copyOf(samplers)) {
            if (sampler.samples(source) && samplers.remove(sampler)) {
                sampler.close();
            }
        }
    }

    /** Never waits for a plug-in. */
    List<MetricSnapshot> families() {
        List<MetricSnapshot> families = new ArrayList<>();
        Map<String, String> owners = new HashMap<>();
        for (PluginSampler sampler : samplers) {
            for (MetricSnapshot family : sampler.families()) {
                String name = family.getMetadata().getName();
                String owner = owners.putIfAbsent(name, sampler.className());
                if (owner == null) {
                    families.add(family);
                } else if (!owner.equals(sampler.className())) {
                    sampler.report("duplicate", owner + " already publishes " + name + "; rename one of them");
                }
            }
        }
        return families;
    }
}
