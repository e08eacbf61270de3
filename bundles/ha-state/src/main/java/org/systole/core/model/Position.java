package org.systole.core.model;

/** Where an entry stands: terms only grow, and positions only grow within the log. */
public record Position(long term, long index) implements Comparable<Position> {
    public static final Position NONE = new Position(0, 0);

    @Override
    public int compareTo(Position other) {
        return index != other.index ? Long.compare(index, other.index) : Long.compare(term, other.term);
    }

    @Override
    public String toString() {
        return term + "." + index;
    }
}
