package org.systole.core.model;

/**
 * How many votes there are, as the log counts them: a node that was added has one when it is there.
 *
 * @param present of nodes that hear each other
 * @param expected of all nodes, present or not
 */
public record Votes(int present, int expected) {
    /** How many make a majority. */
    public int needed() {
        return expected / 2 + 1;
    }

    /** How many more may be lost; below 0 without a majority. */
    public int margin() {
        return present - needed();
    }
}
