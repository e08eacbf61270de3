package org.systole.core.transport.protocol;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jgroups.Address;
import org.jgroups.Message;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.UNICAST3;
import org.jgroups.util.AsciiString;
import org.jgroups.util.SeqnoList;
import org.jgroups.util.Table;

/**
 * JGroups' reliable unicast with a {@link RetransmissionLimiter}. Its periodic task runs only while a message is
 * missing or unacknowledged, and otherwise rarely, to close unused connections.
 */
public final class LimitedUnicastRetransmission extends UNICAST3 {
    private static final long CLEANUP_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final RetransmissionLimiter limiter = new RetransmissionLimiter(System::nanoTime);
    private volatile Optional<Ticks> rounds = Optional.empty();
    private volatile boolean owesAcknowledgement;
    private volatile long lastRound = System.nanoTime();

    public LimitedUnicastRetransmission() {
        setId(ClassConfigurator.getProtocolId(UNICAST3.class)); // the wire format is unchanged
    }

    @Override
    public void startRetransmitTask() {
        stopRetransmitTask();
        Ticks next = Ticks.onTimerThread(xmit_interval, this::hasWork, this::round);
        next.start(timer);
        rounds = Optional.of(next);
    }

    @Override
    public void stopRetransmitTask() {
        rounds.ifPresent(Ticks::stop);
    }

    private boolean hasWork() {
        return owesAcknowledgement
                || getNumUnackedMessages() > 0
                || getXmitTableMissingMessages() > 0
                || System.nanoTime() - lastRound > CLEANUP_NANOS;
    }

    private void round() {
        owesAcknowledgement = false;
        lastRound = System.nanoTime();
        triggerXmit();
    }

    @Override
    public Object down(Message message) {
        Object result = super.down(message);
        if (message.getHeader(id) != null) {
            rounds.ifPresent(Ticks::wake);
        }
        return result;
    }

    /** Called for every received message, also for a duplicate, once it is marked for acknowledgement. */
    @Override
    protected void removeAndDeliver(Table<Message> window, Address sender, AsciiString cluster, int minSize) {
        acknowledgeSoon();
        super.removeAndDeliver(window, sender, cluster, minSize);
    }

    /** A message out of band is delivered before that, which may take long. */
    @Override
    protected void deliverMessage(Message message, Address sender, long seqno) {
        acknowledgeSoon();
        super.deliverMessage(message, sender, seqno);
    }

    private void acknowledgeSoon() {
        owesAcknowledgement = true;
        rounds.ifPresent(Ticks::wake);
    }

    @Override
    protected void handleXmitRequest(Address requester, SeqnoList missing) {
        Table<Message> sent = getSendWindow(requester);
        if (sent != null) {
            super.handleXmitRequest(requester, limiter.select(requester, missing, sent::get));
        }
    }
}
