package org.systole.core.node.service;

import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.systole.api.model.NodeId;
import org.systole.core.membership.Membership;
import org.systole.core.model.Incarnation;
import org.systole.core.model.View;

/** The views of another membership, with only some of their members. */
record FilteredMembership(Membership all, Predicate<NodeId> included) implements Membership {
    @Override
    public View view() {
        return filter(all.view());
    }

    @Override
    public void listen(Consumer<View> listener) {
        all.listen(view -> listener.accept(filter(view)));
    }

    private View filter(View view) {
        SortedMap<NodeId, Incarnation> members = new TreeMap<>(view.members());
        members.keySet().removeIf(included.negate());
        return new View(view.number(), members);
    }
}
