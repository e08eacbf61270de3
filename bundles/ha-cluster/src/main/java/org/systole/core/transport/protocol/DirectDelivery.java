package org.systole.core.transport.protocol;

import java.util.function.BooleanSupplier;
import org.jgroups.Message;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.FD_ALL3;
import org.jgroups.protocols.UNICAST3;
import org.jgroups.protocols.UnicastHeader3;
import org.jgroups.protocols.pbcast.NAKACK2;
import org.jgroups.protocols.pbcast.NakAckHeader2;
import org.jgroups.util.MaxOneThreadPerSender;

/**
 * Handles keepalives, acknowledgements and announcements of the last multicast on the thread that has received them.
 * They only update a table. Every other message goes to the pool, because the receiving thread must never wait.
 */
public final class DirectDelivery extends MaxOneThreadPerSender {
    private static final short KEEPALIVE = ClassConfigurator.getProtocolId(FD_ALL3.class);
    private static final short UNICAST = ClassConfigurator.getProtocolId(UNICAST3.class);
    private static final short MULTICAST = ClassConfigurator.getProtocolId(NAKACK2.class);

    private final BooleanSupplier hasSuspects;

    /** @param hasSuspects while it holds, any message may end a suspicion, which involves the view protocol */
    public DirectDelivery(BooleanSupplier hasSuspects) {
        this.hasSuspects = hasSuspects;
    }

    @Override
    public boolean process(Message message, boolean outOfBand) {
        if (!isBookkeeping(message) || hasSuspects.getAsBoolean()) {
            return super.process(message, outOfBand);
        }
        tp.passMessageUp(message, true, message.getDest() == null, true);
        return true;
    }

    private static boolean isBookkeeping(Message message) {
        return message.getHeader(KEEPALIVE) != null
                || (message.getHeader(UNICAST) instanceof UnicastHeader3 unicast
                        && unicast.type() == UnicastHeader3.ACK)
                || (message.getHeader(MULTICAST) instanceof NakAckHeader2 multicast
                        && multicast.getType() == NakAckHeader2.HIGHEST_SEQNO);
    }
}
