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
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class Pvfs2PowerCutIT {
    private static final int FILES_BEFORE_A_CUT = 36;

    @Test
    void acknowledgedFilesSurviveOnlyWithSynchronousWrites() throws IOException, InterruptedException {
        try (TestCluster cluster =
                TestCluster.prepare("pvfs2-power-cut", ClusterSpec.ofExample(3).withInstalledPvfs2())) {
            PowerCuts cuts = new PowerCuts(cluster.example());
            cuts.start();

            assertThat(damagedByACut(cuts, "synchronous")).isEmpty();

            cuts.cacheWrites();
            assertThat(damagedByACut(cuts, "cached"))
                    .as("the test must be able to show damage")
                    .isNotEmpty();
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
