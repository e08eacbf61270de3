package org.systole.core.transport;

import org.jgroups.Event;
import org.jgroups.View;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.MERGE3;

/**
 * Looks for members of other views. Every member asks every node, so a round costs the square of their number, and
 * rounds are as much rarer. A view that has all nodes only looks for those who hold another one.
 */
final class MergeSearch extends MERGE3 {
    private static final long SHORTEST_MILLIS = 120;
    private static final long LONGEST_MILLIS = 300;
    private static final long CHECK_MILLIS = 350;
    private static final double SLOWEST = 16;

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
        double slower = Math.min(SLOWEST, Math.pow(Timings.crowd(nodes), 2))
                * (members >= Math.max(2, nodes) ? ALL_ARE_HERE : 1);
        long longest = Math.round(LONGEST_MILLIS * slower);
        if (longest < getMaxInterval()) { // the view begins them again, without the rest of a long pause
            stopInfoSender();
            stopViewConsistencyChecker();
        }
        setMinInterval(Math.round(SHORTEST_MILLIS * slower));
        setMaxInterval(longest);
        setCheckInterval(Math.round(CHECK_MILLIS * slower));
    }
}
