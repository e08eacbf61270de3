package org.systole.core.transport.protocol;

import java.util.HashMap;
import java.util.Map;
import org.jgroups.Address;
import org.jgroups.Event;
import org.jgroups.View;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.stack.Protocol;
import org.systole.core.model.Votes;

/**
 * Keeps a returning node from splitting a working view. If a view's coordinator has not answered, JGroups merges with
 * those of its members that can be reached, and they leave the rest behind. Such a view is left out of the merge until
 * its coordinator is heard, or its members have replaced that.
 */
public final class MergeGuard extends Protocol {
    private static final short ID = 2408;

    static {
        ClassConfigurator.addProtocol(ID, MergeGuard.class);
    }

    public MergeGuard() {
        setId(ID);
    }

    @Override
    public Object up(Event event) {
        if (event.getType() != Event.MERGE) {
            return up_prot.up(event);
        }
        Map<Address, View> reported = event.getArg();
        Map<Address, View> allowed = new HashMap<>(reported);
        allowed.values().removeIf(view -> wouldBeSplit(view, reported));
        if (allowed.size() == reported.size()) {
            return up_prot.up(event);
        }
        return allowed.size() < 2 || !allowed.containsKey(local_addr)
                ? null
                : up_prot.up(new Event(Event.MERGE, allowed));
    }

    private static boolean wouldBeSplit(View view, Map<Address, View> reported) {
        return view != null
                && reported.get(view.getCoord()) == null
                && reported.values().stream().noneMatch(other -> other != null && supersedes(other, view));
    }

    /** Whether most members of the view have moved on to the other one, as when its holder was paused. */
    private static boolean supersedes(View other, View view) {
        return other.getViewId().compareToIDs(view.getViewId()) > 0
                && Votes.isMajority(
                        view.getMembers().stream().filter(other::containsMember).count(), view.size());
    }
}
