package org.systole.management.rmi;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.function.LongSupplier;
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
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(1);

    /** After that, the TCP keepalive of the client has ended the connection. */
    private static final Duration GIVE_UP_AFTER = Duration.ofMinutes(135);

    private final Instruments instruments;
    private final Port port;
    private final Runnable lookSoon;
    private final LongSupplier nanoTime;

    /** Outlasts a node's report, which ends when the node is fenced: before its address moves. */
    private final Map<String, List<Subscriber>> elsewhere = new TreeMap<>();

    private final Map<Subscriber, Reset> resets = new HashMap<>();
    private String version = "";
    private List<Subscriber> own = List.of();

    /** The port of remote JMX. */
    public interface Port {
        /** Without those that come from this machine. */
        List<Subscriber> subscribers();

        /** Sets who is told when {@link #subscribers} may have changed; it must not block. */
        void onChange(Runnable listener);

        /**
         * Makes the client reset a connection that it has with another node. Empty if the address is not here. The
         * future fails if the client does not answer.
         */
        Optional<Future<?>> reset(Subscriber subscriber);
    }

    /** The times are those of the first and the last attempt. */
    private record Reset(long first, long last, Future<?> answer) {
        /** A client may have been on the other side of a partition. The pauses grow with its silence. */
        boolean isDue(long now) {
            return answer.state() == Future.State.FAILED
                    && now - last >= Math.min((last - first) / 4, LONGEST_PAUSE.toNanos())
                    && isOpen(now);
        }

        boolean isOpen(long now) {
            return answer.state() != Future.State.SUCCESS && now - first < GIVE_UP_AFTER.toNanos();
        }
    }

    /** @param lookSoon has {@link #seen} called although the cluster has not changed */
    public StrandedClients(Instruments instruments, Port port, Runnable lookSoon) {
        this(instruments, port, lookSoon, System::nanoTime);
    }

    StrandedClients(Instruments instruments, Port port, Runnable lookSoon, LongSupplier nanoTime) {
        this.lookSoon = lookSoon;
        this.nanoTime = nanoTime;
        this.instruments = instruments;
        this.port = port;
        port.onChange(lookSoon);
    }

    @Override
    public void seen(ClusterView view, List<Event> news) {
        List<Subscriber> now = port.subscribers();
        // The version changes with every report, and with the start of an address.
        if (!view.configuration().equals(version) || !now.equals(own)) {
            exchangeReports(view, now);
        }
        long time = nanoTime.getAsLong();
        for (Subscriber subscriber : List.copyOf(resets.keySet())) {
            if (resets.get(subscriber).isDue(time)) {
                reset(subscriber, resets.remove(subscriber).first());
            }
        }
        if (resets.values().stream().anyMatch(reset -> reset.isOpen(time))) {
            lookSoon.run();
        }
    }

    private void exchangeReports(ClusterView view, List<Subscriber> now) {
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
        resets.keySet().retainAll(all);
        for (Subscriber subscriber : all) {
            if (!resets.containsKey(subscriber)) {
                reset(subscriber, nanoTime.getAsLong());
            }
        }
    }

    private void reset(Subscriber subscriber, long first) {
        port.reset(subscriber)
                .ifPresent(answer -> resets.put(subscriber, new Reset(first, nanoTime.getAsLong(), answer)));
    }
}
