package org.systole.core.alert;

import java.util.Comparator;

/**
 * Where an event stands among all that follow from the log; the same on every node.
 *
 * @param number among the events of one entry
 */
record Mark(long term, long index, long number) implements Comparable<Mark> {
    /** By term first: nodes that outlive a lost majority may use an index again. */
    private static final Comparator<Mark> ORDER =
            Comparator.comparingLong(Mark::term).thenComparingLong(Mark::index).thenComparingLong(Mark::number);

    @Override
    public int compareTo(Mark other) {
        return ORDER.compare(this, other);
    }
}
