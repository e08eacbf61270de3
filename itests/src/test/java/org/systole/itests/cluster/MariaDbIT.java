package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.systole.itests.fixture.TestCluster;

/** Follows docs/how-to/mariadb.md with Debian's MariaDB and its unchanged agent. */
@Tag("cluster")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class MariaDbIT {
    /** What the package's installation and its unit do, with smaller files. */
    private static final String STAND_INS = """
            apt-get() {
                printf '[mariadbd]\\ninnodb_log_file_size=8M\\ninnodb_buffer_pool_size=16M\\ninnodb_use_native_aio=0\\n' \\
                    > /etc/mysql/mariadb.conf.d/99-test.cnf
                mariadb-install-db --user=mysql --skip-test-db
            }
            systemctl() {
                case $1 in
                *start)
                    install -d -o mysql /run/mysqld
                    setsid -f mariadbd --user=mysql < /dev/null >> /var/log/mariadb-unit.log 2>&1
                    timeout 90 sh -c 'until mariadb-admin -s ping; do sleep 0.2; done';;
                stop)
                    pid=$(cat /run/mysqld/mysqld.pid)
                    kill "$pid"
                    timeout 90 tail --pid="$pid" -s 0.2 -f /dev/null;;
                esac
            }
            """;

    private static final String APPLICATION = """
            create database shop; create table shop.orders (number int primary key);
            create user shop; grant insert on shop.* to shop""";

    /** Version 0.2.0 exported the agent's record. */
    private static final String RELEASED_EXPORT = """
            xml: |
              <crm_config><cluster_property_set id="mysql_replication">
                <nvpair id="mysql_replication-db_REPL_INFO" name="db_REPL_INFO" value="%s"/>
              </cluster_property_set></crm_config>
            """;

    private TestCluster cluster;
    private QuickstartSteps steps;
    private DatabasePage page;

    @BeforeEach
    void create() throws IOException {
        cluster = TestCluster.prepare("mariadb", QuickstartSteps.spec());
        steps = new QuickstartSteps(cluster);
        page = new DatabasePage(cluster, "how-to/mariadb.md", STAND_INS);
    }

    @AfterEach
    void close() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    void survivesASwitchoverAnOutdatedExportAndAPowerCut(@TempDir Path directory) throws IOException {
        String first = page.create();
        cluster.require(first, "mariadb -e '" + APPLICATION + "'");
        String insert = "mariadb --connect-timeout=2 -u shop -h " + page.address()
                + " -e \"insert into shop.orders values ($n)\"";
        try (CommittingClient client = new CommittingClient(cluster, directory, insert)) {
            client.awaitCommits();
            anExportFromBeforeASwitchoverDoesNotRestoreTheOldPrimary(first);
            Function<String, String> rows = node -> cluster.run(node, "mariadb -Ne 'select number from shop.orders'")
                    .output();
            page.cutPrimary(client, rows);
            page.cutReplica(client, rows);
        }
    }

    private void anExportFromBeforeASwitchoverDoesNotRestoreTheOldPrimary(String first) {
        String second = DatabasePage.other(first);
        steps.run("node1", "systole config export > saved.yaml");
        restart(first);
        assertThat(page.awaitReplication()).isEqualTo(second);
        assertThat(recordedPrimary()).isEqualTo(second);

        steps.run("node1", "systole apply -f saved.yaml; systole apply -f saved.yaml --prune");
        assertThat(steps.run("node1", "systole apply -f - <<END\n" + RELEASED_EXPORT.formatted(first) + "END"))
                .containsPattern("Not written.*db_REPL_INFO");
        assertThat(recordedPrimary()).isEqualTo(second);

        restart(first);
        assertThat(page.awaitReplication()).isEqualTo(second);
        assertThat(steps.run("node1", "systole status")).contains("the agent of db-clone");
    }

    private void restart(String node) {
        steps.run("node1", "systole standby " + node + " --wait=180");
        steps.run("node1", "systole online " + node + " --wait=180");
    }

    private String recordedPrimary() {
        return cluster.run("node1", "crm_attribute -n db_REPL_INFO -Gq").text().strip();
    }
}
