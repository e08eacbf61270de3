package org.systole.core.transport.protocol;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jgroups.Address;
import org.jgroups.View;
import org.jgroups.ViewId;

/**
 * Notices that members of this node's view have gone on without it, although they are heard: their search for other
 * views names another one, and no merge comes of it. That is so where a network carries one way only, and after a sleep
 * in which another node has begun a new life, as a view with its earlier one is merged with nobody.
 */
public final class LeftBehind {
    private final LongSupplier millis;
    private final Consumer<List<Address>> suspicion;
    private volatile Consumer<List<Address>> verdict = members -> {};
    private volatile Consumer<List<Address>> doubts = members -> {};
    private volatile long patience = Long.MAX_VALUE;
    private ViewId behindIn;
    private long behindSince;

    /** Whether a member has spoken of this node's own view since then. */
    private volatile boolean accompanied;

    /** The names of those who have shown a later view without this node. */
    private final Set<String> gone = new HashSet<>();

    /** Who is given up at once, and who unless it answers. */
    private record Measures(List<Address> gone, List<Address> suspects) {}

    /** @param suspicion has members asked, and given up unless they answer */
    LeftBehind(LongSupplier millis, Consumer<List<Address>> suspicion) {
        this.millis = millis;
        this.suspicion = suspicion;
    }

    /** Tells of all other members whenever one of them speaks of another view. */
    public void onDoubt(Consumer<List<Address>> listener) {
        doubts = listener;
    }

    /** Tells of members that are to be given up although they answer. */
    void onVerdict(Consumer<List<Address>> listener) {
        verdict = listener;
    }

    /** After so many milliseconds behind, in which no merge has helped, members are given up. */
    public void patience(long limit) {
        patience = limit;
    }

    /** Somebody has said which view it holds. */
    void told(Address self, View own, Address sender, ViewId theirs) {
        if (sender.equals(self) || !own.containsMember(sender)) {
            return;
        }
        if (theirs.equals(own.getViewId())) {
            accompanied = true;
            return;
        }
        List<Address> others =
                own.getMembers().stream().filter(member -> !member.equals(self)).toList();
        doubts.accept(others);
        if (theirs.compareToIDs(own.getViewId()) >= 0) { // who is behind itself catches up
            measures(own.getViewId(), sender, others).ifPresent(this::take);
        }
    }

    private void take(Measures due) {
        if (!due.gone().isEmpty()) {
            verdict.accept(due.gone());
        }
        if (!due.suspects().isEmpty()) {
            suspicion.accept(due.suspects());
        }
    }

    /** Nodes have shown whom their views have, for a merge. */
    synchronized void shown(Address self, View own, Collection<View> views) {
        if (own.getViewId().equals(behindIn)) {
            views.stream()
                    .filter(view -> view.getViewId().compareToIDs(behindIn) >= 0 && !view.containsMember(self))
                    .filter(view -> own.getMembers().stream().anyMatch(view::containsMember))
                    .forEach(view -> view.forEach(member -> gone.add(MemberAddress.nameOf(member))));
        }
    }

    /** All are hurried for an answer only if none of them shares the view: a busy one might be too slow. */
    private synchronized Optional<Measures> measures(ViewId own, Address sender, List<Address> others) {
        long now = millis.getAsLong();
        boolean begins = !own.equals(behindIn);
        if (!begins && now - behindSince < patience) {
            return Optional.empty();
        }
        List<Address> left = others.stream()
                .filter(member -> gone.contains(MemberAddress.nameOf(member)))
                .toList();
        List<Address> suspects = (accompanied ? List.of(sender) : others)
                .stream().filter(member -> !left.contains(member)).toList();
        behindIn = own;
        behindSince = now;
        accompanied = false;
        gone.clear();
        return begins ? Optional.empty() : Optional.of(new Measures(left, suspects));
    }
}
