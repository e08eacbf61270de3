package org.systole.itests.cluster;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.systole.itests.fixture.ClusterSpec;
import org.systole.itests.fixture.TestCluster;

/** PostgreSQL, as Debian packages it, loses its primary and no transaction. */
@Tag("cluster")
class PostgresIT {
    /** How often the primary is cut; benchmarks/postgres does it oftener. */
    private static final int CUTS = Integer.getInteger("postgres.cuts", 1);

    @Test
    @Timeout(value = 60, unit = TimeUnit.MINUTES)
    void noAcknowledgedTransactionIsLostWithThePrimary(@TempDir Path directory) throws IOException {
        assumeTrue(
                Files.isExecutable(Databases.PROGRAMS.resolve("postgres"))
                        && Files.isExecutable(Path.of("/usr/lib/ocf/resource.d/heartbeat/pgsql")),
                "skipped: PostgreSQL 15 or its agent is not here; apt-get install postgresql-15 resource-agents");
        try (TestCluster cluster = TestCluster.start("postgres", ClusterSpec.empty(3));
                Databases databases = Databases.start(cluster, directory)) {
            for (int cut = 0; cut < CUTS; cut++) {
                databases.cut();
            }
        }
    }
}
