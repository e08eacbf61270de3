package org.systole.core.membership;

import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.function.Consumer;
import org.systole.api.model.NodeId;
import org.systole.core.model.Incarnation;
import org.systole.core.model.View;

/**
 * Which nodes this node can talk to at present. A view is not a lease and proves nothing about the cluster: only the
 * log's term does.
 */
public interface Membership {
    /** The newest view; the local node alone before the first. */
    View view();

    /** Tells the listener the present view and every later one, on the transport's thread; must only queue. */
    void listen(Consumer<View> listener);

    /**
     * Tells the listener, again and again while it lasts, of members that the view should have lost: they are silent,
     * or have gone on without this node; and once if that shows only when it is over. On the transport's thread;
     * must only queue.
     */
    default void onDoubt(Consumer<SortedSet<NodeId>> listener) {}

    /**
     * Notifies the listener when the connection to a member was closed, as by the exit of its process and not by a
     * power cut. This is not authenticated. The listener must not block.
     */
    default void onExit(Consumer<NodeId> listener) {}

    /** The {@link System#nanoTime} at which that incarnation of a node was last heard; empty if it never was. */
    default OptionalLong lastHeard(NodeId node, Incarnation incarnation) {
        return OptionalLong.empty();
    }

    /** Whether the local node has left the view itself. The absence of the others then says nothing about them. */
    default boolean hasLeft() {
        return false;
    }
}
