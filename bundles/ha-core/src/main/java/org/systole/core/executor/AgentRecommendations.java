package org.systole.core.executor;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.agent.ResourceAgent;
import org.systole.cib.settings.Literals;
import org.systole.core.registry.AgentDocument;
import org.systole.core.state.Capabilities;
import org.systole.support.XmlParsers;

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
        service.metadata().timeouts().forEach((operation, timeout) -> Capabilities.timeoutWord(
                        agent, operation.key(), timeout)
                .ifPresent(words::add));
        byAgent.put(agent, new Parsed(document, List.copyOf(words)));
        onChange.run();
    }

    /** The interval of the first monitor without a depth, preferably of one without a role. */
    static Duration interval(String agent, String document) {
        Optional<Duration> forRole = Optional.empty();
        try {
            XMLStreamReader reader = XmlParsers.forMetadata(document);
            // Some scripts print more text after the document.
            while (reader.hasNext()
                    && !(reader.isEndElement() && reader.getLocalName().equals("resource-agent"))) {
                Optional<Duration> interval =
                        reader.next() == XMLStreamConstants.START_ELEMENT ? monitorInterval(reader) : Optional.empty();
                if (interval.isPresent()
                        && attribute(reader, "role").orElse("Started").equalsIgnoreCase("Started")) {
                    return interval.get();
                }
                forRole = forRole.or(() -> interval);
            }
        } catch (XMLStreamException e) {
            log.debug("Cannot read the monitor interval of {}.", agent, e);
        }
        return forRole.orElse(DEFAULT_INTERVAL);
    }

    private static Optional<Duration> monitorInterval(XMLStreamReader reader) {
        boolean isMonitor = reader.getLocalName().equals("action")
                && attribute(reader, "name").orElse("").equals("monitor")
                && attribute(reader, "depth").orElse("0").equals("0");
        return attribute(reader, "interval")
                .filter(any -> isMonitor)
                .flatMap(Literals::duration)
                .filter(interval -> interval.toSeconds() > 0);
    }

    private static Optional<String> attribute(XMLStreamReader reader, String name) {
        return Optional.ofNullable(reader.getAttributeValue(null, name));
    }
}
