package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.Programs;

/** Debian's unmodified {@code ocf:heartbeat:pgsqlms}, configured with the same lines under both cluster managers. */
@Tag("cluster")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class PostgresAutomaticFailoverIT {
    private static final String DATA = "/var/lib/postgresql/data";
    private static final String AS_POSTGRES = "runuser -u postgres -- " + PostgresIT.PROGRAMS + "/";

    private TestCluster cluster;
    private QuickstartSteps steps;

    @BeforeEach
    void create() throws IOException {
        cluster = TestCluster.prepare("paf", QuickstartSteps.spec());
        steps = new QuickstartSteps(cluster);
    }

    @AfterEach
    void close() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    void startsSwitchesOverAndSurvivesAPowerCut() throws IOException {
        steps.createCluster();
        steps.type(3);
        createDatabases();
        steps.run("node1", "systole batch --wait <<END\n" + commands("systole") + "END");
        awaitPrimaryAndStandby("node1");

        switchOver();

        query("insert into committed values (2)");
        await().atMost(QuickstartSteps.LIMIT)
                .until(() -> query("select flush_lsn = pg_current_wal_lsn() from pg_stat_replication")
                        .equals("t"));
        cluster.bed().powerCut("node2");
        awaitPrimary("node1");
        assertThat(query("select count(*) from committed")).isEqualTo("2");
    }

    /** One node has no name in corosync.conf, and the other has one that differs from its host name. */
    @Test
    void isTakenOverFromPacemakerWithoutARestart() throws IOException {
        PacemakerCluster pacemaker = new PacemakerCluster(cluster.bed());
        pacemaker.prepare();
        cluster.bed()
                .nodes()
                .forEach(node -> steps.run(
                        node, "rm -rf /var/lib/systole/*; sed -i '/name: node1/d' /etc/corosync/corosync.conf"));
        steps.run("node2", "hostname other; echo 127.0.1.1 other >> /etc/hosts");
        createDatabases();
        pacemaker.launch();
        pacemaker.require(
                "node1",
                "cd /var/tmp; mkdir -p /var/log/pcsd; cibadmin -Q > paf.xml\n" + commands("pcs -f paf.xml")
                        + "pcs cluster cib-push paf.xml --config");
        awaitPrimaryAndStandby("node1");
        String started = query("select pg_postmaster_start_time()");

        pacemaker.require("node2", "crm_resource --wait; systole migrate takeover");

        assertThat(query("select pg_postmaster_start_time()")).isEqualTo(started);
        switchOver();
    }

    private void switchOver() {
        steps.awaitHealthy();
        query("insert into committed values (1)");
        steps.run("node1", "systole resource move pg-clone node2 --promoted --wait");
        awaitPrimaryAndStandby("node2");
        steps.run("node1", "systole resource clear pg-clone --wait");
        steps.awaitHealthy();
        assertThat(query("select count(*) from committed")).isEqualTo("1");
        for (String node : cluster.bed().nodes()) {
            assertThat(steps.run(node, "cat /var/lib/systole/var/log/*.log")).doesNotContain("SY-2045");
        }
    }

    private String commands(String program) {
        return """
    %1$s resource create pg ocf:heartbeat:pgsqlms bindir=%2$s pgdata=%3$s pghost=/tmp op methods timeout=5 \
    op monitor interval=4s timeout=30s role=Master op monitor interval=5s timeout=30s role=Slave promotable notify=true
    %1$s resource create pg-ip ocf:heartbeat:IPaddr2 ip=%4$s cidr_netmask=24
    %1$s constraint colocation add pg-ip with master pg-clone INFINITY
    %1$s constraint order promote pg-clone then start pg-ip symmetrical=false kind=Mandatory
    %1$s constraint order demote pg-clone then stop pg-ip symmetrical=false kind=Mandatory
    """.formatted(
                        program, PostgresIT.PROGRAMS, DATA, cluster.example().address(1));
    }

    private void createDatabases() {
        cluster.bed().nodes().forEach(node -> steps.run(node, "install -d -o postgres -m 700 /var/lib/postgresql"));
        steps.run("node1", """
    %1$sinitdb -A trust --no-sync -D %2$s
    printf "listen_addresses='*'\\nunix_socket_directories='/tmp'\\nfsync=off\\nwal_keep_size=64\\n" >> %2$s/postgresql.conf
    echo host all,replication all 10.0.0.0/8 trust >> %2$s/pg_hba.conf
    %1$spg_ctl -w -D %2$s -l /tmp/log start
    %1$spsql -h /tmp -c 'create table committed (number int)'
    """.formatted(AS_POSTGRES, DATA));
        steps.run(
                "node2",
                "%1$spg_basebackup --no-sync -c fast -h %3$s -D %2$s; touch %2$s/standby.signal; chown postgres %2$s/*; %1$spg_ctl -w -D %2$s -l /tmp/log start"
                        .formatted(AS_POSTGRES, DATA, cluster.bed().addresses().node(1)));
        for (String node : cluster.bed().nodes()) {
            steps.run(node, """
    %1$spg_ctl -w -D %2$s stop
    printf "cluster_name=%3$s\\nprimary_conninfo='host=%4$s application_name=%3$s'\\n" >> %2$s/postgresql.conf
    sed -i -e '1i host replication all %4$s/32 reject' -e '1i host replication all %5$s/32 reject' %2$s/pg_hba.conf
    """.formatted(
                            AS_POSTGRES,
                            DATA,
                            node,
                            cluster.example().address(1),
                            cluster.bed().addresses().node(cluster.bed().number(node))));
        }
    }

    private void awaitPrimary(String node) {
        await().atMost(QuickstartSteps.LIMIT)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(query("select current_setting('cluster_name'), pg_is_in_recovery()"))
                        .isEqualTo(node + "|f"));
    }

    private void awaitPrimaryAndStandby(String primary) {
        awaitPrimary(primary);
        await().atMost(QuickstartSteps.LIMIT)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(steps.run(primary, "crm_mon -1A 2>&1 || /usr/sbin/crm_mon -1A"))
                        .containsPattern("master-pg\\s+: 1000"));
        await().atMost(QuickstartSteps.LIMIT)
                .until(() -> query("select state from pg_stat_replication").equals("streaming"));
    }

    private String query(String sql) {
        return Programs.run(cluster.bed()
                        .onClient(List.of(
                                "timeout",
                                "5",
                                PostgresIT.PROGRAMS + "/psql",
                                "-At",
                                "-U",
                                "postgres",
                                "-h",
                                cluster.example().address(1),
                                "-c",
                                sql)))
                .text()
                .strip();
    }
}
