package org.systole.core.state.report;

import org.systole.api.model.NodeId;
import org.systole.core.model.Incarnation;
import org.systole.core.state.ClusterState;
import org.systole.core.state.Life;

/**
 * What the states that one process has applied say about its node's right to run resources. {@code serving} and
 * {@code aloneSince} never decrease, which {@link PairLog#yieldsTo} relies on.
 *
 * @param serving whether this process has been a member of a cluster that could start resources
 * @param aloneSince the cluster time at which the node last began to run the cluster alone; 0 if it never did
 * @param alone whether the node runs the cluster alone in the latest state
 */
public record ServiceHistory(boolean serving, long aloneSince, boolean alone) {
    public static final ServiceHistory NONE = new ServiceHistory(false, 0, false);

    /** Takes in the next state, also one that is replayed at a start. */
    public ServiceHistory after(ClusterState state, NodeId self, Incarnation process) {
        boolean soleVoter = state.layout().isSoleVoter(self);
        boolean nowAlone = soleVoter
                && state.nodes().values().stream()
                        .allMatch(node -> node.node().equals(self) || node.life() == Life.DOWN);
        return new ServiceHistory(
                serving || (state.node(self).isLiving(process) && (nowAlone || !soleVoter)),
                nowAlone && !alone ? Math.max(aloneSince, state.time()) : aloneSince,
                nowAlone);
    }
}
