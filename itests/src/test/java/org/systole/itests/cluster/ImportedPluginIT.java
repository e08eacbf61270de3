package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.RelayedFenceDevice;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.Bed;
import org.systole.testbed.story.StoryCluster;

/** A Heartbeat configuration whose only fence device is a site's plug-in, which supports nothing but reset. */
@Tag("cluster")
@Timeout(value = 8, unit = TimeUnit.MINUTES)
class ImportedPluginIT {
    private static final String PLUGIN = """
    #!/bin/sh
    case $1 in
    gethosts) echo node1 node2 node3 ;;
    reset) printf 'action=off\\nplug=plug-%s\\n' "$2" | /usr/local/sbin/fence_relay ;;
    status) ;;
    *) exit 1 ;;
    esac
    """;

    @Test
    void survivesAPowerCut() throws Exception {
        try (StoryCluster cluster = StoryCluster.create("imported-plugin", "cib-pvfs2-heartbeat.xml", List.of())) {
            Bed bed = cluster.bed();
            RelayedFenceDevice device = bed.adopt(new RelayedFenceDevice(bed, bed::powerCut, node -> {}));
            for (String node : bed.nodes()) {
                Path cib = bed.inside(node, "/var/lib/systole/cib.xml");
                Files.writeString(
                        cib,
                        Files.readString(cib)
                                .replace("fence_apc_snmp", "external/site")
                                .replaceAll("<nvpair id=\"power_strip_[^>]*>", ""));
                Path plugins = Files.createDirectory(bed.inside(node, "/var/lib/systole/stonith"));
                Files.setPosixFilePermissions(
                        Files.writeString(plugins.resolve("site"), PLUGIN),
                        PosixFilePermissions.fromString("rwxr-xr-x"));
                bed.startNode(node, Map.of("SYSTOLE_STONITH_PLUGINS", "/var/lib/systole/stonith"));
            }
            await().atMost(TestCluster.LIMIT)
                    .untilAsserted(() -> assertThat(
                                    bed.exec("node1", "systole", "status").text())
                            .contains(
                                    "DEGRADED (2 problems)",
                                    "node4 has no fence device",
                                    "node1 or node2 or node3 is survived"));
            assertThat(cluster.awaitAllServed(TestCluster.LIMIT)).isTrue();

            bed.powerCut("node2");

            await().atMost(TestCluster.LIMIT).until(() -> cluster.serving(1).equals(Optional.of("node5")));
            assertThat(device.commands("node2")).containsExactly("off");
            assertThat(cluster.doublings()).isEmpty();
        }
    }
}
