package org.systole.core.transport.protocol;

import org.jgroups.Address;
import org.jgroups.Message;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.UNICAST3;
import org.jgroups.util.SeqnoList;
import org.jgroups.util.Table;

/** JGroups' reliable unicast with a {@link RetransmissionLimiter}. */
public final class LimitedUnicastRetransmission extends UNICAST3 {
    private final RetransmissionLimiter limiter = new RetransmissionLimiter(System::nanoTime);

    public LimitedUnicastRetransmission() {
        setId(ClassConfigurator.getProtocolId(UNICAST3.class)); // the wire format is unchanged
    }

    @Override
    protected void handleXmitRequest(Address requester, SeqnoList missing) {
        Table<Message> sent = getSendWindow(requester);
        if (sent != null) {
            super.handleXmitRequest(requester, limiter.select(requester, missing, sent::get));
        }
    }
}
