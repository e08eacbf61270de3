package org.systole.core.transport.protocol;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jgroups.Address;
import org.jgroups.MergeView;
import org.jgroups.View;

/**
 * The members of this node's view that have announced that they are alone. Their messages are no sign of life: only the
 * first live member installs the next view, and the others would wait for one of these forever.
 */
public final class DepartedMembers {
    /** An outdated announcement may have been in transit. So many show that the member has missed the merge. */
    static final int MAX_OUTDATED_ANNOUNCEMENTS = 8;

    /** The ID of the view in which each member last joined or was merged. Earlier announcements are outdated. */
    private final Map<Address, Long> memberSince = new HashMap<>();

    private final Map<Address, Integer> outdatedAnnouncements = new HashMap<>();
    private final Set<Address> departed = new HashSet<>();

    /** Returns the departed members that this view has taken back. */
    synchronized Set<Address> onView(View view) {
        Set<Address> returned = new HashSet<>();
        departed.retainAll(view.getMembers());
        memberSince.keySet().retainAll(view.getMembers());
        outdatedAnnouncements.keySet().retainAll(view.getMembers());
        if (view instanceof MergeView) {
            returned.addAll(departed);
            departed.clear();
            memberSince.clear();
            outdatedAnnouncements.clear();
        }
        view.forEach(member -> memberSince.putIfAbsent(member, view.getViewId().getId()));
        return returned;
    }

    public synchronized void onAlone(Address sender, long viewId) {
        Long since = memberSince.get(sender);
        if (since != null
                && (viewId > since
                        || outdatedAnnouncements.merge(sender, 1, Integer::sum) >= MAX_OUTDATED_ANNOUNCEMENTS)) {
            departed.add(sender);
        }
    }

    /** The member has reported this node's own view, so it was only slow to install it. */
    public synchronized void onSameView(Address sender) {
        outdatedAnnouncements.remove(sender);
        departed.remove(sender);
    }

    public synchronized boolean contains(Address member) {
        return departed.contains(member);
    }
}
