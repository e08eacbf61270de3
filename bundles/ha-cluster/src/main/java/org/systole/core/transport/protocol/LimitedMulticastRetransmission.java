package org.systole.core.transport.protocol;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.jgroups.Address;
import org.jgroups.Message;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.pbcast.NAKACK2;
import org.jgroups.util.AsciiString;
import org.jgroups.util.SeqnoList;
import org.jgroups.util.Table;

/**
 * JGroups' reliable multicast with a {@link RetransmissionLimiter}. A retransmission goes only to the node that
 * requested it. As a multicast, every node would have to decrypt it before the sender's next keepalive.
 *
 * <p>Its periodic task runs only while a message is missing, or the last one sent is being announced.
 */
public final class LimitedMulticastRetransmission extends NAKACK2 {
    private final RetransmissionLimiter limiter = new RetransmissionLimiter(System::nanoTime);
    private final AtomicInteger announcementRounds = new AtomicInteger();
    private volatile Optional<Ticks> rounds = Optional.empty();

    public LimitedMulticastRetransmission() {
        setId(ClassConfigurator.getProtocolId(NAKACK2.class)); // the wire format is unchanged
        useMcastXmit(false);
    }

    @Override
    protected void startRetransmitTask() {
        stopRetransmitTask();
        Ticks next = Ticks.onTimerThread(xmit_interval, this::hasWork, this::round);
        next.start(timer);
        rounds = Optional.of(next);
    }

    @Override
    protected void stopRetransmitTask() {
        rounds.ifPresent(Ticks::stop);
    }

    /** The map has the gaps that the previous round saw. */
    private boolean hasWork() {
        return announcementRounds.get() > 0 || getXmitTableMissingMessages() > 0 || !xmit_task_map.isEmpty();
    }

    private void round() {
        announcementRounds.updateAndGet(left -> Math.max(0, left - 1));
        triggerXmit();
    }

    @Override
    protected void send(Message message) {
        try {
            super.send(message);
        } finally {
            announcementRounds.set(resend_last_seqno_max_times + 1); // JGroups skips the first round
            rounds.ifPresent(Ticks::wake);
        }
    }

    @Override
    protected void removeAndDeliver(
            Table<Message> window, Address sender, boolean loopback, AsciiString cluster, int minSize) {
        if (window.getNumMissing() > 0) {
            rounds.ifPresent(Ticks::wake);
        }
        super.removeAndDeliver(window, sender, loopback, cluster, minSize);
    }

    @Override
    protected void handleXmitReq(Address requester, SeqnoList missing, Address originalSender) {
        Table<Message> sent = getWindow(originalSender);
        if (sent != null) {
            super.handleXmitReq(requester, limiter.select(requester, missing, sent::get), originalSender);
        }
    }
}
