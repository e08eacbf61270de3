package org.systole.core.transport;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jgroups.Address;
import org.jgroups.Event;
import org.jgroups.Message;
import org.jgroups.stack.Protocol;

/** Both neighbours of a protocol in a stack: records the suspicions that it passes up, and drops what it sends. */
public final class SuspicionRecorder extends Protocol {
    private final List<Address> confirmed = new CopyOnWriteArrayList<>();

    public SuspicionRecorder(Protocol observed) {
        observed.setUpProtocol(this);
        observed.setDownProtocol(this);
    }

    public List<Address> confirmed() {
        return confirmed;
    }

    @Override
    public Object up(Event event) {
        if (event.getType() == Event.SUSPECT) {
            confirmed.addAll(event.<Collection<Address>>getArg());
        }
        return null;
    }

    @Override
    public Object down(Event event) {
        return null;
    }

    @Override
    public Object down(Message message) {
        return null;
    }
}
