package org.systole.core.transport.protocol;

import org.jgroups.Address;
import org.jgroups.Message;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.pbcast.NAKACK2;
import org.jgroups.util.SeqnoList;
import org.jgroups.util.Table;

/**
 * JGroups' reliable multicast with a {@link RetransmissionLimiter}. A retransmission goes only to the node that
 * requested it. As a multicast, every node would have to decrypt it before the sender's next keepalive.
 */
public final class LimitedMulticastRetransmission extends NAKACK2 {
    private final RetransmissionLimiter limiter = new RetransmissionLimiter(System::nanoTime);

    public LimitedMulticastRetransmission() {
        setId(ClassConfigurator.getProtocolId(NAKACK2.class)); // the wire format is unchanged
        useMcastXmit(false);
    }

    @Override
    protected void handleXmitReq(Address requester, SeqnoList missing, Address originalSender) {
        Table<Message> sent = getWindow(originalSender);
        if (sent != null) {
            super.handleXmitReq(requester, limiter.select(requester, missing, sent::get), originalSender);
        }
    }
}
