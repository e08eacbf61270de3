package org.systole.itests.pvfs2;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.bench.PowerCuts;
import org.systole.testbed.bench.WriteLoad;

/** The example's four servers under a writing client, through power cuts that discard the page cache. */
@Tag("cluster")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class Pvfs2PowerCutIT {
    private static final int FILES_BEFORE_A_CUT = 36;

    /** Whether the real server leaves a buffer unflushed depends on a race. */
    private static final int MAX_CUTS_FOR_DAMAGE = 5;

    @Test
    void acknowledgedFilesSurviveOnlyWithSynchronousWrites() throws IOException, InterruptedException {
        try (TestCluster cluster =
                TestCluster.prepare("pvfs2-power-cut", ClusterSpec.ofExample(3).withInstalledPvfs2())) {
            PowerCuts cuts = new PowerCuts(cluster.example());
            cuts.start();

            assertThat(damagedByACut(cuts, "synchronous")).isEmpty();

            cuts.cacheWrites();
            List<String> damaged = List.of();
            for (int cut = 0; damaged.isEmpty() && cut < MAX_CUTS_FOR_DAMAGE; cut++) {
                damaged = damagedByACut(cuts, "cached" + cut + "-");
            }
            assertThat(damaged).as("the test must be able to show damage").isNotEmpty();
            assertThat(cluster.example().doublings()).isEmpty();
        }
    }

    private static List<String> damagedByACut(PowerCuts cuts, String prefix) throws InterruptedException {
        try (WriteLoad load = new WriteLoad(cuts.cluster().files(), prefix)) {
            PowerCuts.require("files are written", () -> load.acknowledged() >= FILES_BEFORE_A_CUT);
            cuts.rejoin(cuts.cut(0).node());
            int afterCut = load.acknowledged();
            PowerCuts.require("the client continues", () -> load.acknowledged() > afterCut + 1);
            return load.damaged();
        }
    }
}
