package org.systole.itests.cluster;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.systole.itests.fixture.TestCluster;

/** Follows docs/how-to/postgresql.md with Debian's PostgreSQL and its unchanged agent. */
@Tag("cluster")
class PostgresIT {
    static final Path PROGRAMS = Path.of("/usr/lib/postgresql/15/bin");

    /** How often the primary's power is cut; benchmarks/postgres raises it. */
    private static final int CUTS = Integer.getInteger("postgres.cuts", 1);

    /** What the package's installation does to a node's own directories, and a rule for the test's client. */
    private static final String INSTALLATION = """
            apt-get() {
                rm -rf /etc/postgresql/15
                install -d -o postgres -g postgres /var/lib/postgresql /var/log/postgresql /run/postgresql
                pg_createcluster --locale C.UTF-8 --port 5432 --start 15 main -- --no-sync
                echo host postgres postgres 10.0.0.0/8 trust >> /etc/postgresql/15/main/pg_hba.conf
            }
            """;

    private static final String PSQL = "cd /; runuser -u postgres -- psql -Atc ";

    @Test
    @Timeout(value = 60, unit = TimeUnit.MINUTES)
    void noAcknowledgedTransactionIsLostWithThePrimary(@TempDir Path directory) throws IOException {
        assumeTrue(
                Files.isExecutable(PROGRAMS.resolve("postgres"))
                        && Files.isExecutable(Path.of("/usr/lib/ocf/resource.d/heartbeat/pgsql")),
                "skipped: PostgreSQL 15 or its agent is not here; apt-get install postgresql-15 resource-agents");
        try (TestCluster cluster = TestCluster.prepare("postgres", QuickstartSteps.spec())) {
            DatabasePage page = new DatabasePage(cluster, "how-to/postgresql.md", INSTALLATION);
            cluster.require(page.create(), PSQL + "'create table committed (number int primary key)'");
            String insert = PROGRAMS + "/psql -q 'host=" + page.address()
                    + " user=postgres connect_timeout=2' -c \"insert into committed values ($n)\"";
            try (CommittingClient client = new CommittingClient(cluster, directory, insert)) {
                Function<String, String> rows = node -> cluster.run(node, PSQL + "'select number from committed'")
                        .output();
                for (int cut = 0; cut < CUTS; cut++) {
                    page.cutPrimary(client, rows);
                }
                page.cutReplica(client, rows);
            }
        }
    }
}
