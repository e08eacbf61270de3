package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.TestCluster;

/** Debian's unmodified {@code ocf:heartbeat:mariadb}, which records its primary in a cluster property. */
@Tag("cluster")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class MariaDbIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final String CLIENT = "mariadb -S /var/tmp/db/socket ";
    private static final String DATABASE =
            """
            resources:
              - clone: db-clone
                meta: {promotable: true, notify: true}
                members:
                  - primitive: db
                    agent: ocf:heartbeat:mariadb
                    parameters:
                      binary: /usr/sbin/mariadbd
                      config: /var/tmp/db/my.cnf
                      datadir: /var/tmp/db/data
                      log: /var/tmp/db/log
                      pid: /var/tmp/db/pid
                      socket: /var/tmp/db/socket
                      node_list: node1 node2
                      replication_user: replica
                      replication_passwd: example
                      test_user: replica
                      test_passwd: example
                    operations:
                      - {name: start, timeout: 120s}
                      - {name: stop, timeout: 120s}
                      - {name: promote, timeout: 120s}
                      - {name: demote, timeout: 120s}
                      - {name: notify, timeout: 90s}
                      - {name: monitor, interval: 5s, timeout: 60s, role: Promoted}
                      - {name: monitor, interval: 6s, timeout: 60s, role: Unpromoted}
            """;

    /** Version 0.2.0 exported the agent's record. */
    private static final String RELEASED_EXPORT =
            """
            xml: |
              <crm_config><cluster_property_set id="mysql_replication">
                <nvpair id="mysql_replication-db_REPL_INFO" name="db_REPL_INFO" value="%s"/>
              </cluster_property_set></crm_config>
            """;

    private TestCluster cluster;
    private QuickstartSteps steps;

    @BeforeEach
    void create() throws IOException {
        cluster = TestCluster.prepare("mariadb", QuickstartSteps.spec());
        steps = new QuickstartSteps(cluster);
    }

    @AfterEach
    void close() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    void anExportFromBeforeASwitchoverDoesNotRestoreTheOldPrimary() throws IOException {
        steps.createCluster();
        steps.type(3);
        cluster.onEachNode(this::createDatabase);
        steps.run("node1", "systole apply -f - <<END\n" + DATABASE + "END");
        String first = await().atMost(LIMIT)
                .pollInterval(Duration.ofSeconds(1))
                .until(this::recordedPrimary, name -> name.matches("node[12]"));
        String second = first.equals("node1") ? "node2" : "node1";
        awaitReplication(first, second, 1);
        steps.run("node1", "systole config export > saved.yaml");

        steps.run("node1", "systole standby " + first + " --wait=180");
        awaitWritable(second);
        steps.run("node1", "systole online " + first + " --wait=180");
        awaitReplication(second, first, 2);
        assertThat(recordedPrimary()).isEqualTo(second);
        steps.run("node1", "systole apply -f saved.yaml; systole apply -f saved.yaml --prune");
        assertThat(steps.run("node1", "systole apply -f - <<END\n" + RELEASED_EXPORT.formatted(first) + "END"))
                .containsPattern("Not written.*db_REPL_INFO");

        assertThat(recordedPrimary()).isEqualTo(second);
        steps.run("node1", "systole standby " + first + " --wait=180; systole online " + first + " --wait=180");
        awaitReplication(second, first, 3);

        steps.awaitHealthy();
        assertThat(steps.run("node1", "systole status")).contains("the agent of db-clone");
        cluster.bed().powerCut(second);
        awaitWritable(first);
        assertThat(query(first, "select count(*) from shop.orders")).isEqualTo("3");
    }

    /** The agent elects no primary among servers without a GTID. */
    private void createDatabase(String node) {
        steps.run(
                node,
                """
                install -d -o mysql -g mysql db
                cat > db/my.cnf <<END
                [mysqld]
                server_id=%d
                log_bin=binlog
                log_slave_updates=1
                skip_name_resolve=1
                innodb_log_file_size=8M
                innodb_buffer_pool_size=16M
                innodb_use_native_aio=0
                END
                cat > db/setup.sql <<END
                flush privileges;
                create user replica@localhost identified by 'example', replica@'%%' identified by 'example';
                grant all on *.* to replica@localhost, replica@'%%';
                insert into mysql.gtid_slave_pos values (0, 1, 99, 1);
                create database shop;
                create table shop.orders (number int primary key);
                END
                mariadb-install-db --defaults-file=$PWD/db/my.cnf --user=mysql --datadir=$PWD/db/data \
                --skip-test-db --skip-log-bin --extra-file=$PWD/db/setup.sql
                """
                        .formatted(cluster.bed().number(node)));
    }

    /** Writes a row on the primary, and waits until the replica has it. */
    private void awaitReplication(String primary, String replica, int row) {
        awaitWritable(primary);
        query(primary, "insert into shop.orders values (" + row + ")");
        await().atMost(LIMIT).pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> assertThat(
                        query(replica, "select max(number), @@read_only from shop.orders"))
                .isEqualTo(row + "\t1"));
    }

    private void awaitWritable(String node) {
        await().atMost(LIMIT).pollInterval(Duration.ofSeconds(1)).until(() -> query(node, "select @@read_only")
                .equals("0"));
    }

    private String recordedPrimary() {
        return cluster.run("node1", "crm_attribute -n db_REPL_INFO -Gq").text().strip();
    }

    private String query(String node, String sql) {
        return cluster.run(node, CLIENT + "-Ne '" + sql + "'").text().strip();
    }
}
