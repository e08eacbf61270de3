package org.systole.core.transport;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jgroups.Address;
import org.jgroups.MergeView;
import org.jgroups.View;

/**
 * The members of this node's view that have announced that they are alone in a later view. Their messages are no sign
 * of life: only the first live member installs the next view, and the others would wait for one of these forever.
 */
final class DepartedMembers {
    /** The ID of the view in which each member last joined or was merged. Earlier announcements are outdated. */
    private final Map<Address, Long> memberSince = new HashMap<>();

    private final Set<Address> departed = new HashSet<>();

    /** Returns the departed members that this view has taken back. */
    synchronized Set<Address> onView(View view) {
        Set<Address> returned = new HashSet<>();
        departed.retainAll(view.getMembers());
        memberSince.keySet().retainAll(view.getMembers());
        if (view instanceof MergeView) {
            returned.addAll(departed);
            departed.clear();
            memberSince.clear();
        }
        view.forEach(member -> memberSince.putIfAbsent(member, view.getViewId().getId()));
        return returned;
    }

    synchronized void onAlone(Address sender, long viewId) {
        if (viewId > memberSince.getOrDefault(sender, Long.MAX_VALUE)) {
            departed.add(sender);
        }
    }

    synchronized boolean contains(Address member) {
        return departed.contains(member);
    }
}
