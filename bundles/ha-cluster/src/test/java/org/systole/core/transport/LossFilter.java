package org.systole.core.transport;

import java.util.function.Predicate;
import org.jgroups.Message;
import org.jgroups.stack.Protocol;
import org.jgroups.util.MessageBatch;

/** Drops the incoming messages that a predicate selects. */
public final class LossFilter extends Protocol {
    private final Predicate<Message> lost;

    public LossFilter(Predicate<Message> lost) {
        this.lost = lost;
    }

    @Override
    public Object up(Message message) {
        return lost.test(message) ? null : up_prot.up(message);
    }

    @Override
    public void up(MessageBatch batch) {
        batch.removeIf(lost, true);
        if (!batch.isEmpty()) {
            up_prot.up(batch);
        }
    }
}
