package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.systole.api.model.NodeId;

/** A resource is wanted on a third node while its migration from node1 to node3 has not finished. */
class RedirectedMigrationTest {
    private static final String PRIMITIVE =
            SteppedCluster.primitive("vm", SteppedCluster.meta("m", "allow-migrate", "1"));
    private static final String CLONE =
            "<clone id='vms'>" + SteppedCluster.meta("c", "clone-max", "1") + PRIMITIVE + "</clone>";

    static Stream<Arguments> cases() {
        return Stream.of("vm", "vms")
                .flatMap(resource -> Stream.of("migrate_to", "migrate_from", "stop")
                        .flatMap(step -> Stream.of("node1", "node3").map(slow -> Arguments.of(resource, step, slow))));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void itStartsThereOnlyAfterItHasStoppedOnBothNodes(String resource, String step, String slowNode) {
        CoordinatedCluster cluster = new CoordinatedCluster("<crm_config/><nodes/><resources>"
                        + (resource.equals("vm") ? PRIMITIVE : CLONE) + CoordinatedCluster.DEVICE + "</resources>"
                        + prefers(resource, "node1"))
                .settle();
        cluster.delayed.add(step);
        cluster.replace(prefers(resource, "node3"));
        cluster.replace(prefers(resource, "node2"));

        cluster.hanging.add(new NodeId(slowNode));
        cluster.delayed.clear();
        cluster.settle();
        assertThat(instances(cluster)).as("%s", cluster.operations).hasSizeLessThan(2);

        cluster.hanging.clear();
        cluster.settle();
        assertThat(instances(cluster)).as("%s", cluster.operations).containsExactly("vm on node2");
    }

    private static List<String> instances(CoordinatedCluster cluster) {
        return cluster.running().stream().filter(text -> text.startsWith("vm")).toList();
    }

    private static String prefers(String resource, String node) {
        return "<constraints><rsc_location id='l' rsc='%s' node='%s' score='5000'/></constraints>"
                .formatted(resource, node);
    }
}
