package org.systole.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.ZoneId;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.systole.api.model.NodeId;

class ClusterZoneTest {
    private final StateBuilder cluster =
            StateBuilder.cluster("n1", "n2", "n3").joined("n1").joined("n2").joined("n3");

    private void says(String node, String zone) {
        cluster.apply(new Entry.Agents(
                new NodeId(node),
                cluster.node(node).incarnation().orElseThrow(),
                new TreeSet<>(List.of("ocf:x:Y", Capabilities.ZONE + zone, LogLevel.WORD + LogLevel.NEWEST)),
                100));
    }

    @Test
    void isTheOneMostNodesHaveAndOfEqualsTheFirstByName() {
        assertThat(ClusterZone.of(cluster.state())).isEmpty();
        says("n1", "UTC");
        assertThat(ClusterZone.of(cluster.state())).contains(ZoneId.of("UTC"));
        says("n2", "Europe/Berlin");
        assertThat(ClusterZone.of(cluster.state())).contains(ZoneId.of("Europe/Berlin"));
        says("n3", "UTC");
        assertThat(ClusterZone.of(cluster.state())).contains(ZoneId.of("UTC"));
    }

    @Test
    void aZoneThatIsNotKnownHereDoesNotCount() {
        says("n1", "Mars/Olympus");
        says("n2", "Mars/Olympus");
        says("n3", "Asia/Tokyo");
        assertThat(ClusterZone.of(cluster.state())).contains(ZoneId.of("Asia/Tokyo"));
    }
}
