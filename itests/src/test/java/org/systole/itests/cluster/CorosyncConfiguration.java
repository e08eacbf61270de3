package org.systole.itests.cluster;

import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.systole.itests.fixture.NetworkLayout;
import org.systole.testbed.Bed;

/** The corosync.conf of a cluster that consists of all nodes of a test bed. */
public final class CorosyncConfiguration {
    private CorosyncConfiguration() {}

    /** Corosync declares a node lost when it is silent for the token timeout. */
    public static String of(Bed bed, Duration tokenTimeout) {
        return of(bed, tokenTimeout, NetworkLayout.QUICK_START);
    }

    /** Corosync always uses unicast. */
    public static String of(Bed bed, Duration tokenTimeout, NetworkLayout layout) {
        String nodes = bed.nodes().stream()
                .map(node -> "node {%nname: %s%n%snodeid: %d%n}%n"
                        .formatted(
                                node,
                                IntStream.range(0, layout.networks())
                                        .mapToObj(ring ->
                                                "ring%d_addr: %s%n".formatted(ring, layout.address(bed, node, ring)))
                                        .collect(Collectors.joining()),
                                bed.number(node)))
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
                """.formatted(tokenTimeout.toMillis(), nodes, bed.nodes().size() == 2 ? 1 : 0);
    }
}
