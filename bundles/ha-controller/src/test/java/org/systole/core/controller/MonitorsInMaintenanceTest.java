package org.systole.core.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.systole.core.controller.SteppedCluster.meta;
import static org.systole.core.controller.SteppedCluster.primitive;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.systole.core.controller.local.Watching;

class MonitorsInMaintenanceTest {
    private static final String MONITOR = "<operations><op id='o' name='monitor' interval='10s'/></operations>";

    @Test
    void aResourceInMaintenanceIsNotMonitoredButAnUnmanagedOneIs() {
        assertThat(monitoredWith(meta("m", "maintenance", "true"))).isZero();
        assertThat(monitoredWith(meta("m", "is-managed", "false"))).isOne();
    }

    private static int monitoredWith(String meta) {
        Members members = new SteppedCluster(primitive("web", meta + MONITOR), "").members;
        members.carriedOut("monitor", Members.SELF, "", 0);
        Watching watching = new Watching(members.known);
        watching.follow();
        return watching.count();
    }

    @Test
    void monitorsPauseWhileTheNodeIsInMaintenance() {
        SteppedCluster cluster = new SteppedCluster(primitive("web", MONITOR), "");
        cluster.members.carriedOut("monitor", Members.SELF, "", 0);
        Watching watching = new Watching(cluster.members.known);
        List<Integer> counts = new ArrayList<>();

        for (String value : List.of("false", "true", "false")) {
            cluster.set(Members.SELF, "maintenance", value);
            watching.follow();
            counts.add(watching.count());
        }
        cluster.members.carriedOut("monitor", Members.SELF, "", 0);
        watching.follow();

        assertThat(counts).containsExactly(1, 0, 0);
        assertThat(watching.count()).as("after the probe that ends the hold").isEqualTo(1);
    }
}
