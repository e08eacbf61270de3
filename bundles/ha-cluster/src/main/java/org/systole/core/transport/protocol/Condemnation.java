package org.systole.core.transport.protocol;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jgroups.Address;
import org.jgroups.Event;
import org.jgroups.View;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.stack.Protocol;
import org.systole.api.model.NodeId;

/**
 * Where verdicts, as those of the heartbeats, enter the group communication: above its own detection, which would ask
 * and wait once more. As there, only the first of those who remain acts, and installs a view without the condemned.
 */
public final class Condemnation extends Protocol {
    private static final short ID = 2404;

    static {
        ClassConfigurator.addProtocol(ID, Condemnation.class);
    }

    private final LeftBehind leftBehind;
    private volatile View view;

    /** @param leftBehind is shown the views that are to be merged, and has verdicts of its own */
    public Condemnation(LeftBehind leftBehind) {
        this.leftBehind = leftBehind;
        leftBehind.onVerdict(this::giveUp);
        setId(ID);
    }

    @Override
    public Object up(Event event) {
        View present = view;
        if (event.getType() == Event.MERGE && present != null) {
            Map<Address, View> parts = event.getArg();
            leftBehind.shown(local_addr, present, parts.values());
        }
        return up_prot.up(event);
    }

    @Override
    public Object down(Event event) {
        if (event.getType() == Event.VIEW_CHANGE) {
            view = event.getArg();
        }
        return down_prot.down(event);
    }

    /** Returns at once. */
    public void condemn(NodeId node) {
        View present = view;
        if (present == null) {
            return;
        }
        List<Address> remaining = new ArrayList<>(present.getMembers());
        List<Address> gone = remaining.stream()
                .filter(member -> MemberAddress.of(member)
                        .filter(m -> m.node().equals(node))
                        .isPresent())
                .toList();
        remaining.removeAll(gone);
        if (!gone.isEmpty() && !remaining.isEmpty() && remaining.get(0).equals(local_addr)) {
            giveUp(gone);
        }
    }

    private void giveUp(List<Address> gone) {
        getTransport().getThreadPool().execute(() -> up_prot.up(new Event(Event.SUSPECT, gone)));
    }
}
