package org.systole.cli.migrate;

import java.util.List;
import java.util.Optional;
import org.systole.cib.Element;
import org.systole.cib.view.ClusterOptions;
import org.systole.core.model.Votes;
import org.systole.core.settings.CorosyncConf;
import org.systole.policy.ClusterSnapshot;
import org.systole.policy.state.NodeReport;

/**
 * Decides whether Systole would have had the quorum that an input records. The CIB does not say why Corosync granted
 * it, so this needs {@code corosync.conf}.
 *
 * @param conf the parsed {@code corosync.conf}; without nodes if there is none
 */
record ReplayQuorum(Element conf) {
    /** A file with another number of nodes belongs to another cluster, or to another time. */
    boolean describes(ClusterSnapshot input) {
        return conf.childOrEmpty("nodelist").children("node").count()
                == voters(input).size();
    }

    /** The rule by which Systole's quorum would have differed. */
    Optional<ClusterRule> difference(ClusterSnapshot input, boolean hadQuorum) {
        List<NodeReport> voters = voters(input);
        List<NodeReport> absent =
                voters.stream().filter(node -> !node.inMembership()).toList();
        boolean known = describes(input);
        // A witness replaces a quorum device.
        if (Votes.isMajority(voters.size() - (long) absent.size(), voters.size())
                || (known && conf.childOrEmpty("quorum").child("device").isPresent())) {
            return Optional.empty();
        }
        boolean imported = known && !CorosyncConf.clusterOptions(conf).isEmpty();
        ClusterOptions options = input.configuration().options();
        if (voters.size() != 2 || absent.size() != 1) {
            return hadQuorum && known && !imported ? Optional.of(ClusterRule.NO_MAJORITY) : Optional.empty();
        }
        NodeReport peer = absent.get(0);
        if (peer.expectedUp() && !options.fencingEnabled()) {
            return Optional.of(ClusterRule.TWO_NODES_WITHOUT_FENCING);
        }
        // With two_node, a node lacks quorum only until it has seen its peer, and then Systole waits too.
        boolean wasMember = peer.known() && peer.state().attribute("expected").isPresent();
        return !hadQuorum && !imported && wasMember ? Optional.of(ClusterRule.TWO_NODE_MODE) : Optional.empty();
    }

    /** The members in Pacemaker's input; there is no replicated state to ask. */
    private static List<NodeReport> voters(ClusterSnapshot input) {
        return input.reports().stream().filter(node -> !node.node().remote()).toList();
    }
}
