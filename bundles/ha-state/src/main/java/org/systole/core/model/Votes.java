package org.systole.core.model;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.systole.api.model.NodeId;

/**
 * How many votes there are, as the log counts them: a node that was added has one when it is there.
 *
 * @param present of nodes that hear each other
 * @param expected of all nodes, present or not
 * @param twoNode in two-node mode, the nodes that the other one can do without
 * @param nonVoters the present nodes that have no vote, including workers
 */
public record Votes(int present, int expected, Optional<Dispensable> twoNode, List<NodeId> nonVoters) {
    /** The nodes after whose failure, or clean shutdown, the other one of two has quorum. */
    public record Dispensable(List<NodeId> onFailure, List<NodeId> onShutdown) {}

    public Votes(int present, int expected) {
        this(present, expected, Optional.empty(), List.of());
    }

    /** How many of this number are more than half. */
    public static int majorityOf(int all) {
        return all / 2 + 1;
    }

    public static boolean isMajority(long count, int all) {
        return count >= majorityOf(all);
    }

    /** How many make a majority. */
    public int needed() {
        return majorityOf(expected);
    }

    public boolean hasMajority() {
        return margin() >= 0;
    }

    /** Whether a majority would be left without these nodes, all of which are present. */
    public boolean hasMajorityWithout(Collection<NodeId> lost) {
        return lost.stream().filter(node -> !nonVoters.contains(node)).count() <= margin();
    }

    /** How many more may be lost; below 0 without a majority. */
    public int margin() {
        return present - needed();
    }

    /** How many more nodes may fail, whichever they are: the margin, or one where two nodes can take over. */
    public int toleratedFailures() {
        return twoNode.filter(nodes -> nodes.onFailure().size() == 2).isPresent() ? 1 : margin();
    }
}
