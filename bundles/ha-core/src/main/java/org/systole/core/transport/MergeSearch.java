package org.systole.core.transport;

import org.jgroups.Event;
import org.jgroups.View;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.MERGE3;

/**
 * Looks for members of other views. Every member asks every node, so what it costs a node grows with their number:
 * large views ask less often, and a view that has all nodes only looks for those who hold another one.
 */
final class MergeSearch extends MERGE3 {
    private static final long SHORTEST_MILLIS = 120;
    private static final long LONGEST_MILLIS = 300;
    private static final long CHECK_MILLIS = 350;
    /** Views up to this size ask as often as they can. */
    private static final int SMALL = 5;

    private static final int ALL_ARE_HERE = 3;

    private volatile int nodes;

    /** @param nodes how many the cluster has */
    MergeSearch(int nodes) {
        this.nodes = nodes;
        setId(ClassConfigurator.getProtocolId(MERGE3.class)); // the same messages
        pace(1);
    }

    /** From now on the cluster has so many nodes; counts from the next view on. */
    void nodes(int now) {
        nodes = now;
    }

    @Override
    public Object down(Event event) {
        if (event.getType() == Event.VIEW_CHANGE) {
            pace(event.<View>getArg().size());
        }
        return super.down(event);
    }

    /** For a view of so many members. */
    void pace(int members) {
        long tenths = Math.max(10, 10L * members / SMALL) * (members >= Math.max(2, nodes) ? ALL_ARE_HERE : 1);
        setMinInterval(SHORTEST_MILLIS * tenths / 10);
        setMaxInterval(LONGEST_MILLIS * tenths / 10);
        setCheckInterval(CHECK_MILLIS * tenths / 10);
    }
}
