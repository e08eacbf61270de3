package org.systole.core.transport;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jgroups.util.TimeScheduler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.model.NodeId;
import org.systole.core.settings.NodeSettings;

/** Runs the {@link FormatNegotiation} for a transport, and stores the result. It is idle after the switch. */
final class FormatSwitch {
    private static final Logger log = LoggerFactory.getLogger(FormatSwitch.class);
    private static final long PROBE_MILLIS = 500;

    private final FormatNegotiation negotiation;
    private final SealFile file;
    private final int port;
    private final long intervalMillis;
    private volatile WireFormat format;
    private volatile List<WireFormat> formatsToSend;
    private volatile boolean readsLegacy;
    private Runnable scheduleRound = () -> {};
    private boolean scheduled;

    FormatSwitch(NodeSettings settings, SealFile file) {
        this.file = file;
        this.format = file.wireFormat();
        this.formatsToSend = List.of(format);
        this.readsLegacy = format == WireFormat.LEGACY;
        this.negotiation = file.isFirstStart()
                ? FormatNegotiation.ofNewNode(settings.self(), settings.nodes())
                : new FormatNegotiation(settings.self(), settings.nodes(), format);
        this.port = settings.transport().port();
        this.intervalMillis = Math.min(
                FormatNegotiation.VALID_MILLIS / 3,
                Math.round(PROBE_MILLIS * Timings.pairs(settings.nodes().size())));
    }

    /** Calls {@code round} regularly while format 1 is read, and once afterwards. It must send the probe, if any. */
    synchronized void start(TimeScheduler timer, Consumer<Optional<FormatProbe>> round) {
        scheduleRound = () -> {
            var unused = timer.schedule(() -> run(round), intervalMillis, TimeUnit.MILLISECONDS);
        };
        scheduled = true;
        timer.execute(() -> run(round));
    }

    private void run(Consumer<Optional<FormatProbe>> round) {
        try {
            round.accept(beginRound());
        } finally {
            endRound();
        }
    }

    private synchronized Optional<FormatProbe> beginRound() {
        negotiation.update(now());
        readsLegacy = negotiation.readsLegacy(now());
        publish();
        return format == WireFormat.LEGACY ? Optional.of(negotiation.probe()) : Optional.empty();
    }

    private synchronized void endRound() {
        scheduled = false;
        publish();
    }

    private void publish() {
        formatsToSend = negotiation.formatsToSend(now());
        if (format != negotiation.format()) {
            readsLegacy = true;
            format = negotiation.format();
            file.storeWireFormat(format);
            log.info("This node sends in wire format {} from now on.", format == WireFormat.LEGACY ? 1 : 2);
        }
        if (readsLegacy && !scheduled) {
            scheduled = true;
            scheduleRound.run();
        }
    }

    /** Returns the reply, if the sender must learn of the switch. */
    synchronized Optional<FormatProbe> received(FormatProbe probe, boolean firstNetwork) {
        negotiation.received(probe, firstNetwork, now());
        publish();
        return format == WireFormat.CURRENT && probe.stage() != FormatProbe.Stage.SWITCHED
                ? Optional.of(negotiation.probe())
                : Optional.empty();
    }

    synchronized void heardOutdated(String node) {
        negotiation.heardOutdated(node, now());
        publish();
    }

    synchronized void nodes(Collection<NodeId> nodes) {
        negotiation.nodes(nodes);
    }

    synchronized void members(Set<NodeId> members) {
        negotiation.members(members, now());
    }

    synchronized Optional<String> problem() {
        return negotiation.problem(port, now());
    }

    List<WireFormat> formatsToSend() {
        return formatsToSend;
    }

    WireFormat format() {
        return format;
    }

    boolean readsLegacy() {
        return readsLegacy;
    }

    private static long now() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }
}
