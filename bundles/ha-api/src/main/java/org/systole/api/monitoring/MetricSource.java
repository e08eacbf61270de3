package org.systole.api.monitoring;

import java.util.List;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * Adds metrics to the node's {@code /metrics}. Register it as an OSGi service; it needs no properties.
 *
 * <p>The node calls each source for each scrape, on a thread of that source. If a call takes more than a second, the
 * scrape gets the previous result. The metrics of a source are left out while it throws, and after it has not returned
 * for ten seconds.
 */
@ConsumerType
public interface MetricSource {
    /**
     * Returns the current values, at most 1000. Values with the same name must have the same type and label names.
     *
     * @throws InterruptedException when the source is unregistered during the call
     */
    List<Metric> metrics() throws InterruptedException;
}
