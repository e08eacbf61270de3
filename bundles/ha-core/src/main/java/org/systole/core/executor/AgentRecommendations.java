package org.systole.core.executor;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.xml.stream.XMLStreamException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.agent.ResourceAgent;
import org.systole.cib.settings.Literals;
import org.systole.core.registry.AgentDocument;
import org.systole.core.state.Capabilities;
import org.systole.support.OcfMetadata;

/**
 * The timeouts and monitor intervals that the agents recommend, for this node to publish. Only agents that the cluster
 * has called are listed, and it probes every resource first. Thread-safe.
 */
public final class AgentRecommendations {
    /** The same as {@code resource create} uses. */
    private static final Duration DEFAULT_INTERVAL = Duration.ofSeconds(60);

    private static final Logger log = LoggerFactory.getLogger(AgentRecommendations.class);

    private final Map<String, Parsed> byAgent = new ConcurrentHashMap<>();
    private volatile Runnable onChange = () -> {};

    private record Parsed(String document, List<String> words) {}

    /** Sets the listener that is called when {@link #words} has changed. */
    public void onChange(Runnable listener) {
        onChange = listener;
    }

    /** What this node publishes among its {@link Capabilities}. */
    public List<String> words() {
        return byAgent.values().stream()
                .flatMap(parsed -> parsed.words().stream())
                .toList();
    }

    /** Reads the agent's metadata. Call it within a guarded call into the agent. */
    void update(String agent, ResourceAgent service) throws InterruptedException {
        String document = AgentDocument.of(agent, service);
        Parsed before = byAgent.get(agent);
        if (before != null && before.document().equals(document)) {
            return;
        }
        List<String> words = new ArrayList<>(List.of(Capabilities.monitorWord(agent, interval(agent, document))));
        service.metadata()
                .timeouts()
                .forEach((operation, timeout) -> Capabilities.timeoutWord(agent, operation.key(), timeout)
                        .ifPresent(words::add));
        byAgent.put(agent, new Parsed(document, List.copyOf(words)));
        onChange.run();
    }

    /** The interval of the first monitor without a depth, preferably of one without a role. */
    static Duration interval(String agent, String document) {
        try {
            return OcfMetadata.parse(document).actions().stream()
                    .filter(action -> action.name().equals("monitor") && !action.deep())
                    .sorted(Comparator.comparing(action -> !action.role().matches("(?i)|Started")))
                    .flatMap(action -> Literals.duration(action.interval()).stream())
                    .filter(interval -> interval.toSeconds() > 0)
                    .findFirst()
                    .orElse(DEFAULT_INTERVAL);
        } catch (XMLStreamException e) {
            log.debug("Cannot read the monitor interval of {}.", agent, e);
            return DEFAULT_INTERVAL;
        }
    }
}
