package org.systole.itests.cluster;

import java.time.Duration;
import java.util.stream.Collectors;
import org.systole.testbed.Bed;

/** The corosync.conf of a cluster that consists of all nodes of a test bed. */
public final class CorosyncConfiguration {
    private CorosyncConfiguration() {}

    /** Corosync declares a node lost when it is silent for the token timeout. */
    public static String of(Bed bed, Duration tokenTimeout) {
        String nodes = bed.nodes().stream()
                .map(node -> "node {%nname: %s%nring0_addr: %s%nnodeid: %d%n}%n"
                        .formatted(node, bed.addresses().node(bed.number(node)), bed.number(node)))
                .collect(Collectors.joining());
        return """
                totem {
                    version: 2
                    cluster_name: test
                    token: %d
                }
                nodelist {
                %s}
                quorum {
                    provider: corosync_votequorum
                    two_node: %d
                }
                """
                .formatted(tokenTimeout.toMillis(), nodes, bed.nodes().size() == 2 ? 1 : 0);
    }
}
