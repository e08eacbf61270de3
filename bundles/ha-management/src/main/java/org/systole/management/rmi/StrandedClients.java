package org.systole.management.rmi;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.systole.core.console.ClusterView;
import org.systole.core.console.Instruments;
import org.systole.management.event.ClusterWatch;
import org.systole.management.event.Event;

/**
 * Ends the connections of JMX clients whose address has moved to this node. A client that waits for notifications sends
 * nothing and has no timeout, so it would wait for a dead node for hours. Each node therefore publishes these
 * connections. See decision 0062. Runs on the watch's thread.
 */
public final class StrandedClients implements ClusterWatch.Listener {
    private final Instruments instruments;
    private final Port port;

    /** Outlasts a node's report, which ends when the node is fenced: before its address moves. */
    private final Map<String, List<Subscriber>> elsewhere = new TreeMap<>();

    private final Set<Subscriber> ended = new HashSet<>();
    private String version = "";
    private List<Subscriber> own = List.of();

    /** The port of remote JMX. */
    public interface Port {
        /** Without those that come from this machine. */
        List<Subscriber> subscribers();

        /** Makes the client reset a connection that it has with another node. False if the address is not here. */
        boolean reset(Subscriber subscriber);
    }

    public StrandedClients(Instruments instruments, Port port) {
        this.instruments = instruments;
        this.port = port;
    }

    @Override
    public void seen(ClusterView view, List<Event> news) {
        List<Subscriber> now = port.subscribers();
        // The version changes with every report, and with the start of an address.
        if (view.configuration().equals(version) && now.equals(own)) {
            return;
        }
        Map<String, String> reports = instruments.jmxSubscribers();
        version = view.configuration();
        own = now;
        String report = Subscriber.format(now);
        if (!report.equals(reports.getOrDefault(view.node(), Subscriber.format(List.of())))) {
            instruments.publishJmxSubscribers(report);
        }
        reports.forEach((node, text) -> elsewhere.put(node, Subscriber.parse(text)));
        elsewhere.remove(view.node());
        Set<Subscriber> all = elsewhere.values().stream().flatMap(List::stream).collect(Collectors.toSet());
        ended.retainAll(all);
        for (Subscriber subscriber : all) {
            if (!ended.contains(subscriber) && port.reset(subscriber)) {
                ended.add(subscriber);
            }
        }
    }
}
